import { expect, it, onTestFinished, vi } from 'vitest'
import { celModule } from '#engine/api/cel/cel-module'
import { extras } from '#engine/cluster/extras'
import { shellPath } from '#engine/lab/lab'
import { type ClusterSpec, defaultSpec, newClusterDefaults } from '#engine/lab/spec/spec'
import { LazyModule } from '#engine/sim/lazy-module'
import { millis } from '#engine/sim/time'
import { kubectlModule, shellModules } from '#engine/terminal-tools/workstation/shell-modules'
import { createCluster } from '../../testing/fixtures/create-cluster'
import { loadedBy, readImports } from '../../tools/checks/imports.ts'
import { listFiles } from '../../tools/project-files.ts'
import { Engine } from './engine'

const onFailure = (message: string) => expect.fail(message)
const small = { ...defaultSpec, ...newClusterDefaults, masters: 1, workers: 2 }

const specs: readonly (readonly [name: string, changes: Partial<ClusterSpec>])[] = [
  ['three masters', { masters: 3 }],
  ['add-ons that start before the last node is Ready', { edgeLatencyMicros: 400_000 }],
  ['MetalLB and external etcd', { provider: 'metallb', etcdMachines: 3 }],
  ['a cloud provider', { provider: 'cloud' }],
  ['a managed control plane', { provider: 'cloud', hosted: true, managed: 'gke' }],
  ['other runtimes and IPv6', { runtimes: ['docker', 'cri-o'], dualStack: true }],
]

it.each(specs)('extras that arrive late do not change a run with %s', async (_name, changes) => {
  const spec = { ...small, ...changes }
  const loadExtras = async () => {
    const { now } = session.cluster.sim
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect(session.cluster.sim.now).toBe(now)
    return { extras }
  }
  const session: Engine = new Engine({ spec, speed: 'max', loadExtras, onFailure })
  expect(await session.booted).toBe(true)
  const { time, traceHash } = await session.run()
  session.close()
  const { sim } = createCluster(spec)
  sim.runUntil(time)
  expect(traceHash).toBe(sim.traceHash())
})

it('shows the cluster and serves reads, but holds writes, until the extras are loaded', async () => {
  let arrive = (_module: { extras: typeof extras }) => {}
  const module = new Promise<{ extras: typeof extras }>((resolve) => {
    arrive = resolve
  })
  const session = new Engine({ spec: small, speed: 1, loadExtras: () => module, onFailure })
  await new Promise((isUp) =>
    session.subscribe(({ activity }) => activity === 'playing' && isUp(0)),
  )
  const path = '/api/v1/namespaces'
  const body = { metadata: { name: 'early' } }
  const created = session.transport.send({ method: 'POST', path, body })
  expect((await session.transport.send({ method: 'GET', path })).status).toBe(200)
  expect((await session.run()).inputs).toEqual([])
  arrive({ extras })
  expect((await created).status).toBe(201)
  session.close()
})

it('reports extras that fail to load, and fails the commands that waited for them', async () => {
  const failures: string[] = []
  const session = new Engine({
    spec: small,
    speed: 1,
    loadExtras: () => Promise.reject(new Error('no network')),
    onFailure: (message) => failures.push(message),
  })
  const [result] = await session.command([{ type: 'advance', by: '1s' }])
  expect(result).toMatchObject({ ok: false, error: 'the simulation has stopped' })
  expect(failures).toEqual(['a part of the engine could not be loaded: Error: no network'])
})

/** Runs a cluster in which a process and its read-only loop load `module`, with an input meanwhile. */
async function runWith(module: LazyModule<string>, onError: (message: string) => void = onFailure) {
  const session = new Engine({ spec: { ...small, workers: 0 }, speed: 0, onFailure: onError })
  await session.booted
  const { sim } = session.cluster
  const start = sim.now
  const seen: string[] = []
  const note = (who: string) => (text: string) => seen.push(`${who} ${text} ${sim.now - start}`)
  sim.inject('test', () =>
    sim.machine('master-1')?.start('loader', (env) => ({
      start() {
        env.whenDone(env.load(module), note('run'))
        env.readOnly.whenDone(env.readOnly.load(module), (text) => seen.push(`mirror ${text}`))
        env.clock.after(millis(50), () => env.whenDone(env.load(module), note('again')))
      },
    })),
  )
  sim.injectInput('test', () => {})
  await session.command([{ type: 'advance', by: '1s' }])
  session.close()
  return { seen, traceHash: sim.traceHash() }
}

it('K30: a lazy module that arrives late gives the same run as one that is there', async () => {
  const module = new LazyModule(() => new Promise<string>((done) => setTimeout(done, 50, 'code')))
  const late = await runWith(module)
  expect(late.seen).toEqual(['mirror code', 'run code 10000', 'again code 50000'])
  expect(await runWith(module)).toEqual(late)
})

const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }
const createPolicy = {
  method: 'POST',
  path: '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies',
  body: {
    metadata: { name: 'pods' },
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'true' }] },
  },
} as const

it('K30: CEL that arrives late gives the same run, and its first use takes no time', async () => {
  celModule.exports = undefined
  const session = new Engine({ spec: small, speed: 1, onFailure })
  await session.booted
  expect(celModule.exports).toBeUndefined()
  expect((await session.transport.send(createPolicy)).status).toBe(201)
  const past = await session.run()
  const events = await session.trace(0, Number.MAX_SAFE_INTEGER)
  session.close()
  expect(events.filter(({ kind }) => kind === 'module.load')).toEqual([])
  const replay = new Engine({ spec: small, past, speed: 0, onFailure })
  expect((await replay.run()).traceHash).toBe(past.traceHash)
  replay.close()
})

it('K30: shells load their programs on demand and without delay, also in a replay', async () => {
  const unload = () => {
    for (const lazy of shellModules) lazy.exports = undefined
  }
  const loaded = () => shellModules.filter(({ exports }) => exports)
  onTestFinished(async () => void (await Promise.all(shellModules.map((one) => one.import()))))
  unload()
  const session = new Engine({ spec: small, speed: 0, onFailure })
  await session.booted
  expect(loaded()).toEqual([])
  const request = { method: 'POST', path: shellPath, command: ['kubectl', 'get', 'nodes'] } as const
  const end = await new Promise((resolve) =>
    session.transport.connect(request, (frame) => frame.type === 'done' && resolve(frame.response)),
  )
  expect(end).toMatchObject({ body: { code: 0 } })
  expect(loaded()).toEqual([kubectlModule])
  const [result] = await session.command([{ type: 'typeLine', session: 'a', line: 'seq 2' }])
  expect(result).toMatchObject({ typed: { stdout: '1\n2\n' } })
  const past = await session.run()
  const events = await session.trace(0, Number.MAX_SAFE_INTEGER)
  session.close()
  expect(events.filter(({ kind }) => kind === 'module.load')).toEqual([])
  unload()
  const replay = new Engine({ spec: small, past, speed: 0, onFailure })
  expect((await replay.run()).traceHash).toBe(past.traceHash)
  replay.close()
})

it('K30: 1,500 writes wait for a delayed download of CEL, and the run replays', async () => {
  await celModule.import()
  const { exports } = celModule
  let arrive = () => {}
  celModule.exports = undefined
  vi.spyOn(celModule, 'import').mockImplementationOnce(async () => {
    await new Promise<void>((resolve) => {
      arrive = resolve
    })
    celModule.exports = exports
  })
  const session = new Engine({ spec: { ...small, workers: 0 }, speed: 1, onFailure })
  await session.booted
  const { sim } = session.cluster
  const policy = session.transport.send(createPolicy)
  await vi.waitUntil(() => sim.modules.isWaiting, { timeout: 60_000 })
  const { now } = sim
  const writes = Array.from({ length: 1500 }, (_, index) =>
    session.transport.send({
      method: 'POST',
      path: '/api/v1/namespaces/default/configmaps',
      body: { metadata: { name: `c${index}` } },
    }),
  )
  await session.transport.send({ method: 'GET', path: '/version' })
  expect(sim.now).toBe(now)
  arrive()
  await session.command([{ type: 'advance', by: '1m' }])
  const responses = await Promise.all([policy, ...writes])
  expect(responses.filter(({ status }) => status !== 201 && status !== 429)).toEqual([])
  const past = await session.run()
  session.close()
  const replay = new Engine({ spec: past.spec, past, speed: 0, onFailure })
  expect((await replay.run()).traceHash).toBe(past.traceHash)
  replay.close()
})

it('reports a lazy module that fails to load', async () => {
  const failures: string[] = []
  const onError = (message: string) => failures.push(message)
  const module = new LazyModule<string>(() => Promise.reject(new Error('no network')))
  // It stays in `lazyModules`, and later test files import each of those that has no exports.
  onTestFinished(() => void Object.assign(module, { exports: 'code' }))
  await runWith(module, onError)
  expect(failures).toEqual(['a part of the engine could not be loaded: Error: no network'])
})

it("keeps kubectl, shells, images and add-ons out of the worker's first script", () => {
  const entry = 'src/hosts/worker/engine.worker.ts'
  const importsByFile = readImports(listFiles('src'))
  const files = [...loadedBy(importsByFile, [entry])]
  const firstScript = new Set([entry])
  for (const file of firstScript) {
    for (const { kind, to } of importsByFile.get(file) ?? [])
      if (kind === 'static') firstScript.add(to)
  }
  const extraParts = [
    'src/engine/cluster/extras.ts',
    'src/engine/terminal-tools/kubectl/',
    'src/engine/add-ons/scripts/sandbox/',
    'src/engine/terminal-tools/workstation/workstation.ts',
    'src/engine/userland/shell/language/',
    'src/engine/userland/shell/programs/',
    'src/engine/userland/images/catalogue.ts',
    'src/engine/add-ons/coredns/',
    'src/engine/api/cel/interpreter.ts',
    'src/engine/add-ons/ingress/nginx/controller.ts',
  ]
  for (const part of extraParts) {
    const isInPart = (file: string) => file.startsWith(part)
    expect(files.some(isInPart), `${part} exists`).toBe(true)
    expect([...firstScript].filter(isInPart)).toEqual([])
  }
  // A static import of a lazy module would put it into the first script or the extras.
  const imports = files.flatMap((file) => importsByFile.get(file) ?? [])
  const lazy = new Set(imports.filter(({ kind }) => kind === 'dynamic').map(({ to }) => to))
  expect(imports.filter(({ kind, to }) => kind === 'static' && lazy.has(to))).toEqual([])
})

it('does not report the clock as paused during the boot', () => {
  const session = new Engine({ spec: small, speed: 1, onFailure })
  expect(session.driver.state()).toMatchObject({ activity: 'booting', speed: 1 })
  session.close()
})
