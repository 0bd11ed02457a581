import { spawn } from 'node:child_process'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import type { Socket } from 'node:net'
import { kubectlBridgeMetaName, kubectlBridgePath } from '#engine/lab/host/kubectl-bridge'
import type { DownloadMirror } from '../worker/download/route'
import { serveClassroom } from './classroom'
import { parseFlags, parsePortFlag } from './command-line'
import { mirrorFlag, parseDownloadPolicy } from './download/flags'
import { handleMirrorRequest, isForMirror, mirrorMeta } from './download/mirror-route'
import { type HostCertificates, loadHostCertificates } from './host-certificates'
import { handleClusterRequest } from './http-api'
import { exportLine, writeKubeconfig } from './kubeconfig'
import { KubectlBridge } from './kubectl-bridge'
import { listen } from './listen'
import { rejectionReason } from './loopback'
import { pageWithMeta } from './page-with-meta'
import { sendStatus } from './respond'
import { withTls } from './tls-server'
import { handleUpgrade } from './upgrade'

/** Runs `kubarium` without a subcommand: serves the built page in `dist` and prints its URL. */
export async function servePlayground(args: readonly string[], dist: string): Promise<void> {
  const { host, ...options } = parseFlags(args, {
    host: { type: 'string' },
    port: { type: 'string', default: '4173' },
    open: { type: 'boolean', default: false },
    ...mirrorFlag,
  })
  const { mirrors } = parseDownloadPolicy(options)
  const port = parsePortFlag(String(options.port))
  const url = await (typeof host === 'string'
    ? serveClassroom(dist, { host, port, mirrors })
    : serveLocally(dist, port, mirrors))
  if (options.open) openBrowser(url)
}

async function serveLocally(
  dist: string,
  port: number,
  mirrors: readonly DownloadMirror[],
): Promise<string> {
  let line = ''
  const certificates = await loadHostCertificates()
  const server = createPlayground(dist, () => line, mirrors)
  const url = await listen(withTls(server, certificates), port)
  line = tryExportLine(url, certificates)
  console.log(`Kubarium is running at ${url}`)
  if (line) console.log(`  for your own kubectl: ${line}`)
  return url
}

/**
 * Creates a server for the page, and for the API of the cluster in the page's tab. `getExportLine`
 * returns the shell command that the kubectl bridge sends to each new tab.
 */
export function createPlayground(
  dist: string,
  getExportLine: () => string,
  mirrors: readonly DownloadMirror[] = [],
): Server {
  const files = pageWithMeta(dist, { [kubectlBridgeMetaName]: 'true', ...mirrorMeta(mirrors) })
  const server = createServer((request, response) => {
    if (isForCluster(request.url)) {
      const { cluster } = bridge
      if (typeof cluster !== 'string') handleClusterRequest(cluster, request, response)
      else sendStatus(response, 503, 'ServiceUnavailable', cluster)
    } else if (isForMirror(request)) {
      const reason = rejectionReason(request)
      if (reason) sendStatus(response, 403, 'Forbidden', reason)
      else void handleMirrorRequest(mirrors, request, response)
    } else files(request, response)
  })
  const bridge = new KubectlBridge(getExportLine)
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    const { cluster } = bridge
    if (request.url === kubectlBridgePath) bridge.accept(request, socket, head)
    else if (typeof cluster === 'string') socket.destroy()
    else handleUpgrade(server, cluster.transport, { request, socket, head })
  })
  return server
}

/**
 * Whether a URL belongs to the Kubernetes API or the lab channel. No file of the page has such a
 * path.
 */
const isForCluster = (url = '/') =>
  /^\/(api|apis|openapi|version|healthz|livez|readyz|metrics|lab|openid|\.well-known)(\/|\?|$)/.test(
    url,
  )

/**
 * Writes a kubeconfig and returns the shell command that selects it, or `''` if the file can't be
 * written.
 */
function tryExportLine(url: string, certificates: HostCertificates): string {
  try {
    return exportLine(writeKubeconfig(url, certificates))
  } catch {
    return ''
  }
}

const openers: { readonly [platform: string]: readonly [string, ...string[]] } = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
}

function openBrowser(url: string): void {
  const [command, ...args] = openers[process.platform] ?? ['xdg-open']
  const opener = spawn(command, [...args, url], { stdio: 'ignore', detached: true })
  opener.on('error', () => console.error(`cannot start a browser: open ${url} yourself`))
  opener.unref()
}
