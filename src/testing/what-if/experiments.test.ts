import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { Engine } from '#hosts/worker/engine'
import { findLesson } from '#teaching/lessons/catalog'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { playToStep } from '#teaching/lessons/play/play-to-step'
import { specForStart } from '#teaching/lessons/play/start'
import { experimentKinds, type Report, type VisitOutcome } from '#teaching/what-if/report'
import { findShortcut } from '#teaching/what-if/shortcut'
import { omissionsIn } from '#teaching/what-if/text/report-text'
import { titleOf } from '#teaching/what-if/text/spot-text'
import { exposed, reportOn, small, startApp, startEngine, tier, type } from './local-pool'

const probe = 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2},'
const callsDb = 'env: [{name: DB_HOST, value: db}],'
const postgres = (more = '') => ({
  image: 'postgres:16',
  port: 5432,
  container: `${more} env: [{name: POSTGRES_PASSWORD, value: x}],`,
})
const rowOf = ({ rows }: Report, kind: string) =>
  rows.find(({ experiment }) => experiment.id.startsWith(kind))!

const titlesOf = (report: Report) => report.weakSpots.map((spot) => titleOf(spot, report))

describe('an app with one replica', () => {
  let engine: Engine
  let report: Report
  let hashBefore: string
  beforeAll(async () => {
    engine = await startApp(tier('web', exposed) + tier('idle', { replicas: 0 }))
    hashBefore = (await engine.run()).traceHash
    report = await reportOn(engine, { only: experimentKinds })
  })
  afterAll(() => engine.close())

  it("leaves the user's run alone, and has one weak spot for all that it found", async () => {
    expect((await engine.run()).traceHash).toBe(hashBefore)
    expect(omissionsIn(report)).toContain('Not tested: the Deployment idle, which runs no pod.')
    expect(titlesOf(report)).toEqual(['web has one pod and no readiness probe'])
    expect(rowOf(report, 'zone').experiment.isRepeat).toBe(true)
    expect(rowOf(report, 'upgrade').outcome).toMatchObject({ finished: true, recovered: true })
  })

  const node = "$(kubectl get pod -l app=web -o jsonpath='{.items[0].spec.nodeName}')"
  const zone = `$(kubectl get node ${node} -o jsonpath='{.metadata.labels.topology\\.kubernetes\\.io/zone}')`
  const off = (names: string) => `for m in ${names}; do lab powerOff --machine $m; done`
  const leader = `$(lab eval "lab.etcd.filter(m, m.role == 'leader')[0].machine" | tr -d '"')`
  it.each([
    ['power-off', off(node), /only after 5 min \d+ s/],
    [
      'zone',
      off(`$(kubectl get nodes -l topology.kubernetes.io/zone=${zone} -o name | cut -d/ -f2)`),
      /web has one pod/,
    ],
    ['drain', `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`, /Nothing serves/],
    ['delete-pod', 'kubectl delete pod -l app=web', /Nothing serves/],
    ['rollout', 'kubectl rollout restart deploy web', /no readiness probe/],
    ['bad-image', 'kubectl set image deploy/web main=nginx:nope', /Old pods keep running/],
    ['leader', off(leader), /don't need the control plane/],
    ['quorum', off('master-1 master-2'), /don't need the control plane/],
  ])('measures %s as it goes by hand', async (kind, line, cause) => {
    const outcome = rowOf(report, kind).outcome as VisitOutcome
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

  it.each(['zone', 'drain'])('shows the measured outage of %s when it is watched', async (kind) => {
    const { experiment, outcome } = rowOf(report, kind)
    const watched = startEngine({}, report.start)
    await watched.command([
      ...experiment.commands,
      { type: 'advance', by: `${outcome!.outageSeconds + 30}s` },
    ])
    const { failed, perSecond } = (await watched.state()).traffic![0]!
    expect(Math.abs(failed / perSecond - outcome!.outageSeconds)).toBeLessThanOrEqual(2)
    watched.close()
  })

  it('names a worker that is already off', async () => {
    const copy = startEngine({}, await engine.run())
    await type(copy, off(node))
    await expect(reportOn(copy)).rejects.toThrow(/^worker-\d is already off. So web is down/)
    copy.close()
  })

  it("uses the front door if the visitors' app is gone, but not if it is broken", async () => {
    const visit = { from: 'outside', url: 'http://deleted.default/' }
    const later = await reportOn(engine, { visit, only: ['bad-image'] })
    expect(later.visit).toEqual(report.visit)
    expect(omissionsIn(later).join()).toContain(`${visit.url} leads to no app`)
    await expect(
      reportOn(engine, { visit: { ...visit, url: 'http://idle.default:8080/' } }),
    ).rejects.toThrow('fail before any fault')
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

it('tests what no visit reaches, with its stated behavior, and measures all fixes together', async () => {
  const slow = "annotations: {kubarium.io/behavior: 'start=40s'}, labels"
  const api = tier('api').replace('{labels', `{${slow}`)
  const engine = await startApp(tier('web', exposed) + api + tier('db', postgres()), small)
  const report = await reportOn(engine, { only: ['delete-pod'], skipsFixes: false })
  engine.close()
  const { outcome } = rowOf(report, 'delete-pod/default/Deployment/api')
  expect(outcome).toMatchObject({ failed: 0, guesses: [] })
  expect(outcome!.servicesDown['default/api']).toBeGreaterThanOrEqual(39)
  expect(titlesOf(report).slice(0, 2)).toEqual([
    'db keeps its data inside its container',
    'api has one pod and no readiness probe',
  ])
  expect(report.remaining?.map((spot) => titleOf(spot, report))).toEqual(['db has one pod'])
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
  const { weakSpots } = await reportOn(engine, { only: ['drain'], skipsFixes: false })
  const {
    evidence: [{ outcome }],
    fix,
  } = weakSpots[0]!
  engine.close()
  expect(outcome).toMatchObject({
    failed: 0,
    finished: false,
    cause: expect.stringContaining('The disruption budget web'),
  })
  expect(fix).toBeUndefined()
})

it('takes the app of "Make it survive" to the failures that it must have @nightly', async () => {
  const parsed = parseLesson(await findLesson('make-it-survive')!.loadText())
  if (!parsed.ok) throw new Error(parsed.problems[0]?.message)
  const titlesAt = async (step: number) => {
    const engine = startEngine(specForStart(parsed.lesson.start, defaultSpec.seed))
    expect(await playToStep(engine, parsed.lesson, { step })).toBeUndefined()
    const report = await reportOn(engine)
    engine.close()
    return titlesOf(report).sort()
  }
  expect(await titlesAt(0)).toEqual([
    'db has one pod and no readiness probe',
    'db keeps its data inside its container',
    'web has one pod and no readiness probe',
  ])
  expect(await titlesAt(5)).toEqual(['db has one pod'])
})
