import { execSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { bundleForNode, repositoryRoot } from './bundle'
import { fleet, fleetImage } from './fleet'
import { type Measurement, measureCost, measureRepeatedly } from './measurement'

/** The part of the `@ngrok/webernetes` API that this benchmark uses. */
interface WebernetesCluster {
  registerImage(image: unknown): void
  init(): Promise<void>
  apply(objects: readonly object[]): Promise<unknown>
  informer(
    kind: string,
    callback: (type: string, object: WebernetesPod) => void,
  ): { stop(): unknown }
  close(): unknown
}

interface WebernetesPod {
  readonly metadata?: { readonly name?: string }
  readonly status?: { readonly conditions?: readonly { type: string; status: string }[] }
}

type WebernetesImage = new () => {
  exec(context: { waitUntilKilled(): Promise<number> }): Promise<number>
}

interface Webernetes {
  readonly Cluster: new (options: { nodes: number }) => WebernetesCluster
  readonly BaseImage: WebernetesImage
}

const version = '0.3.5'
const timeoutMs = 180_000

/**
 * Installs webernetes into .cache, and bundles it before importing it, because plain Node can't
 * resolve its imports, which have no file extensions.
 */
async function loadWebernetes(): Promise<Webernetes> {
  const flags = '--prefix .cache/rival --prefer-offline --ignore-scripts --no-audit --no-fund'
  execSync(`npm install ${flags} @ngrok/webernetes@${version}`, {
    cwd: repositoryRoot(),
    stdio: ['ignore', 2, 2],
  })
  const outfile = await bundleForNode(
    '.cache/rival/node_modules/@ngrok/webernetes/dist/index.js',
    'rival.mjs',
  )
  return (await import(pathToFileURL(outfile).href)) as Webernetes
}

/**
 * Runs the fleet benchmark on `@ngrok/webernetes`: the time from apply until every pod is Ready.
 */
export async function webernetesFleet(pods: number, nodes: number): Promise<Measurement[]> {
  const { Cluster, BaseImage } = await loadWebernetes()
  class Sleeper extends BaseImage {
    static readonly imageName = fleetImage.name
    static readonly imageVersion = fleetImage.tag
    readonly defaultCommand = ['serve']
    override exec(context: { waitUntilKilled(): Promise<number> }): Promise<number> {
      return context.waitUntilKilled()
    }
  }
  return measureRepeatedly(`rival-${pods}-pods-${nodes}-nodes`, async () => {
    const cluster = new Cluster({ nodes })
    cluster.registerImage(Sleeper)
    await cluster.init()
    const cost = await measureCost(() => applyAndWaitUntilReady(cluster, pods))
    await cluster.close()
    return cost
  })
}

function applyAndWaitUntilReady(cluster: WebernetesCluster, pods: number): Promise<void> {
  const ready = new Set<string>()
  return new Promise<void>((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`${ready.size} pods were Ready at the timeout`)),
      timeoutMs,
    )
    cluster.informer('pods', (_type, pod) => {
      const isReady = pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True')
      const name = pod.metadata?.name ?? ''
      if (!isReady || !name.startsWith('fleet-')) return
      ready.add(name)
      if (ready.size < pods) return
      clearTimeout(timer)
      resolve()
    })
    cluster.apply(fleet(pods)).catch(reject)
  })
}
