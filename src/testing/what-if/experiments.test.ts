import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Engine } from '../../hosts/engine/engine'
import { defaultSpec } from '../../lab/spec/spec'
import { findLesson } from '../../lessons/catalog'
import { parseLesson } from '../../lessons/format/parse-lesson'
import { playToStep } from '../../lessons/play/play-to-step'
import { specForStart } from '../../lessons/play/start'
import { changesText } from '../../what-if/fixes/changes'
import { type Outcome, type Report, survives } from '../../what-if/report'
import { adviceText } from '../../what-if/report-text'
import { findShortcut } from '../../what-if/shortcut'
import { reportOn, startApp, startEngine, tier, type } from './local-pool'

const exposed = { service: 'type: NodePort,' }
const small = { masters: 1, zones: [] }
const probe = 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2},'
const callsDb = 'env: [{name: DB_HOST, value: db}],'
const postgres = (more = '') => ({
  image: 'postgres:16',
  port: 5432,
  container: `${more} env: [{name: POSTGRES_PASSWORD, value: x}],`,
})
const rowOf = ({ rows }: Report, kind: string) =>
  rows.find(({ experiment }) => experiment.id.startsWith(kind))!

describe('an app with one replica', () => {
  let engine: Engine
  let report: Report
  let hashBefore: string
  beforeAll(async () => {
    engine = await startApp(tier('web', exposed) + tier('idle', { port: 5432 }))
    hashBefore = (await engine.run()).traceHash
    report = await reportOn(engine)
  })
  afterAll(() => engine.close())

  it("leaves the user's run alone, and doesn't count a workload without visits", async () => {
    expect((await engine.run()).traceHash).toBe(hashBefore)
    expect(report.notes).toEqual(['Not tested, because no visit gets there: idle.'])
    expect(report.rows.filter(({ experiment }) => experiment.id.includes('idle'))).toEqual([])
  })

  const node = "$(kubectl get pod -l app=web -o jsonpath='{.items[0].spec.nodeName}')"
  const zone = `$(kubectl get node ${node} -o jsonpath='{.metadata.labels.topology\\.kubernetes\\.io/zone}')`
  const off = (names: string) => `for m in ${names}; do lab powerOff --machine $m; done`
  const leader = `$(lab eval "lab.etcd.filter(m, m.role == 'leader')[0].machine" | tr -d '"')`
  it.each([
    ['power-off', off(node), /only after 5 min \d+ s, when its toleration/],
    [
      'zone',
      off(`$(kubectl get nodes -l topology.kubernetes.io/zone=${zone} -o name | cut -d/ -f2)`),
      /web has one pod/,
    ],
    ['drain', `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`, /Nothing serves/],
    ['delete-pod', 'kubectl delete pod -l app=web', /Nothing serves/],
    ['rollout', 'kubectl rollout restart deploy web', /no readiness probe/],
    ['leader', off(leader), /don't need the control plane/],
    ['quorum', off('master-1 master-2'), /don't need the control plane/],
  ])('measures %s as it goes by hand', async (kind, line, cause) => {
    const outcome = rowOf(report, kind).outcome as Outcome
    const copy = startEngine({}, await engine.run())
    await copy.command([
      { type: 'startTraffic', ...report.visit, perSecond: 2 },
      { type: 'advance', by: '7s' },
    ])
    await type(copy, line)
    const failedSeconds = new Set<number>()
    for (let minute = 0; minute < 2 + outcome.outageSeconds / 60; minute++) {
      await copy.command([{ type: 'advance', by: '50s' }])
      for (const { at, failed } of (await copy.state()).traffic![0]!.seconds)
        if (failed) failedSeconds.add(at)
    }
    const { recent } = (await copy.state()).traffic![0]!
    copy.close()
    expect({ isHit: failedSeconds.size > 0, recovered: recent.failed === 0 }).toEqual({
      isHit: outcome.failed > 0,
      recovered: outcome.recovered,
    })
    expect(Math.abs(failedSeconds.size - outcome.outageSeconds)).toBeLessThanOrEqual(
      Math.max(10, outcome.outageSeconds / 10),
    )
    expect(outcome.cause).toMatch(cause)
  })

  it.each(['zone', 'drain'])('shows the measured run of %s when it is watched', async (kind) => {
    const { experiment, outcome } = rowOf(report, kind)
    const watched = startEngine({}, report.start)
    await watched.command([...experiment.commands, { type: 'advanceTo', time: outcome!.end.time }])
    expect((await watched.run()).traceHash).toBe(outcome!.end.traceHash)
    watched.close()
  })

  it('leaves out the idle end of a long run, but keeps its pods on their nodes', async () => {
    await engine.command([{ type: 'settle' }, { type: 'advance', by: '3m' }, { type: 'settle' }])
    await engine.state()
    await engine.command([{ type: 'advance', by: '10s' }])
    const run = await engine.run()
    const shortcut = findShortcut(run, await engine.state(), await engine.objects(['Pod', 'Node']))
    const later = await reportOn(engine, { shortcut, only: ['delete-pod'] })
    expect(later.start.time).toBeLessThan(run.time / 2)
    expect(later.workloads.map(({ pods }) => pods)).toEqual(
      report.workloads.map(({ pods }) => pods),
    )
    const wrong = await reportOn(engine, {
      shortcut: { ...shortcut!, pods: [] },
      only: ['delete-pod'],
    })
    expect(wrong.start.time).toBeGreaterThan(run.time)
  })
})

it('adds changes until a row is cured, and gives a database a volume but no replica', async () => {
  const app = tier('web', { ...exposed, container: callsDb }) + tier('db', postgres())
  const engine = await startApp(app, small)
  const report = await reportOn(engine, { only: ['delete-pod'], skipsFixes: false })
  engine.close()
  const web = rowOf(report, 'delete-pod/default/Deployment/web')
  expect(changesText(web.fix!.changes)).toMatch(/^Give web 2 replicas,? (and )?a readiness probe/)
  expect(survives(web.fix!.after)).toBe(true)
  const db = rowOf(report, 'delete-pod/default/Deployment/db')
  expect(db.outcome).toMatchObject({
    lostData: ['default/Deployment/db'],
    guesses: ['The call from web to db is guessed from its configuration.'],
  })
  expect(db.fix!.changes.map(({ kind }) => kind)).toContain('volume')
  expect(db.fix!.changes.map(({ kind }) => kind)).not.toContain('replicas')
  expect(db.fix!.after.lostData).toEqual([])
  expect(adviceText(db, report)).toContain('a separate database')
})

it.each([
  ['/var/lib/postgresql/data', false],
  ['/var/lib/postgresql', true],
])('reports lost data with a claim at %s only if a table is really gone', async (path, isLost) => {
  const claim =
    '---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n'
  const db = tier('db', {
    ...postgres(`volumeMounts: [{name: v, mountPath: ${path}, subPath: d}],`),
    pod: 'volumes: [{name: v, persistentVolumeClaim: {claimName: db}}],',
  })
  const engine = await startApp(tier('web', { ...exposed, container: callsDb }) + db + claim, small)
  const sql = (text: string) =>
    type(engine, `sleep 60; kubectl exec deploy/db -- psql -U postgres -c '${text}' 2>&1; true`)
  await sql('create table notes (id int)')
  const { outcome } = rowOf(
    await reportOn(engine, { only: ['delete-pod/default/Deployment/db'] }),
    '',
  )
  await type(engine, 'kubectl delete pod -l app=db')
  expect([
    outcome!.lostData.length > 0,
    (await sql('select * from notes')).includes('does not exist'),
  ]).toEqual([isLost, isLost])
  engine.close()
})

it('names the budget that blocks a drain, and offers only a fix that unblocks it', async () => {
  const budget =
    '---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}}\n'
  const engine = await startApp(tier('web', { ...exposed, container: probe }) + budget, small)
  const { outcome, fix } = rowOf(
    await reportOn(engine, { only: ['drain'], skipsFixes: false }),
    'drain',
  )
  engine.close()
  expect(outcome).toMatchObject({
    failed: 0,
    finished: false,
    cause: expect.stringContaining('The disruption budget web'),
  })
  expect(fix).toBeUndefined()
})

it('takes the app of "Make it survive" to the failures that it must have', async () => {
  const parsed = parseLesson(await findLesson('make-it-survive')!.loadText())
  if (!parsed.ok) throw new Error(parsed.problems[0]?.message)
  const rowsAt = async (step: number) => {
    const engine = startEngine(specForStart(parsed.lesson.start, defaultSpec.seed))
    expect(await playToStep(engine, parsed.lesson, { step })).toBeUndefined()
    const { rows } = await reportOn(engine, {
      only: ['power-off', 'drain', 'delete-pod', 'rollout'],
    })
    engine.close()
    return { count: rows.length, failing: rows.filter(({ outcome }) => !survives(outcome!)) }
  }
  const first = await rowsAt(0)
  expect(first.failing.length).toBeGreaterThan(first.count / 2)
  for (const { experiment, outcome } of (await rowsAt(5)).failing) {
    expect(outcome!.lostData).toEqual([])
    const others = outcome!.culprits.filter(
      ({ workload, symptom }) => !workload.endsWith('/db') && symptom !== 'dead pod',
    )
    expect(others, experiment.id).toEqual([])
  }
})
