import { celModule } from '../../api/cel/cel-module'
import type { Status } from '../../api/generated/meta-v1'
import { discoveryResponse } from '../../api/machinery/discovery'
import { mediaTypes, noRouteStatus } from '../../api/machinery/negotiation'
import { buildInfo } from '../../api/machinery/releases'
import { type RequestInfo, requestInfo } from '../../api/machinery/request-info'
import {
  badRequestStatus,
  failure,
  internalErrorStatus,
  methodNotAllowedStatus,
} from '../../api/machinery/status'
import { accessDeniedStatus } from '../../api/rbac/access'
import { RequestTrace } from '../../api/request-trace'
import { descriptionsModule } from '../../api/schema/descriptions'
import { openApiBody } from '../../api/schema/openapi'
import type { RequestCause } from '../../client/causes'
import { needsRun, needsRunStatus } from '../../client/needs-run'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { mayWriteExpression, streamKind, type WireRequest } from '../../client/wire'
import type { Peer, Service, StreamEnd } from '../../sim/network'
import { recordComponentGap } from '../../sim/notices'
import { type Task, wait } from '../../sim/task'
import { refusedGap } from '../../std/gap'
import type { RemoteHandler } from './aggregation/aggregator'
import type { AuditedRequest } from './audit/auditor'
import { identifyUser } from './authentication/filter'
import { serveIssuerDiscovery } from './authentication/issuer-discovery'
import { errorResponse, type ResourceRequest, stalenessStatus } from './handlers/backend'
import { connectToPod, isConnectRequest } from './handlers/connect'
import { followPodLog, isFollowLogRequest } from './handlers/pod-log'
import { serveResource } from './handlers/resource'
import { deprecationWarnings, withWarnings } from './handlers/warnings'
import { serveWatch, watchNeedsStreamStatus } from './handlers/watch'
import type { HealthHandler } from './health'
import { serveMetrics } from './metrics/metrics-page'
import { countRequest, type RequestSeries } from './metrics/request-metrics'
import { ObservedStream } from './observed-stream'
import { LeavesReadOnlyLoop } from './outbound/leaves-read-only-loop'
import { recordRefusal } from './refusals'
import { isExternalClient, isUsersClient } from './request-log'
import type { ServedResource } from './resources'
import { addressOf } from './resources'
import { notFoundResponse, rootPaths } from './root-paths'
import type { ServerBackend } from './server-backend'

const remoteWatchGap = refusedGap(
  'option',
  '--watch',
  "Kubarium doesn't simulate watches of an aggregated API server: list the objects instead",
)

const refusalsMax = 100

export interface RequestRefusal {
  /** The component's name in the cause record. */
  readonly actor: string
  readonly message: string
}

/** The details that the server reports about itself in discovery and `/version`. */
interface ServerInfo {
  /** The server's `host:port`, as reported by discovery. */
  readonly address: string
  /** The `gitVersion` that `/version` reports. Undefined means the upstream release's version. */
  readonly gitVersion?: string | undefined
}

/**
 * Receives requests from the network and routes them to their handlers, like upstream's
 * `DefaultBuildHandlerChain`.
 */
export class RequestServer implements Service {
  readonly #backend: ServerBackend
  readonly health: HealthHandler
  readonly #serverInfo: ServerInfo
  inFlight = 0
  panics = 0
  /** The latest requests of the cluster's components that an authorizer or NodeRestriction refused. */
  readonly refusals: RequestRefusal[] = []

  constructor(backend: ServerBackend, health: HealthHandler, serverInfo: ServerInfo) {
    this.#backend = backend
    this.health = health
    this.#serverInfo = serverInfo
  }

  onCall(request: unknown, reply: (response: unknown) => void, peer: Pick<Peer, 'ip'>): void {
    this.#backend.env.spawn(this.#serveCall(request as WireRequest, reply, peer.ip))
  }

  onStream(request: unknown, stream: StreamEnd): void {
    this.#backend.env.spawn(this.#serveStream(request as WireRequest, stream))
  }

  *#serveCall(wire: WireRequest, reply: (response: unknown) => void, sourceIp: string): Task<void> {
    this.inFlight++
    if (mayWriteExpression(wire)) yield* wait(this.#backend.env.load(celModule))
    const isTraced = wire.request.method !== 'GET' || isUsersClient(wire)
    const trace = isTraced || this.#backend.audit ? new RequestTrace() : undefined
    const backend = this.#backend
    const log = backend.requestLog
    const startedAt = backend.env.clock.monotonic()
    let logged =
      trace && isUsersClient(wire) ? log?.begin(wire, trace, { backend, startedAt }) : undefined
    let response: ApiResponse
    let audited: AuditedRequest | undefined
    let series: RequestSeries | undefined
    try {
      let routed = this.#route(wire, trace)
      audited = trace && this.#beginAudit(wire, trace, sourceIp)
      if (isForbidden(routed)) routed = yield* this.#routeWhenFresh(wire, trace)
      if ('response' in routed) response = routed.response
      else if (routed.remote) response = yield* routed.remote(this.#backend, routed)
      else if (!isForResource(routed)) response = yield* this.#serveNonResource(routed)
      else if (routed.info.verb === 'watch') response = errorResponse(watchNeedsStreamStatus())
      else {
        if (routed.request.method !== 'GET') this.#attributeWrites(wire, routed)
        series = this.#seriesOf(wire, routed)
        audited?.logRequest(routed)
        const result = yield* this.#serveResource(routed)
        response = withWarnings(result, deprecationWarnings(routed.resource))
      }
      audited?.respond(response)
    } catch (error) {
      response = this.#recoverPanic(wire, error)
      audited?.emit('Panic', response)
    }
    if (series && !needsRun(response)) {
      countRequest(series, response.status, backend.env.clock.monotonic() - startedAt)
    }
    if (trace && isTraced && response.status >= 400) {
      const isRecorded = recordRefusal(this.#backend, { wire, trace, response })
      if (isRecorded) logged ??= log?.begin(wire, trace, { backend, startedAt, isRefused: true })
      const { name, outcome } = trace.admission.at(-1) ?? {}
      if (name === 'NodeRestriction' && outcome === 'denied') this.#addRefusal(wire, response)
    }
    if (logged) log?.end(logged, response)
    this.inFlight--
    reply(response)
  }

  /**
   * Undefined if the request isn't audited. Writing the log changes a disk, so an external client's
   * audited read leaves the read-only loop and becomes an input. The page's own reads are never audited.
   */
  #beginAudit(
    wire: WireRequest,
    trace: RequestTrace,
    sourceIp: string,
  ): AuditedRequest | undefined {
    const { audit, isReadOnlyEnv } = this.#backend
    if (!isReadOnlyEnv) return audit?.begin(wire, trace, sourceIp)
    if (isExternalClient(wire) && audit?.ruleFor(wire, trace)) throw new LeavesReadOnlyLoop()
    return undefined
  }

  /** Undefined if the request isn't counted, like the page's own reads. */
  #seriesOf(wire: WireRequest, request: ResourceRequest): RequestSeries | undefined {
    const { metrics, isReadOnlyEnv } = this.#backend
    return isReadOnlyEnv && !isExternalClient(wire) ? undefined : metrics[0].seriesOf(request)
  }

  /** Counts and audits a stream. One in the read-only loop can't become an input, so it isn't audited. */
  #observe(stream: ObservedStream, { wire, routed, trace }: RoutedStream): void {
    const { env, audit, isReadOnlyEnv } = this.#backend
    const startedAt = env.clock.monotonic()
    const request = 'response' in routed || !isForResource(routed) ? undefined : routed
    const series = request && this.#seriesOf(wire, request)
    const audited = trace && !isReadOnlyEnv ? audit?.begin(wire, trace, stream.peer.ip) : undefined
    if (request) audited?.logRequest(request)
    if (series) series.openStreams = (series.openStreams ?? 0) + 1
    stream.onResponseStarted = (response) => audited?.emit('ResponseStarted', response)
    stream.onResponseComplete = (response) => {
      audited?.emit('ResponseComplete', response)
      if (!series?.openStreams) return
      series.openStreams--
      countRequest(series, response.status, env.clock.monotonic() - startedAt)
    }
  }

  /** Adds the caller to the running task's cause, which travels to etcd with each write. */
  #attributeWrites({ sender }: WireRequest, routed: ResourceRequest): void {
    if (!sender) return
    const { request, info, resource, trace } = routed
    const { causes } = this.#backend.env
    const { steps, decision, action } = causes.current
    const { actor, machine, pod } = sender
    const { subresource } = info
    const caller = {
      actor,
      machine,
      pod,
      method: request.method,
      kind: resource.kind,
      subresource,
      trace,
    }
    const cause: RequestCause = { steps, decision, action, caller }
    causes.current = cause
  }

  *#serveStream(wire: WireRequest, end: StreamEnd): Task<void> {
    const isWatch = streamKind(wire) === 'api.watch'
    const stream = new ObservedStream(end, isWatch ? 200 : 101)
    const isUser = wire.sender?.actor === 'user'
    const trace = isUser || this.#backend.audit ? new RequestTrace() : undefined
    const backend = this.#backend
    const log = isUser ? backend.requestLog : undefined
    const startedAt = backend.env.clock.monotonic()
    let response: ApiResponse | undefined
    try {
      let routed = this.#route(wire, trace)
      if (isForbidden(routed)) routed = yield* this.#routeWhenFresh(wire, trace)
      if (stream.open) this.#observe(stream, { wire, routed, trace })
      if ('response' in routed) response = routed.response
      else if (routed.remote) {
        // A replay doesn't repeat the read-only loop's requests.
        if (!backend.isReadOnlyEnv) recordComponentGap(backend.env, remoteWatchGap)
        response = errorResponse(failure(405, 'MethodNotAllowed', remoteWatchGap.notice))
      } else if (isForResource(routed) && isFollowLogRequest(routed)) {
        yield* followPodLog(this.#backend, routed, stream)
      } else if (isForResource(routed) && isConnectRequest(routed)) {
        const logged = trace && log?.begin(wire, trace, { backend, startedAt })
        const upgrade = yield* connectToPod(this.#backend, routed, stream)
        if (logged) log?.end(logged, upgrade)
      } else if (!isForResource(routed) || routed.info.verb !== 'watch') {
        response = errorResponse(badRequestStatus('only a watch is served on a stream'))
      } else yield* serveWatch(this.#backend, routed, stream)
    } catch (error) {
      response = this.#recoverPanic(wire, error)
    }
    if (!response) return
    if (trace && isUser) recordRefusal(this.#backend, { wire, trace, response })
    const logged = trace && log?.begin(wire, trace, { backend, startedAt, isRefused: true })
    if (logged) log?.end(logged, response)
    stream.send({ type: isWatch ? 'end' : 'done', response })
    stream.close()
  }

  /**
   * Records a handler's exception and returns a 500 response. As with upstream's panic recovery,
   * one request must not crash the server.
   */
  #recoverPanic({ request }: WireRequest, error: unknown): ApiResponse {
    if (error instanceof LeavesReadOnlyLoop) return errorResponse(needsRunStatus)
    this.panics++
    const reason = error instanceof Error ? error.message : String(error)
    this.#backend.env.note('apiserver.panic', `${request.method} ${request.path}: ${reason}`)
    const text = 'This request caused apiserver to panic. Look in the logs for details.'
    return errorResponse(internalErrorStatus(text))
  }

  /**
   * Parses, authenticates and authorizes a request, and resolves its resource. Returns an error
   * response if any step fails.
   */
  #route(wire: WireRequest, trace?: RequestTrace): RouteResult {
    const request = withDefaultBody(wire.request)
    const query = request.query ?? {}
    const info = requestInfo(request.method, request.path, query)
    const identity = identifyUser(this.#backend, wire, trace)
    if ('response' in identity) return identity
    const decision = this.#backend.authorizer.authorize(identity, info, query.fieldSelector)
    if (trace) trace.authorization = decision
    if (!decision.allowed) {
      return { response: errorResponse(accessDeniedStatus(identity, info, decision.reason)) }
    }
    const now = this.#backend.env.clock.wall()
    const remote = this.#backend.aggregator.current?.handlerFor(request.path)
    trace?.enter(remote ? 'The aggregated API server' : 'Routing')
    if (remote || !info.isResource) {
      return { request, info, query, user: identity, now, resource: undefined, remote }
    }
    const resource = this.#backend.resources.find(info.group, info.version, info.resource)
    if (!resource || hasUnexpectedNamespace(resource, info)) {
      return { response: notFoundResponse(request.path) }
    }
    const readsStored = info.verb !== 'create' || Boolean(info.name)
    const address = addressOf(resource, info.namespace ?? '', info.name ?? '')
    const unreadable = readsStored && this.#backend.store.checkDecryption(address)
    trace?.enter(unreadable ? 'etcd' : 'Decoding')
    if (unreadable) return { response: errorResponse(unreadable) }
    return { request, info, query, user: identity, now, resource, trace }
  }

  /** Routes a forbidden request again, once the watch cache has caught up with etcd. */
  *#routeWhenFresh(wire: WireRequest, trace?: RequestTrace): Task<RouteResult> {
    const { authorizer, cache } = this.#backend
    yield* authorizer.refresh()
    const initializing = { ok: false, initializing: true } as const
    if (!cache.ready) return { response: errorResponse(stalenessStatus(initializing)) }
    const routed = this.#route(wire, trace)
    if (isForbidden(routed)) this.#addRefusal(wire, routed.response)
    return routed
  }

  #addRefusal({ sender }: WireRequest, { status, body }: ApiResponse): void {
    if (status !== 403 || !sender || sender.actor === 'user') return
    this.refusals.push({ actor: sender.actor, message: (body as Status).message ?? '' })
    if (this.refusals.length > refusalsMax) this.refusals.shift()
  }

  #serveResource(routed: ResourceRequest): Task<ApiResponse> {
    const backend = this.#backend
    const { custom } = routed.resource
    if (!custom) return serveResource(backend, routed)
    return backend.customResources().serveCustomResource(backend, routed, custom)
  }

  *#openApiBody(path: string): Task<object | undefined> {
    yield* wait(this.#backend.env.load(descriptionsModule))
    const { definitions } = this.#backend.resources
    if (definitions.length === 0) return openApiBody(path)
    return this.#backend.customResources().customOpenApi(definitions).body(path)
  }

  *#serveNonResource(routed: RoutedRequest): Task<ApiResponse> {
    const { request, query } = routed
    const { path } = request
    const health = yield* this.health.serve(path, query)
    if (health) return health
    if (path === '/metrics') return serveMetrics(this.#backend)
    const { address: serverAddress, gitVersion } = this.#serverInfo
    const accept = request.accept
    const { aggregator, resources } = this.#backend
    const groups = aggregator.current?.withRemoteGroups(resources.groups) ?? resources.groups
    const discoveryRequest = { path, serverAddress, groups }
    const discovery = discoveryResponse(accept ? { ...discoveryRequest, accept } : discoveryRequest)
    if (discovery) {
      if (request.method !== 'GET') return errorResponse(methodNotAllowedStatus())
      const rejection = accept && path === '/version' && noRouteStatus(accept, [mediaTypes.json])
      if (rejection) return errorResponse(rejection)
      const body = gitVersion && path === '/version' ? buildInfo(gitVersion) : discovery.body
      return { status: 200, body, headers: { 'Content-Type': discovery.contentType } }
    }
    const document = path.startsWith('/openapi/') ? yield* this.#openApiBody(path) : undefined
    if (document) return { status: 200, body: document }
    const issuer = serveIssuerDiscovery(this.#backend.authenticator.options, path, serverAddress)
    if (issuer) return issuer
    if (path === '/' || path === '') return { status: 200, body: { paths: rootPaths(groups) } }
    return notFoundResponse(request.path)
  }
}

/** Replaces a missing POST, PUT or PATCH body with the empty string. */
function withDefaultBody(request: ApiRequest): ApiRequest {
  const { method, body } = request
  const needed = method === 'POST' || method === 'PUT' || method === 'PATCH'
  return needed && body === undefined ? { ...request, body: '' } : request
}

/** Whether a request addresses a cluster-scoped resource under a namespace's path. */
function hasUnexpectedNamespace(resource: ServedResource, info: RequestInfo): boolean {
  return !resource.namespaced && info.namespace !== '' && info.resource !== 'namespaces'
}

type RoutedRequest = Omit<ResourceRequest, 'resource'> & {
  readonly resource: ServedResource | undefined
  /** Forwards the request to an aggregated API server. Undefined if this server handles it. */
  readonly remote?: RemoteHandler | undefined
}

type RouteResult = RoutedRequest | { readonly response: ApiResponse }

interface RoutedStream {
  readonly wire: WireRequest
  readonly routed: RouteResult
  readonly trace: RequestTrace | undefined
}

function isForbidden(result: RouteResult): result is { readonly response: ApiResponse } {
  return 'response' in result && result.response.status === 403
}

function isForResource(routed: RoutedRequest): routed is ResourceRequest {
  return routed.resource !== undefined
}
