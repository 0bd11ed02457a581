import path from 'node:path'
import { Worker } from 'node:worker_threads'
import { build } from 'vite'
import { beforeAll, expect, it } from 'vitest'
import { Session } from '../hosts/engine/session'
import type { Run } from '../lab/run'
import type { ClusterSpec } from '../lab/spec'
import type { Start } from '../testing/late-start'
import { lateModules } from './late-modules'

const folder = path.resolve('.cache/late-start')

beforeAll(async () => {
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [lateModules('late-start.ts')],
    ssr: { noExternal: true },
    build: { ssr: 'src/testing/late-start.ts', outDir: folder, emptyOutDir: true },
  })
}, 120_000)

/** In a thread of its own: what was once loaded late is there for every cluster after. */
function start(changes: Partial<ClusterSpec>): Promise<Start> {
  const code = `const { parentPort, workerData } = require('node:worker_threads')
    import(workerData.file)
      .then(({ start }) => start(workerData.changes))
      .then((result) => parentPort.postMessage(result))`
  const workerData = { file: path.join(folder, 'late-start.js'), changes }
  const worker = new Worker(code, { eval: true, workerData })
  return new Promise((resolve, reject) => worker.once('message', resolve).once('error', reject))
}

const specs: readonly (readonly [name: string, changes: Partial<ClusterSpec>])[] = [
  ['the usual cluster', {}],
  ['a small one', { masters: 1, workers: 1 }],
  ['a larger one', { masters: 5, workers: 40 }],
  ['one whose workers are far away', { edgeLatencyMicros: 150_000 }],
  ['one without a way in', { ingress: false }],
  ['one on bare metal', { provider: 'metallb' }],
  ['one in a cloud', { provider: 'cloud' }],
  ['a managed one', { provider: 'cloud', hosted: true, managed: 'gke' }],
  ['one with etcd apart', { etcdMachines: 3 }],
  ['one with other runtimes', { runtimes: ['docker', 'cri-o'] }],
  ['one with IPv6', { dualStack: true }],
]

/** What happens in such a run where nothing comes late. */
async function againWithAll(run: Run): Promise<string> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Session({ spec: run.spec, speed: 0, past: run, onFailure })
  await session.booted
  const { traceHash } = await session.run()
  session.close()
  return traceHash
}

it('a usual cluster is up before anything is loaded late', async () => {
  expect((await start({})).isPlain).toBe(true)
})

it.each(specs)('%s runs as if nothing came late', async (_name, changes) => {
  const { output, run } = await start(changes)
  expect(output).toMatch(/condition met[\s\S]* Ready /)
  expect(await againWithAll(run)).toBe(run.traceHash)
})
