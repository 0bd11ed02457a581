import { createServer } from 'node:http'
import type { Server } from 'node:net'
import { speedMax } from '#engine/lab/commands/parse-command'
import { describeSize } from '#engine/lab/spec/listed-nodes'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { Engine } from '../worker/engine'
import { clusterFlags, specFromFlags } from './cluster-flags'
import { parseFlags, parsePortFlag, UsageError } from './command-line'
import { readDescriptions } from './descriptions'
import { downloadFlags, parseDownloadPolicy } from './download/flags'
import { nodeDownloader } from './download/node-downloader'
import { type HostCertificates, loadHostCertificates } from './host-certificates'
import { createHttpApi } from './http-api'
import { exportLine, writeKubeconfig } from './kubeconfig'
import { listen } from './listen'
import { withTls } from './tls-server'

/** The approximate virtual time that a cluster takes to boot, in milliseconds. */
const bootMs = ({ ingress }: ClusterSpec) => (ingress ? 12_000 : 8_000)

function parseSpeed(text: string): number | 'max' {
  if (text === 'max') return text
  const value = Number(text)
  if (text === '' || !(value >= 0 && value <= speedMax)) {
    throw new UsageError(`--speed must be "max" or a number from 0 to ${speedMax}, not "${text}"`)
  }
  return value
}

const serveFlags = {
  port: { type: 'string', default: '8001' },
  ...clusterFlags,
  speed: { type: 'string', default: '1' },
  ...downloadFlags,
} as const

/**
 * Exits if the port is unavailable, so that the user doesn't wait for the boot only to get an
 * error.
 */
async function checkPortAvailable(port: number): Promise<void> {
  const server = createServer()
  await listen(server, port)
  await new Promise((resolve) => server.close(resolve))
}

/**
 * Runs `kubarium serve`: a cluster without the page, with the Kubernetes API and the lab channel
 * served over HTTP and HTTPS on loopback.
 */
export async function serveHeadless(
  args: readonly string[],
): Promise<{ readonly server: Server; readonly engine: Engine }> {
  const options = parseFlags(args, serveFlags)
  const port = parsePortFlag(String(options.port))
  const chosen = specFromFlags(options)
  // The boot runs at full speed, so the cluster's clock starts `bootMs` in the past. It then
  // matches the wall clock once the cluster is up.
  const spec = { ...chosen, epochMs: Date.now() - bootMs(chosen) }
  const speed = parseSpeed(String(options.speed))
  const download = nodeDownloader(parseDownloadPolicy(options))
  await checkPortAvailable(port)
  const loading = loadHostCertificates()
  readDescriptions()
  const engine = new Engine({
    spec,
    speed,
    download,
    catchesProgramErrors: true,
    onFailure: (message) => {
      console.error(`The simulation stopped: ${message}`)
      process.exit(1)
    },
  })
  const booted = await engine.booted
  const certificates = await loading
  const server = withTls(createHttpApi(engine), certificates)
  const url = await listen(server, port)
  const state = booted ? 'is up' : 'is not ready'
  console.log(`Kubarium ${state}: ${describeSize(spec)}, ${url}`)
  console.log(`  ${kubectlHint(url, certificates)}`)
  console.log(`  curl ${url}/lab/v1/state`)
  return { server, engine }
}

/**
 * Writes a kubeconfig and returns the shell commands that use it. Falls back to `--server` if the
 * file can't be written.
 */
function kubectlHint(url: string, certificates: HostCertificates): string {
  try {
    const file = writeKubeconfig(url, certificates)
    return `${exportLine(file)}\n  kubectl get nodes`
  } catch (error) {
    return `kubectl --server ${url} get nodes   (no kubeconfig: ${(error as Error).message})`
  }
}
