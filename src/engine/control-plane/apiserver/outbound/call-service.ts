// HTTPS requests from the API server to webhooks and aggregated API servers: the client that
// apiserver's `webhook.ClientManager` builds.

import type { Service } from '../../../api/generated/core-v1'
import { guessHeader } from '../../../api/machinery/guess-header'
import { parseAddress, withPort } from '../../../api/networking/address-range'
import { type Certificate, parseCertificates } from '../../../api/pki/certificate'
import type { KubeconfigFields } from '../../../api/pki/kubeconfig'
import { verifyCertificate } from '../../../api/pki/verify'
import { type MachineHttp, machineHttpName } from '../../../client/machine-http'
import { type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import { bytesOf, textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { storagePrefix } from '../storage/keys'
import type { StorageBackend } from '../storage/storage-backend'
import { LeavesReadOnlyLoop } from './leaves-read-only-loop'

type Headers = { readonly [name: string]: string }

interface ServiceReference {
  readonly namespace: string
  readonly name: string
  readonly path?: string
  readonly port?: number
}

/** A `WebhookClientConfig`, or the corresponding fields of an APIService. */
export interface ServiceTarget {
  readonly service?: ServiceReference | undefined
  readonly url?: string | undefined
  /** The trusted CAs, as base64 of PEM. Undefined means the system's, which sign nothing here. */
  readonly caBundle?: string | undefined
  readonly insecureSkipTLSVerify?: boolean | undefined
  /** The TLS settings, for a webhook that a file configures. Its `url` may have plain HTTP. */
  readonly kubeconfig?: KubeconfigFields
}

export interface ServiceRequest {
  readonly method: string
  /** Appended to the target's own path: a further path, a query string, or both. */
  readonly suffix: string
  /** The request headers, with names in lower case. */
  readonly headers: Headers
  readonly body: string
  readonly clientCertificate?: Certificate | undefined
}

export type ServiceResponse =
  | { readonly ok: true; readonly status: number; readonly headers: Headers; readonly body: string }
  /** `cause` is Go's error text, without the `Post "URL": ` that its HTTP client puts in front. */
  | { readonly ok: false; readonly url: string; readonly cause: string }

/**
 * Sends a request through the pod network, and checks the server's certificate. Throws
 * `LeavesReadOnlyLoop` in the read-only loop if the request would run a program in a pod. Only a GET to a server
 * that also listens in the read-only loop, as metrics-server does, is answered there.
 */
export function* callService(
  backend: StorageBackend,
  target: ServiceTarget,
  request: ServiceRequest,
  timeout: Micros,
): Task<ServiceResponse> {
  const { env } = backend
  const { host, port, authority, path } = parseTarget(target)
  const pathAndQuery = path + request.suffix
  const { kubeconfig } = target
  const isPlain = target.url?.startsWith('http://')
  const url = `${isPlain ? 'http' : 'https'}://${authority}${pathAndQuery}`
  const fail = (cause: string): ServiceResponse => ({ ok: false, url, cause })
  const resolved = target.service ? resolveService(backend, target.service) : { host }
  if ('error' in resolved) return fail(resolved.error)
  const address = withPort(resolved.host, port)
  if (!isResolvable(backend, resolved.host)) {
    return fail(`dial tcp: lookup ${resolved.host} on 127.0.0.53:53: no such host`)
  }
  const canStayReadOnly = request.method === 'GET' && parseAddress(resolved.host) !== undefined
  if (backend.isReadOnlyEnv && !canStayReadOnly) throw new LeavesReadOnlyLoop()
  const network = env.host.find<MachineHttp>(machineHttpName)
  if (!network) return fail(`dial tcp ${address}: connect: network is unreachable`)
  const http = {
    method: request.method,
    path: pathAndQuery.startsWith('/') ? pathAndQuery : `/${pathAndQuery}`,
    headers: { host: authority, ...request.headers },
    body: bytesOf(request.body),
    tls: isPlain ? undefined : host,
    clientCertificate: request.clientCertificate ?? kubeconfig?.keyPair?.certificate,
  }
  const server = { ...resolved, port }
  const response = backend.isReadOnlyEnv
    ? yield* wait(network.readOnly.send(server, http, timeout))
    : yield* wait(network.send('node', server, { http }, timeout))
  if (!response) throw new LeavesReadOnlyLoop()
  const { status, headers = {}, body, error = '', certificate } = response
  if (status === 0) return fail(describeFailure(error, address))
  // The real program would create or load a certificate, which its generic substitute can't.
  if (isPlain || guessHeader in headers) return { ok: true, status, headers, body: textOf(body) }
  if (!certificate) return fail('http: server gave HTTP response to HTTPS client')
  if (!target.insecureSkipTLSVerify && !kubeconfig?.isInsecure) {
    const roots = kubeconfig?.roots ?? parseCertificates(decodeBase64(target.caBundle ?? ''))
    const now = env.clock.wall()
    const refusal = verifyCertificate(certificate, { roots, now, usage: 'server auth', host })
    if (refusal) return fail(`tls: failed to verify certificate: ${refusal.message}`)
  }
  return { ok: true, status, headers, body: textOf(body) }
}

/** `host` is the name that the server's certificate must have. */
function parseTarget({ service, url = '' }: ServiceTarget): {
  readonly host: string
  readonly port: number
  readonly authority: string
  readonly path: string
} {
  if (service) {
    const { port = 443, path = '' } = service
    const host = `${service.name}.${service.namespace}.svc`
    return { host, port, authority: `${host}:${port}`, path }
  }
  const [, authority = '', path = ''] = /^(?:https?:\/\/)?([^/]*)(.*)$/.exec(url) ?? []
  const defaultPort = url.startsWith('http://') ? 80 : 443
  const [, host = authority, port = defaultPort] = /^(.*):(\d+)$/.exec(authority) ?? []
  return { host: host.replace(/^\[|\]$/g, ''), port: Number(port), authority, path }
}

/** Returns the host to connect to for a Service: upstream's `ResolveCluster`. */
function resolveService(
  { cache }: StorageBackend,
  { namespace, name, port = 443 }: ServiceReference,
): { readonly host: string } | { readonly error: string } {
  const { objects } = cache.resource(storagePrefix('', 'services'))
  const { spec } = (objects.get(namespace, name) as Service | undefined) ?? {}
  if (!spec) return { error: `service ${goQuote(name)} not found` }
  if (spec.type === 'ExternalName') return { host: spec.externalName ?? '' }
  if (spec.clusterIP === 'None') return { error: 'cannot route to service with ClusterIP "None"' }
  if (spec.ports?.some((other) => other.port === port)) return { host: spec.clusterIP ?? '' }
  return { error: `no service port ${port} found for service ${goQuote(name)}` }
}

/** The API server uses its machine's name server, which knows machines but no Services. */
function isResolvable({ cache }: StorageBackend, host: string): boolean {
  if (host === 'localhost' || parseAddress(host) !== undefined) return true
  return cache.resource(storagePrefix('', 'nodes')).objects.get('', host) !== undefined
}

/** Translates the datapath's error, which has curl's wording, to Go's. */
function describeFailure(error: string, address: string): string {
  if (error === 'Connection timed out') return 'context deadline exceeded'
  if (error === 'Empty reply from server') return 'EOF'
  if (error === 'Connection reset by peer')
    return `read tcp ${address}: read: ${error.toLowerCase()}`
  return `dial tcp ${address}: connect: ${error.toLowerCase()}`
}
