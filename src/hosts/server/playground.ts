import { spawn } from 'node:child_process'
import fs from 'node:fs/promises'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import path from 'node:path'
import { kubectlBridgeMetaName, kubectlBridgePath } from '../../lab/kubectl-bridge'
import { serveClassroom } from './classroom'
import { parseFlags, parsePortFlag } from './command-line'
import { type HostCertificates, loadHostCertificates } from './host-certificates'
import { handleClusterRequest } from './http-api'
import { exportLine, writeKubeconfig } from './kubeconfig'
import { KubectlBridge } from './kubectl-bridge'
import { listen } from './listen'
import { pageFiles } from './page-files'
import { sendStatus, sendText } from './respond'
import { withTls } from './tls-server'
import { handleUpgrade } from './upgrade'

/** Runs `kubarium` without a subcommand: serves the built page in `dist` and prints its URL. */
export async function servePlayground(args: readonly string[], dist: string): Promise<void> {
  const { host, ...options } = parseFlags(args, {
    host: { type: 'string' },
    port: { type: 'string', default: '4173' },
    open: { type: 'boolean', default: false },
  })
  const port = parsePortFlag(String(options.port))
  const url = await (typeof host === 'string'
    ? serveClassroom(dist, host, port)
    : serveLocally(dist, port))
  if (options.open) openBrowser(url)
}

async function serveLocally(dist: string, port: number): Promise<string> {
  let line = ''
  const certificates = await loadHostCertificates()
  const server = createPlayground(dist, () => line)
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
export function createPlayground(dist: string, getExportLine: () => string): Server {
  const files = pageFiles(dist)
  const server = createServer((request, response) => {
    if (isForCluster(request.url)) {
      const { cluster } = bridge
      if (typeof cluster !== 'string') handleClusterRequest(cluster, request, response)
      else sendStatus(response, 503, 'ServiceUnavailable', cluster)
    } else if (isForPage(request)) sendPage(dist, response).catch(() => files(request, response))
    else files(request, response)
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

const isForPage = ({ method, url = '/' }: IncomingMessage) =>
  method === 'GET' && /^\/(index\.html)?(\?|$)/.test(url)

/**
 * Sends index.html with a `<meta>` element that announces the kubectl bridge. A static host serves
 * the page without that element.
 */
async function sendPage(dist: string, response: ServerResponse): Promise<void> {
  const page = await fs.readFile(path.join(dist, 'index.html'), 'utf8')
  const markedPage = page.replace(
    '</head>',
    `<meta name="${kubectlBridgeMetaName}" content="true"></head>`,
  )
  sendText(response, 'text/html; charset=utf-8', markedPage)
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
