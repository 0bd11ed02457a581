import { afterEach, expect, it, onTestFinished } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { controllerImage } from '../../lab/inspections/scripts'
import { seconds } from '../../sim/time'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const workstation = workstationAt(c)
const kubectl = (line: string) => {
  const { stdout, stderr } = workstation.type(`kubectl ${line}`)
  return (stdout + stderr).trim()
}
kubectl('create clusterrolebinding admin --clusterrole=admin --serviceaccount=default:default')
kubectl('create secret generic one')

let count = 0
const report = () => c.cluster.scripts.inspect().scripts.at(-1)!

/** Starts a pod whose reconcile of Secrets is `body`, from line 3, and returns its status and log. */
function run(
  body: string,
  { flags = [] as string[], waitSeconds = 8, container = {}, owns = 'cm' } = {},
) {
  const name = `script-${++count}`
  const source = `\uFEFFexport const watches = { for: 'secrets', owns: '${owns}' }\r
    export async function reconcile({ name }, k8s) { if (name !== 'one') return\r\n${body}\r\n}`
  const volumeMounts = [{ name: 'code', mountPath: '/code' }]
  const args = ['/code/a.js', ...flags]
  const spec = {
    restartPolicy: 'Never',
    containers: [{ name, image: controllerImage, args, volumeMounts, ...container }],
    volumes: [{ name: 'code', configMap: { name } }],
  }
  const head = { apiVersion: 'v1', metadata: { name, namespace: 'default' } }
  c.apply(JSON.stringify({ ...head, kind: 'ConfigMap', data: { 'a.js': source } }))
  c.apply(JSON.stringify({ ...head, kind: 'Pod', spec }))
  c.advance(seconds(waitSeconds))
  return `${kubectl(`get pod ${name} --no-headers`)}\n${kubectl(`logs ${name} --tail=40`)}`
}

afterEach(() => void kubectl('delete pods --all'))

const configMap = (metadata: string) =>
  `{ apiVersion: 'v1', kind: 'ConfigMap', metadata: ${metadata} }`

it('restores an owned object, and reports its queue and calls', () => {
  run(`const owner = await k8s.get('secret', name)
    await k8s.apply(${configMap("{ name, labels: { by: 'a' } }")}, { owner })
    await k8s.list('cm', { labelSelector: { by: 'a' } })
    return { requeueAfter: '1h' }`)
  kubectl('delete cm one --wait=false')
  c.advance(seconds(1))
  expect(kubectl("get cm one -o jsonpath='{.metadata.ownerReferences[0].kind}'")).toBe('Secret')
  expect(report().queue).toEqual([{ key: 'default/one', dueAt: expect.any(Number) }])
  expect(report().reconciles[0]?.calls).toEqual([
    { method: 'get', kind: 'Secret', name: 'one', count: 1, status: 'ok' },
    { method: 'apply', kind: 'ConfigMap', name: 'one', status: 'ok' },
    { method: 'list', kind: 'ConfigMap', name: '', count: 1, status: 'ok' },
  ])
})

it('replaces a pending requeue when its object changes', () => {
  run("if (!globalThis.isDone) { globalThis.isDone = true; return { requeueAfter: '1h' } }")
  expect(report().queue).toHaveLength(1)
  kubectl('annotate secret one changed=yes')
  c.advance(seconds(1))
  expect(report().queue).toEqual([])
})

it.each(['nodes', 'websites'])("exits if it can't list %s for two minutes", (owns) => {
  expect(run('', { owns, waitSeconds: 130 })).toMatch(/ Error .*timed out waiting for cache/s)
})

class ForbiddenModule {
  constructor() {
    throw new Error('Refused to compile or instantiate WebAssembly module')
  }
}

it.each([
  ['forbidden', { Module: ForbiddenModule }],
  ['turned off', undefined],
])('names the cause if WebAssembly is %s', (_, replacement) => {
  const original = Reflect.get(globalThis, 'WebAssembly')
  onTestFinished(() => void Reflect.set(globalThis, 'WebAssembly', original))
  Reflect.set(globalThis, 'WebAssembly', replacement)
  expect(run('')).toMatch(/ Error .*need WebAssembly.*'wasm-unsafe-eval'/s)
  expect(report().problems).toMatchObject([{ message: expect.stringContaining('WebAssembly') }])
})

it.each([
  ['let x = = 1', / Error .*SyntaxError/s],
  ['null.spec', /Running.*Reconciler error\tdefault\/one\tTypeError/s],
  ['const f = () => f(); f()', /Running.*stack overflow/s],
  ["await k8s.delete('nodes', 'worker-1')", /cannot delete resource "nodes"/],
  ["k8s.delete('cm', 'absent')", /Uncaught exception.*"absent" not found/],
  ["await k8s.delete('cm', '')", /the name must be a non-empty string/],
  ["await k8s.patch('pods', 'a/exec', {})", /may not contain/],
  ["await k8s.get('cm', 'a', 'default')", /the options \{ namespace \} must be an object/],
  ["await k8s.get('cm', 'a'.repeat(2000))", /the name is longer than/],
  ["await k8s.event({}, 'Warning', 'Failed', 'text')", /and no type/],
  ["await k8s.list('cm', { labelSelector: { matchExpressions: [5] } })", /a key in match/],
  ["await k8s.lst('pods')", /Did you mean k8s.list/],
  ["await k8s.list('websites')", /doesn't have a resource type "websites"/],
  [`await k8s.create(${configMap('{ name: 5 }')})`, /cannot unmarshal number/],
  [
    `await k8s.create(${configMap("{ name, ownerReferences: [{ kind: 'Job', name: 'j', controller: true }] }")}, { owner: await k8s.get('secret', name) })`,
    /Object default\/one is already owned by another Job controller j/,
  ],
  ['let a = []; for (let i = 0; i < 300; i++) a = [a]; await k8s.create(a)', /too large/],
])('reports the line of %s', (body, expected) => {
  expect(run(body)).toMatch(expected)
  expect(report().problems[0]?.at).toMatchObject({ path: '/code/a.js', line: 3 })
})

it.each([
  ['while (true) {}', / Error .*budget.*endless loop.*a\.js:3/s, 20],
  ["while (true) await k8s.get('secret', name)", / Error .*budget/s, 20],
  ["while (true) console.log('again')", / Error .*again.*budget/s, 20],
  ['const all = []; for (;;) all.push(all.length)', /OOMKilled.*ran out of memory/s, 20],
  ['const f = () => setInterval(f, 1); f()', / Error .*calls and timers pending/s, 30],
  [
    "for (let i = 0; i < 99; i++) k8s.list('cm', { labelSelector: 'a,'.repeat(4000) + 'a' })",
    / Error .*budget/s,
    20,
  ],
  ['await new Promise(() => {})', / Error .*never settles/s, 8],
  ["await k8s.list('nodes')", /cannot list resource "nodes".*awaits k8s.list of Node/s, 70],
  ['return { requeueAfter: 30 }', /must be a duration such as '30s', not 30/, 8],
])('explains %s', (body, expected, waitSeconds) => {
  expect(run(body, { waitSeconds })).toMatch(expected)
})

it("is killed at its container's memory limit", () => {
  const resources = { limits: { memory: '24Mi' } }
  expect(run('globalThis.kept = new Uint8Array(30e6)', { container: { resources } })).toContain(
    'OOMKilled',
  )
})

it("runs with Kubebuilder's probe and security context, also after a restart", () => {
  const container = {
    readinessProbe: { httpGet: { path: '/readyz', port: 8081 }, periodSeconds: 1 },
    restartPolicy: 'Always',
    securityContext: { runAsNonRoot: true },
  }
  const body = `if (await k8s.get('cm', 'crashed')) return
    await k8s.create(${configMap("{ name: 'crashed' }")}); await new Promise(() => {})`
  const flags = ['--health-probe-bind-address=:8081']
  expect(run(body, { flags, container, waitSeconds: 20 })).toMatch(/1\/1 +Running +1 /)
})

it("lists by a workload's selector", () => {
  kubectl('label secret one a=b empty=')
  const body = `for (const operator of ['In', 'NotIn']) {
    const labelSelector = { matchLabels: { empty: '' }, matchExpressions: [{ key: 'a', operator, values: ['b'] }] }
    console.log(operator, (await k8s.list('secrets', { labelSelector })).length) }`
  expect(run(body)).toContain('In 1\nNotIn 0')
})

it('runs only the holder of the Lease, until another takes over', () => {
  const start = () => run("console.log('working')", { flags: ['--leader-elect'] })
  expect(start()).toContain('working')
  expect(start()).not.toContain('working')
  expect(report().state).toBe('standby')
  kubectl(`delete pod script-${count - 1}`)
  c.advance(seconds(25))
  expect(kubectl(`logs script-${count}`)).toContain('working')
})

it('throttles a script that creates objects without end, and refuses more across restarts', () => {
  const metadata = "{ generateName: 'many-', annotations: { text: 'x'.repeat(160_000) } }"
  const body = `await k8s.create(globalThis.object ??= ${configMap(metadata)})
    if ((globalThis.count = (globalThis.count ?? 0) + 1) === 150) await new Promise(() => {})
    return { requeueAfter: '1ms' }`
  expect(run(body, { container: { restartPolicy: 'Always' } })).toContain('client-side throttling')
  c.advance(seconds(145))
  expect(report().problems[0]?.message).toContain('limit of 2000 created objects')
})
