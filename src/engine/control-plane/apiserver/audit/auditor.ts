// Turns requests into audit events: apiserver's `WithAudit` and `WithFailedAuthenticationAudit`.
import type { Status } from '../../../api/generated/meta-v1'
import { strategyOfResource } from '../../../api/kinds/custom-kind'
import { type RequestInfo, requestInfo } from '../../../api/machinery/request-info'
import { formatMicroTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { RequestTrace, TracedUser } from '../../../api/request-trace'
import type { ApiRequest, ApiResponse, Identity } from '../../../client/request'
import type { WireRequest } from '../../../client/wire'
import type { ProcessEnv } from '../../../sim/process'
import { sortKeys } from '../../../std/go-text'
import { parseYaml } from '../../../std/yaml-text'
import type { ResourceRequest } from '../handlers/backend'
import { decodeRequestBody } from '../handlers/body'
import { deprecationWarnings } from '../handlers/warnings'
import { connectSubresources } from '../metrics/request-metrics'
import { uuid } from '../uuid'
import { type AuditPolicy, type AuditRule, type AuditStage, ruleMatches } from './policy'

export interface AuditSink {
  /** An event with about this many characters loses its request and response objects. */
  readonly eventLengthMax: number
  write(line: string): void
}

/** A request that the policy selects: upstream's `AuditContext`. */
export interface AuditedRequest {
  /** Adds what only a resource's handler knows, such as the decoded body. */
  logRequest(request: ResourceRequest): void
  /** Writes the event of a stage, unless the policy omits it. */
  emit(stage: AuditStage, response?: ApiResponse): void
  /** Writes the events of a response that is sent in one piece. */
  respond(response: ApiResponse): void
}

export class Auditor {
  readonly #env: ProcessEnv
  readonly #rules: readonly AuditRule[]
  readonly #sink: AuditSink
  eventCount = 0

  constructor(env: ProcessEnv, policy: AuditPolicy, sink: AuditSink) {
    this.#env = env
    this.#sink = sink
    this.#rules = (policy.rules ?? []).map((rule) => ({
      ...rule,
      omitStages: [...(policy.omitStages ?? []), ...(rule.omitStages ?? [])],
      omitManagedFields: rule.omitManagedFields ?? policy.omitManagedFields,
    }))
  }

  /** Returns the first rule that matches the caller's request. Undefined if it isn't logged. */
  ruleFor({ request }: WireRequest, { authentication }: RequestTrace): AuditRule | undefined {
    const first = this.firstRule(infoOf(request), authentication?.caller)
    return first?.level === 'None' ? undefined : first
  }

  firstRule(info: RequestInfo, user: TracedUser | undefined): AuditRule | undefined {
    return this.#rules.find((rule) => ruleMatches(rule, info, user))
  }

  /** Writes the `RequestReceived` event, after authentication. Undefined if it isn't logged. */
  begin(wire: WireRequest, trace: RequestTrace, sourceIp: string): AuditedRequest | undefined {
    const rule = this.ruleFor(wire, trace)
    if (!rule) return undefined
    const { clock } = this.#env
    const { request } = wire
    const info = infoOf(request)
    const caller = trace.authentication?.caller
    const auditID = uuid(this.#env)
    const requestReceivedTimestamp = formatMicroTime(clock.wall())
    const annotations = new Map<string, string>()
    trace.collectAnnotations(annotations)
    let sent: Partial<KubeObject> | undefined
    const emit = (stage: AuditStage, response?: ApiResponse) => {
      // A failed authentication has one event, and a failed TLS handshake has none.
      if (!caller && (stage !== 'ResponseStarted' || response?.status !== 401)) return
      if (rule.omitStages?.includes(stage)) return
      if (response) annotateAuthorization(trace)
      const logsResponse = rule.level === 'RequestResponse' && info.isResource
      this.#write(rule, {
        kind: 'Event',
        apiVersion: 'audit.k8s.io/v1',
        level: rule.level,
        auditID,
        stage,
        requestURI: uriOf(request),
        verb: info.verb,
        user: caller ? userInfo(caller) : {},
        impersonatedUser: response && trace.impersonated && userInfo(trace.impersonated),
        sourceIPs: [sourceIp],
        userAgent: request.userAgent || undefined,
        objectRef: info.isResource ? objectReference(info, sent) : undefined,
        responseStatus: response && responseStatus(response),
        requestObject: rule.level === 'Metadata' ? undefined : sent,
        responseObject:
          logsResponse && typeof response?.body === 'object' ? response.body : undefined,
        requestReceivedTimestamp,
        stageTimestamp: formatMicroTime(clock.wall()),
        annotations: annotations.size > 0 ? sortKeys(Object.fromEntries(annotations)) : undefined,
      })
    }
    emit('RequestReceived')
    return {
      emit,
      logRequest(routed) {
        sent = requestObject(routed)
        if (deprecationWarnings(routed.resource).length > 0)
          trace.annotate('k8s.io/deprecated', 'true')
      },
      respond(response) {
        if (!caller || connectSubresources.has(info.subresource)) emit('ResponseStarted', response)
        emit('ResponseComplete', response)
      },
    }
  }

  #write(
    rule: AuditRule,
    event: { readonly [field: string]: unknown; annotations?: object },
  ): void {
    this.eventCount++
    let remaining = this.#sink.eventLengthMax
    // The replacer stops descending at the limit, so a list of all pods never becomes a string.
    let line = JSON.stringify(event, (key, value) => {
      remaining -= key.length + (typeof value === 'string' ? value.length : 1)
      const isOmitted = rule.omitManagedFields && key === 'managedFields' && Array.isArray(value)
      return isOmitted || remaining < 0 ? undefined : value
    })
    if (remaining < 0) {
      const annotations = { 'audit.k8s.io/truncated': 'true', ...event.annotations }
      const short = { ...event, requestObject: undefined, responseObject: undefined, annotations }
      line = JSON.stringify(short)
    }
    this.#sink.write(line)
  }
}

/** kubectl opens exec, attach and port-forward as a WebSocket, so their verb is `get`. */
function infoOf({ method, path, query, userAgent }: ApiRequest): RequestInfo {
  const info = requestInfo(method, path, query)
  const isUpgrade = ['exec', 'attach', 'portforward'].includes(info.subresource)
  return isUpgrade && userAgent?.startsWith('kubectl') ? { ...info, verb: 'get' } : info
}

function annotateAuthorization(trace: RequestTrace): void {
  if (!trace.authorization) return
  trace.annotate('authorization.k8s.io/decision', trace.authorization.allowed ? 'allow' : 'forbid')
  trace.annotate('authorization.k8s.io/reason', trace.authorization.reason)
}

function uriOf({ path, query = {}, command = [] }: ApiRequest): string {
  const others = Object.entries(sortKeys(query)).filter(([name]) => name !== 'command')
  const pairs = [...command.map((word) => ['command', word]), ...others]
  // `encodeURIComponent` throws on an unpaired surrogate.
  const encode = (text: string) => encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'))
  const search = pairs.map((pair) => pair.map(encode).join('=')).join('&')
  return search ? `${path}?${search.replaceAll('%20', '+')}` : path
}

const userInfo = ({ user, uid, groups, extra }: Identity) => ({
  username: user,
  uid,
  groups,
  extra,
})

/** Returns a request's patch or options, or its object with defaults, before admission. */
function requestObject(routed: ResourceRequest): object | undefined {
  const { request, resource, info } = routed
  if (!request.body || info.subresource === 'proxy') return undefined
  if (!info.subresource && (info.verb === 'create' || info.verb === 'update')) {
    const decoded = decodeRequestBody(routed, resource)
    if (!decoded.ok) return undefined
    const object = strategyOfResource(resource).defaults(decoded.value.object)
    return { kind: resource.kind, apiVersion: resource.apiVersion, ...object }
  }
  if (typeof request.body !== 'string') return request.body
  const parsed = parseYaml(request.body)
  return (parsed.ok && parsed.value) || undefined
}

function objectReference(info: RequestInfo, sent: Partial<KubeObject> | undefined): object {
  const metadata = info.verb === 'patch' ? undefined : sent?.metadata
  return {
    resource: info.resource,
    namespace: info.namespace || undefined,
    name: info.name || metadata?.name,
    uid: metadata?.uid,
    apiGroup: info.group || undefined,
    apiVersion: info.version,
    resourceVersion: metadata?.resourceVersion,
    subresource: info.subresource || undefined,
  }
}

function responseStatus({ status: code, body }: ApiResponse): Status {
  const { kind, status, message, reason, details } = (body ?? {}) as Status
  if (kind !== 'Status') return { metadata: {}, code }
  return { metadata: {}, status, message, reason, details, code }
}
