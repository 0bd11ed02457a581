// Writes each kind of fix into the manifest, applies that as a user would, and makes the fault by hand.
import { expect, it, onTestFinished } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { withField } from '#engine/std/plain-object'
import { editsOf, targetOf } from '#teaching/what-if/fixes/changes'
import type { ChangeKind, WeakSpot } from '#teaching/what-if/report'
import { startVisitors } from '#teaching/what-if/trials/visits'
import { reportOn, startEngine, tier, type } from './local-pool'

const probe = 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2},'
const careful = `${probe} lifecycle: {preStop: {sleep: {seconds: 10}}},`
const web = (options: Parameters<typeof tier>[1] = {}) =>
  tier('web', { service: 'type: NodePort,', ...options })
const node = "$(kubectl get pod -l app=web -o jsonpath='{.items[0].spec.nodeName}')"
const drain = (name: string) => `kubectl drain ${name} --ignore-daemonsets --delete-emptydir-data`
const rollout = 'kubectl rollout restart deploy web && kubectl rollout status deploy web'
const kubectlApply = 'kubectl apply -f app/templates'

function fixedText(text: string, { fix, workload }: WeakSpot): string {
  const all: KubeObject[] = parseAllDocuments(text).map((document) => document.toJS())
  for (const change of fix!.changes) {
    const { kind, metadata } = targetOf(change, workload).object
    const at = all.findIndex((one) => one.kind === kind && one.metadata.name === metadata.name)
    const { fields, objects = [] } = editsOf(change, all[at]!)
    for (const { path, value } of fields) all[at] = withField(all[at], path, value) as KubeObject
    all.push(...objects)
  }
  return all.map((object) => `---\n${JSON.stringify(object)}\n`).join('')
}

interface Case {
  readonly app: string
  readonly only: string
  readonly spec?: Partial<ClusterSpec>
  readonly apply?: string
  /** The workers that are cordoned while the app is first applied. */
  readonly cordoned?: string
}

async function acceptFix(kinds: readonly ChangeKind[], options: Case) {
  const { app, only, spec, apply = kubectlApply, cordoned } = options
  const engine = startEngine({ masters: 1, workers: 2, zones: [], ...spec })
  onTestFinished(() => engine.close())
  const install = async (text: string) => {
    await engine.command([{ type: 'writeFile', path: 'app/templates/app.yaml', text }])
    await type(engine, `${apply} && sleep 20 && kubectl rollout status deploy && sleep 15`)
  }
  await type(engine, 'mkdir -p app/templates')
  await type(engine, "echo '{apiVersion: v2, name: app, version: 1.0.0}' > app/Chart.yaml")
  if (cordoned) await type(engine, `kubectl cordon ${cordoned}`)
  await install(app)
  if (cordoned) await type(engine, `kubectl uncordon ${cordoned}`)
  const { weakSpots, visit } = await reportOn(engine, { only: [only], skipsFixes: false })
  const spot = weakSpots[0]!
  expect(spot.fix?.changes.map(({ kind }) => kind)).toEqual(kinds)
  await install(fixedText(app, spot))
  return { engine, visit, before: spot.evidence[0].outcome, promised: spot.fix!.after.outcome }
}

const autoscaler = `---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 4,
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}`
const slowStart = careful.replace('periodSeconds', 'initialDelaySeconds: 80, periodSeconds')
const zoneOfNode = `$(kubectl get node ${node} -o jsonpath='{.metadata.labels.topology\\.kubernetes\\.io/zone}')`

it.each<[readonly ChangeKind[], Case, string]>([
  [['replicas', 'spread', 'probe', 'pre-stop'], { app: web(), only: 'drain' }, drain(node)],
  [
    ['min replicas', 'spread'],
    { app: web({ container: careful }) + autoscaler, only: 'power-off', spec: { metrics: true } },
    `lab powerOff --machine ${node}`,
  ],
  [
    ['spread'],
    { app: web({ replicas: 2, container: careful }), only: 'power-off', cordoned: 'worker-2' },
    `lab powerOff --machine ${node}`,
  ],
  [
    ['zone spread'],
    {
      app: web({ replicas: 2, container: careful }),
      only: 'zone',
      spec: { masters: 3, workers: 4, zones: ['a', 'b', 'c'] },
      cordoned: 'worker-2 worker-3',
    },
    `for m in $(kubectl get nodes -l topology.kubernetes.io/zone=${zoneOfNode} -o name); do lab powerOff --machine \${m#*/}; done`,
  ],
  [['probe', 'pre-stop'], { app: web({ replicas: 2 }), only: 'rollout' }, rollout],
  [
    ['pre-stop'],
    {
      app: web({ replicas: 4, container: probe, pod: 'terminationGracePeriodSeconds: 5,' }),
      only: 'rollout',
    },
    rollout,
  ],
  [
    ['budget'],
    { app: web({ replicas: 2, container: slowStart }), only: 'upgrade' },
    `for m in worker-1 worker-2; do ${drain('$m')} && lab restart --machine $m && sleep 30 && kubectl uncordon $m; done`,
  ],
  [
    ['surge'],
    { app: web({ container: careful, spec: 'strategy: {type: Recreate},' }), only: 'bad-image' },
    'kubectl set image deploy/web main=nginx:nope',
  ],
  [
    ['toleration'],
    {
      app:
        web({ replicas: 2, container: `${careful} env: [{name: REDIS_HOST, value: cache}],` }) +
        tier('cache', { image: 'redis:7', port: 6379 }),
      only: 'power-off',
    },
    `lab powerOff --machine ${node.replace('web', 'cache')}`,
  ],
])('keeps the promise of %j', async (kinds, options, fault) => {
  const { engine, visit, before, promised } = await acceptFix(kinds, options)
  await engine.command([startVisitors(visit), { type: 'advance', by: '5s' }])
  const { time } = await engine.state()
  await type(engine, `${fault}; sleep ${promised.outageSeconds + 45}`)
  const { lastFailure } = (await engine.state()).traffic![0]!
  // All visits can miss the second in which a stopped pod still gets requests.
  if (before.failed === 0) expect(promised.findings.length).toBeLessThan(before.findings.length)
  else expect(promised.outageSeconds).toBeLessThan(before.outageSeconds)
  if (promised.failed === 0) expect(lastFailure).toBeUndefined()
  // A Node's heartbeats are ten seconds apart, and it is checked every five.
  else expect(Math.abs((lastFailure!.at - time) / 1e6 - promised.outageSeconds)).toBeLessThan(20)
})

it.each<[string, ChangeKind]>([
  [kubectlApply, 'recreate'],
  ['helm upgrade --install app ./app', 'no surge'],
])('keeps a row after the fix for lost data, with %s', async (apply, strategy) => {
  const container = 'env: [{name: POSTGRES_PASSWORD, value: x}],'
  const app = web() + tier('db', { image: 'postgres:16', port: 5432, container })
  const only = 'delete-pod/default/Deployment/db'
  const { engine } = await acceptFix(['volume', strategy], {
    app,
    only,
    apply,
    spec: { storage: true },
  })
  const sql = (text: string) =>
    type(engine, `kubectl exec deploy/db -- psql -U postgres -c '${text}'`)
  await sql('create table notes (id int); insert into notes values (4711)')
  await type(engine, 'kubectl delete pod -l app=db; sleep 45')
  await type(engine, `${rollout.replaceAll('web', 'db')}; sleep 10`)
  expect(await sql('select * from notes')).toContain('4711')
})
