// `kubarium attach`: serves the page on loopback, and connects it to a real cluster.
import { randomBytes } from 'node:crypto'
import { createServer, type Server } from 'node:http'
import type { Status } from '#engine/api/generated/meta-v1'
import {
  type Attachment,
  attachMetaName,
  attachTokenParameter,
  foreignResponseReason,
} from '#engine/lab/host/attachment'
import {
  CommandError,
  type FlagValues,
  parseFlags,
  parsePortFlag,
  UsageError,
} from '../command-line'
import { listen } from '../listen'
import { rejectionReason } from '../loopback'
import { pageWithMeta } from '../page-with-meta'
import { sendStatus } from '../respond'
import { RawApiClient } from './api-client'
import { type KubeContext, kubeconfigPaths, loadContext } from './context'
import { ContextCredentials, oidcAdvice } from './credentials'
import { guard } from './guard'
import { withKubectl } from './kubectl'
import { acceptPages } from './page-socket'
import { proxyOf } from './proxy'

export interface AttachOptions {
  /** The directory of the built page. */
  readonly dist: string
  /** The directory against which relative paths are resolved. */
  readonly cwd: string
  readonly version: string
}

export interface AttachServer {
  readonly server: Server
  readonly url: string
  readonly token: string
  readonly attachment: Attachment
}

const flags = {
  kubeconfig: { type: 'string' },
  context: { type: 'string' },
  namespace: { type: 'string', short: 'n', multiple: true },
  'allow-writes': { type: 'boolean', default: false },
  port: { type: 'string', default: '4174' },
} as const

/** How long the first request may take, not counting a login. */
const firstResponseTimeoutMs = 15_000

/** Matches the codes of Node's errors for a server certificate that fails verification. */
const certificateErrorCode = /(^|_)CERT(_|$)|^UNABLE_TO_VERIFY|^INVALID_(CA|PURPOSE)$/

/** Runs `kubarium attach`, and prints the link. */
export async function attach(args: readonly string[], options: AttachOptions): Promise<void> {
  const { url, token, attachment } = await startAttachServer(args, options)
  const { context, server, namespaces, allowsWrites } = attachment
  const scope = namespaces.length > 0 ? `, in ${namespaces.join(', ')}` : ''
  const mode = allowsWrites ? 'with writes allowed' : 'read-only'
  console.log(`Kubarium is attached to ${context} (${server})${scope}, ${mode}.`)
  console.log(`Open this link, and keep it private: ${url}/#${attachTokenParameter}=${token}`)
}

/** Checks that the cluster responds, and then listens. Throws a `CommandError` if it doesn't. */
export async function startAttachServer(
  args: readonly string[],
  { dist, cwd, version }: AttachOptions,
): Promise<AttachServer> {
  const values = parseFlags(args, flags)
  const port = parsePortFlag(String(values.port))
  const namespaces = parseNamespaces(values)
  const paths = kubeconfigPaths(values.kubeconfig as string | undefined, cwd)
  const context = loadContext(paths, values.context as string | undefined)
  const { name, namespace = 'default', cluster } = context
  const attachment: Attachment = {
    context: name,
    ...(values.kubeconfig !== undefined && { kubeconfig: paths[0] }),
    server: new URL(cluster.server).host,
    namespaces,
    defaultNamespace: namespaces.includes(namespace) ? namespace : (namespaces[0] ?? namespace),
    allowsWrites: values['allow-writes'] === true,
  }
  const credentials = new ContextCredentials(context, () => loadContext(paths, name))
  const client = new RawApiClient({ credentials, userAgent: `kubarium/${version}` })
  await checkConnection(credentials, client, context)
  const token = randomBytes(32).toString('base64url')
  const server = createPageServer(dist)
  const transport = withKubectl(guard(client, attachment), attachment.defaultNamespace)
  server.on('upgrade', acceptPages({ token, attachment, transport }))
  return { server, url: await listen(server, port), token, attachment }
}

function parseNamespaces({ namespace = [] }: FlagValues): readonly string[] {
  const names = (namespace as readonly string[]).flatMap((list) => list.split(','))
  const invalid = names.find((name) => !/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name))
  if (invalid === undefined) return [...new Set(names)]
  throw new UsageError(`--namespace takes names such as shop,web, not "${invalid}"`)
}

async function checkConnection(
  credentials: ContextCredentials,
  client: RawApiClient,
  { name, cluster, user }: KubeContext,
): Promise<void> {
  const server = new URL(cluster.server).host
  const fail = (reason: string) => new CommandError(`cannot attach to "${name}": ${reason}`)
  await credentials.get().catch((error: Error) => Promise.reject(fail(error.message)))
  const timeout = AbortSignal.timeout(firstResponseTimeoutMs)
  const { status, body } = await client.send({ method: 'GET', path: '/api' }, timeout)
  const { reason = '', message } = body as Status
  const cause = timeout.aborted ? 'the request timed out' : message?.trim()
  const proxy = proxyOf(cluster)
  const route = proxy ? `${server} through the proxy ${proxy.host}` : server
  if (reason === foreignResponseReason || status === 404) {
    throw fail(`${route} doesn't respond like an API server. GET /api returned: ${cause}`)
  }
  if (certificateErrorCode.test(reason)) {
    const advice = "check the kubeconfig's certificate-authority and tls-server-name"
    throw fail(`cannot verify the certificate of ${route} (${cause}): ${advice}`)
  }
  if (/^ERR_SSL_.*ALERT_.*(CERTIFICATE|UNKNOWN_CA)/.test(reason)) {
    throw fail(`${route} requires a valid client certificate (${reason})`)
  }
  if (status === 0) throw fail(`no response from ${route} (${cause}): is the cluster running?`)
  const advice = user['auth-provider']?.name === 'oidc' ? oidcAdvice : 'log in again'
  if (status === 401) throw fail(`${server} refused the credentials (${cause}): ${advice}`)
}

/** Serves only the page's files. Unlike the playground, it has no HTTP API for local programs. */
function createPageServer(dist: string): Server {
  const files = pageWithMeta(dist, { [attachMetaName]: 'true' })
  return createServer((request, response) => {
    const reason = rejectionReason(request)
    response.setHeader('content-security-policy', "frame-ancestors 'none'")
    if (reason) sendStatus(response, 403, 'Forbidden', reason)
    else files(request, response)
  })
}
