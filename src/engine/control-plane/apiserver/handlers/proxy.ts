import type { EndpointAddress, Endpoints, Pod, Service } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { badRequestStatus, failure, notFoundStatus } from '../../../api/machinery/status'
import type { KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import { handshakeFailure } from '../../../client/kubelet-api'
import {
  type MachineHttp,
  type MachineHttpResponse,
  machineHttpName,
} from '../../../client/machine-http'
import type { ApiResponse } from '../../../client/request'
import type { CallResult } from '../../../sim/network'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { encodeUrlPart, encodeUrlPath } from '../../../std/url-query'
import { storagePrefix } from '../storage/keys'
import { rejectionResponse } from './admit'
import { admitConnect } from './admit-connect'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { formatGetError } from './connection-errors'
import { kubeletAddress } from './kubelet-address'
import type { Parsed } from './parsed'
import { type ProxiedSite, rewriteHtmlLinks, rewriteLink } from './proxied-links'
import { findObject } from './read'

const timeout: Micros = seconds(30)

/** The parsed name in a proxy path: `web`, `web:8080` or `http:web:8080`. */
interface ProxyTarget {
  readonly scheme: string
  readonly name: string
  readonly port: string
}

const reject = (status: Status): { ok: false; status: Status } => ({ ok: false, status })
const unavailable = (message: string) => failure(503, 'ServiceUnavailable', message)

/**
 * Serves the `proxy` subresource, like upstream's `ProxyREST`: forwards the request to a pod, to an
 * endpoint of a Service, or to a kubelet.
 */
export function* serveProxy(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { info } = request
  const { method } = request.request
  const isRead = method === 'GET' || method === 'HEAD'
  if (info.rest === '' && !info.path.endsWith('/') && isRead) {
    return { status: 301, body: '', headers: { Location: `${info.path}/${queryOf(request)}` } }
  }
  const admitted = yield* admitConnect(backend, request)
  if (!admitted.ok) return rejectionResponse(admitted)
  request.trace?.enter('The subresource handler')
  const target = parseTarget(info.name)
  if (!target) {
    const kind = info.resource.replace(/s$/, '')
    return errorResponse(badRequestStatus(`invalid ${kind} request "${info.name}"`))
  }
  if (info.resource === 'nodes') return yield* proxyToKubelet(backend, request, target)
  const resolved =
    info.resource === 'pods'
      ? yield* podAddress(backend, request, target)
      : yield* serviceAddress(backend, request, target)
  if (!resolved.ok) return errorResponse(resolved.status)
  const { value: address } = resolved
  const [host = '', port = target.scheme === 'https' ? '443' : '80'] = address.split(':')
  const dialFailure = (reason: string) =>
    errorResponse(unreachable(`dial tcp ${host}:${port}: ${reason}`))
  const http = backend.env.host.find<MachineHttp>(machineHttpName)
  if (!http) return dialFailure('connect: network is unreachable')
  const payload = {
    http: buildPodRequest(request, target, address),
    trace: request.request.proxied?.trace,
  }
  const result = http.send('node', { host, port: Number(port) }, payload, timeout)
  const { status, headers, body, error } = yield* wait(result)
  if (status === 0) {
    const reason =
      error === 'Connection timed out' ? 'i/o timeout' : `connect: ${error?.toLowerCase()}`
    return dialFailure(reason)
  }
  return toProxyResponse({ status, body, headers }, { prefix: proxyPrefix(request), host: address })
}

/** Returns the request path up to and including `proxy`: the prefix for rewritten links. */
function proxyPrefix({ info }: ResourceRequest): string {
  const rest = info.rest === '' ? '' : `/${info.rest}`
  const path = info.path.replace(/\/$/, '')
  return path.endsWith(rest) ? path.slice(0, path.length - rest.length) : path
}

/** The request headers that are for the API server itself, so a pod never sees credentials. */
const consumedHeaders = /^(host|connection|authorization|impersonate-.*)$/

/** Builds the HTTP request to send to the pod from the client's request. */
function buildPodRequest(request: ResourceRequest, { scheme }: ProxyTarget, address: string) {
  const { method, body, accept, contentType, userAgent, proxied } = request.request
  const forwarded = proxied?.headers ?? {
    accept,
    'content-type': contentType,
    'user-agent': userAgent,
  }
  const headers: { [name: string]: string } = { host: address }
  for (const [name, value] of Object.entries(forwarded))
    if (value !== undefined && !consumedHeaders.test(name)) headers[name] = value
  return {
    method,
    path: pathOf(request) + queryOf(request),
    headers,
    body: typeof body === 'string' ? body : '',
    ...(scheme === 'https' && { tls: address.split(':')[0] }),
  }
}

/** The response headers that describe one connection, which the proxy does not forward. */
const hopByHopHeaders: ReadonlySet<string> = new Set([
  'connection',
  'content-length',
  'transfer-encoding',
])

/**
 * Converts a pod's HTTP response for the client, and rewrites its links and redirects to go through
 * the proxy.
 */
function toProxyResponse(
  { body, headers = {}, status }: MachineHttpResponse,
  site: ProxiedSite,
): ApiResponse {
  const type = body.trimStart().startsWith('<') ? 'text/html' : 'text/plain'
  const responseHeaders: { [name: string]: string } = { 'Content-Type': `${type}; charset=utf-8` }
  for (const [name, value] of Object.entries(headers)) {
    const lowerName = name.toLowerCase()
    if (lowerName === 'content-type') responseHeaders['Content-Type'] = value
    else if (lowerName === 'location') responseHeaders.Location = rewriteLink(value, site)
    else if (!hopByHopHeaders.has(lowerName)) responseHeaders[name] = value
  }
  const isHtml = responseHeaders['Content-Type']?.startsWith('text/html')
  return { status, body: isHtml ? rewriteHtmlLinks(body, site) : body, headers: responseHeaders }
}

const unreachable = (reason: string) => unavailable(`error trying to reach service: ${reason}`)

/**
 * Parses `[scheme:]name[:port]`, like upstream's `SplitSchemeNamePort`. Undefined if the string is
 * invalid.
 */
function parseTarget(id: string): ProxyTarget | undefined {
  const parts = id.split(':')
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['', parts[0], parts[1]]
  const isValidScheme = scheme === '' || scheme === 'http' || scheme === 'https'
  return parts.length > 3 || name === '' || !isValidScheme ? undefined : { scheme, name, port }
}

/** Returns the part of the request path after `proxy`, percent-encoded again. */
function pathOf({ info }: ResourceRequest): string {
  const end = info.rest !== '' && info.path.endsWith('/') ? '/' : ''
  return `/${encodeUrlPath(info.rest)}${end}`
}

function queryOf({ query, request }: ResourceRequest): string {
  if (request.proxied) return request.proxied.search
  const pairs = Object.entries(query).map(
    ([name, value]) => `${encodeUrlPart(name)}=${encodeUrlPart(value ?? '')}`,
  )
  return pairs.length > 0 ? `?${pairs.join('&')}` : ''
}

function* find<T>(backend: Backend, request: ResourceRequest, name: string): Task<Parsed<T>> {
  const info = { ...request.info, name }
  return (yield* findObject(backend, { ...request, info, query: {} })) as Parsed<T>
}

/**
 * Resolves a pod target to an address. The port defaults to the first port that a container
 * declares.
 */
function* podAddress(
  backend: Backend,
  request: ResourceRequest,
  { name, port }: ProxyTarget,
): Task<Parsed<string>> {
  const found = yield* find<Pod>(backend, request, name)
  if (!found.ok) return found
  const { spec, status } = found.value
  if (!status?.podIP) return reject(badRequestStatus('address not allowed'))
  const declared = spec.containers.find(({ ports }) => ports?.length)?.ports?.[0]?.containerPort
  const chosen = port || declared
  return { ok: true, value: chosen ? `${status.podIP}:${chosen}` : status.podIP }
}

/**
 * Resolves a Service target to a random ready endpoint. The target's port is the number or name of
 * a Service port.
 */
function* serviceAddress(
  backend: Backend,
  request: ResourceRequest,
  { name, port }: ProxyTarget,
): Task<Parsed<string>> {
  const found = yield* find<Service>(backend, request, name)
  if (!found.ok) return found
  let portName = port
  if (/^\d+$/.test(port)) {
    const servicePort = found.value.spec.ports?.find((candidate) => candidate.port === Number(port))
    if (!servicePort)
      return reject(unavailable(`no service port ${port} found for service "${name}"`))
    portName = servicePort.name ?? ''
  }
  const { namespace } = request.info
  const endpoints = backend.cache
    .resource(storagePrefix('', 'endpoints'))
    .objects.get(namespace, name) as Endpoints | undefined
  if (!endpoints) return reject(notFoundStatus({ group: '', name: 'endpoints' }, name))
  const subsets = endpoints.subsets ?? []
  for (const { addresses = [], ports = [] } of subsets) {
    const match = ports.find((port) => (port.name ?? '') === portName)
    const valid = addresses.filter((address) => isPodAddress(backend, namespace, address))
    const address = match && valid[backend.env.random.below(Math.max(1, valid.length))]
    if (address) return { ok: true, value: `${address.ip}:${match.port}` }
  }
  const serviceName = subsets.length === 0 ? name : request.info.name
  return reject(unavailable(`no endpoints available for service "${serviceName}"`))
}

/** Whether an endpoint names a pod of the namespace that has its IP. Upstream's `isValidAddress`. */
function isPodAddress(
  { cache }: Backend,
  namespace: string,
  { ip, targetRef }: EndpointAddress,
): boolean {
  if (targetRef?.namespace !== namespace) return false
  const { objects } = cache.resource(storagePrefix('', 'pods'))
  const pod = objects.get(namespace, targetRef.name ?? '') as Pod | undefined
  return pod?.status?.podIPs?.some((podIp) => podIp.ip === ip) ?? false
}

function* proxyToKubelet(
  backend: Backend,
  request: ResourceRequest,
  { name, port }: ProxyTarget,
): Task<ApiResponse> {
  const resolved = kubeletAddress(backend, name)
  if (!resolved.ok) return errorResponse(resolved.status)
  const defaultAddress = resolved.value
  const address =
    port === ''
      ? defaultAddress
      : `${defaultAddress.slice(0, defaultAddress.lastIndexOf(':'))}:${port}`
  const query = request.query as KubeletRequest['query']
  const kubeletRequest: KubeletRequest = {
    method: request.request.method,
    path: pathOf(request),
    query,
    certificate: backend.kubeletCertificate,
  }
  const result = (yield backend.env.network.call(
    address,
    kubeletRequest,
    timeout,
    'kubelet.proxy',
  )) as CallResult
  if (!result.ok)
    return errorResponse(unreachable(formatGetError(address, kubeletRequest.path, result.error)))
  const { status, body, contentType } = result.value as KubeletResponse
  if (status === handshakeFailure.status) return errorResponse(unreachable(body))
  return { status, body, headers: { 'Content-Type': contentType ?? 'text/plain; charset=utf-8' } }
}
