import type { Pod } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { forbidden, invalid, invalidStatus, wholeObject } from '../../../api/machinery/field'
import { isTrue } from '../../../api/machinery/request-info'
import {
  badRequestStatus,
  failure,
  internalErrorStatus,
  unknownErrorStatus,
} from '../../../api/machinery/status'
import { parseTime, timeError } from '../../../api/machinery/time'
import type { KubeletFrame, KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import { handshakeFailure } from '../../../client/kubelet-api'
import type { ApiResponse } from '../../../client/request'
import type { CallResult, StreamEnd } from '../../../sim/network'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import { encodeUrlPart } from '../../../std/url-query'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { type DialFailure, formatGetError } from './connection-errors'
import { kubeletAddress } from './kubelet-address'
import { findObject } from './read'

/** The dial timeout of the API server's kubelet client. */
const kubeletTimeout: Micros = seconds(30)

const integerOptions = ['tailLines', 'limitBytes', 'sinceSeconds'] as const
const booleanOptions = ['previous', 'timestamps', 'follow', 'insecureSkipTLSVerifyBackend'] as const

type Query = { readonly [name: string]: string }
type Result<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; status: Status }

const reject = (status: Status): { ok: false; status: Status } => ({ ok: false, status })

/**
 * The kubelet address and request for a container's log, like the result of upstream's
 * `LogLocation`. `address` is undefined if the pod is not scheduled yet.
 */
interface LogLocation {
  readonly address: string | undefined
  readonly request: KubeletRequest
}

/** Serves GET on `pods/log`: requests the log from the kubelet and forwards its response. */
export function* readPodLog(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const location = yield* resolveLogLocation(backend, request)
  if (!location.ok) return errorResponse(location.status)
  const { address, request: kubeletRequest } = location.value
  if (address === undefined) return { status: 204, body: '' }
  if (kubeletRequest.query.follow === 'true') {
    return errorResponse(badRequestStatus('a log is followed on a stream'))
  }
  const call = backend.env.network.call(address, kubeletRequest, kubeletTimeout, 'kubelet.logs')
  const result = (yield call) as CallResult
  if (!result.ok)
    return errorResponse(kubeletUnreachableStatus(address, kubeletRequest, result.error))
  return toApiResponse(result.value as KubeletResponse, request, location.value)
}

/**
 * Serves `pods/log` with `follow=true`: streams the log from the kubelet until the container exits.
 */
export function* followPodLog(
  backend: Backend,
  request: ResourceRequest,
  stream: StreamEnd,
): Task<void> {
  const end = (response: ApiResponse) => {
    stream.send({ type: 'end', response })
    stream.close()
  }
  const location = yield* resolveLogLocation(backend, request)
  if (!stream.open) return
  if (!location.ok) {
    end(errorResponse(location.status))
    return
  }
  const { address, request: kubeletRequest } = location.value
  if (address === undefined) {
    end({ status: 204, body: '' })
    return
  }
  const source = backend.env.network.stream(address, kubeletRequest, 'kubelet.logs')
  let hasStarted = false
  source.onMessage = (message) => {
    const frame = message as KubeletFrame
    if (!hasStarted && (frame.type === 'text' || frame.status === 200))
      stream.send({ type: 'open' })
    hasStarted = true
    if (frame.type === 'text') stream.send(frame)
    else {
      source.close()
      end(toApiResponse(frame, request, location.value))
    }
  }
  source.onClose = (reason) => {
    // The 200 status has already been sent, so an interrupted log ends without an error.
    if (hasStarted) end({ status: 200, body: '' })
    else
      end(
        errorResponse(
          kubeletUnreachableStatus(address, kubeletRequest, reason === 'closed' ? 'reset' : reason),
        ),
      )
  }
  stream.onClose = () => source.close()
}

function* resolveLogLocation(
  backend: Backend,
  request: ResourceRequest,
): Task<Result<LogLocation>> {
  const options = parseLogOptions(request)
  if (!options.ok) return options
  const found = yield* findObject(backend, { ...request, query: {} })
  if (!found.ok) return found
  const pod = found.value as Pod
  const { namespace = '', name } = pod.metadata
  const container = resolveContainerName(pod, request.query.container ?? '')
  if (!container.ok) return container
  const path = `/containerLogs/${namespace}/${name}/${container.value}`
  const kubeletRequest: KubeletRequest = {
    method: 'GET',
    path,
    query: options.value,
    certificate: backend.kubeletCertificate,
  }
  const { nodeName } = pod.spec
  if (!nodeName) return { ok: true, value: { address: undefined, request: kubeletRequest } }
  const address = kubeletAddress(backend, nodeName)
  return address.ok
    ? { ok: true, value: { address: address.value, request: kubeletRequest } }
    : address
}

/**
 * Parses and validates the PodLogOptions in a request's query, and returns them as the query for
 * the kubelet.
 */
function parseLogOptions({ query, info }: ResourceRequest): Result<Query> {
  const options: { [name: string]: string } = {}
  for (const name of [...booleanOptions].sort()) {
    if (name !== 'insecureSkipTLSVerifyBackend' && isTrue(query[name])) options[name] = 'true'
  }
  for (const name of integerOptions) {
    const text = query[name]
    if (text === undefined) continue
    if (!/^[+-]?\d+$/.test(text)) {
      return reject(badRequestStatus(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`))
    }
    options[name] = String(Number(text))
  }
  const { sinceTime } = query
  if (sinceTime) {
    if (parseTime(sinceTime) === undefined) {
      return reject(badRequestStatus(timeError(sinceTime, '2006-01-02T15:04:05Z07:00')))
    }
    options.sinceTime = sinceTime
  }
  const errors = validateLogOptions(options)
  if (errors.length === 0) return { ok: true, value: options }
  return reject(invalidStatus({ group: '', kind: 'PodLogOptions' }, info.name, errors))
}

function validateLogOptions({ tailLines, limitBytes, sinceSeconds, sinceTime }: Query) {
  const errors = []
  if (tailLines !== undefined && Number(tailLines) < 0) {
    const detail = 'must be greater than or equal to 0'
    errors.push(invalid('tailLines', Number(tailLines), detail))
  }
  if (limitBytes !== undefined && Number(limitBytes) < 1) {
    errors.push(invalid('limitBytes', Number(limitBytes), 'must be greater than 0'))
  }
  if (sinceSeconds !== undefined && sinceTime !== undefined) {
    const detail = 'at most one of `sinceTime` or `sinceSeconds` may be specified'
    errors.push(forbidden(wholeObject, detail))
  } else if (sinceSeconds !== undefined && Number(sinceSeconds) < 1) {
    errors.push(invalid('sinceSeconds', Number(sinceSeconds), 'must be greater than 0'))
  }
  return errors
}

/**
 * Validates the requested container name. An empty name selects the pod's only container, and is an
 * error if the pod has several.
 */
export function resolveContainerName(pod: Pod, requested: string): Result<string> {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec
  const { name: podName } = pod.metadata
  if (requested !== '') {
    const all = [...containers, ...initContainers, ...ephemeralContainers]
    if (all.some(({ name }) => name === requested)) return { ok: true, value: requested }
    return reject(badRequestStatus(`container ${requested} is not valid for pod ${podName}`))
  }
  const [only] = containers
  if (only && containers.length === 1) return { ok: true, value: only.name }
  const names = (list: readonly { readonly name: string }[]) =>
    `[${list.map(({ name }) => name).join(' ')}]`
  let text = `a container name must be specified for pod ${podName}`
  if (containers.length > 1) text += `, choose one of: ${names(containers)}`
  if (initContainers.length > 0) text += ` or one of the init containers: ${names(initContainers)}`
  if (ephemeralContainers.length > 0) {
    text += ` or one of the ephemeral containers: ${names(ephemeralContainers)}`
  }
  return reject(badRequestStatus(text))
}

/** The reason and message for a status, as in apimachinery's `NewGenericServerResponse`. */
const kubeletErrors: { readonly [status: number]: readonly [reason: string, message?: string] } = {
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  403: ['Forbidden'],
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
}

/** Converts the kubelet's log response to the API server's response. */
function toApiResponse(
  { status, body }: KubeletResponse,
  { info }: ResourceRequest,
  { address = '', request }: LogLocation,
): ApiResponse {
  if (status === handshakeFailure.status)
    return errorResponse(kubeletUnreachableStatus(address, request, 'handshake'))
  if (status === 200) return { status, body, headers: { 'Content-Type': 'text/plain' } }
  if (status === 400) return errorResponse(badRequestStatus(body))
  if (status === 500) return errorResponse(internalErrorStatus(body))
  const target = `( pods/log ${info.name})`
  const [reason, text = body.trim()] = kubeletErrors[status] ?? ['Unknown']
  const details = { name: info.name, kind: 'pods/log' }
  return errorResponse(failure(status, reason, `${text} ${target}`, details))
}

/**
 * Returns the Status for a failed connection to the kubelet, with the error message of Go's HTTP
 * client.
 */
function kubeletUnreachableStatus(
  address: string,
  { path, query }: KubeletRequest,
  why: DialFailure,
): Status {
  const pairs = Object.entries(query).map(([name, value]) => `${name}=${encodeUrlPart(value)}`)
  const text = pairs.length > 0 ? `?${pairs.sort().join('&')}` : ''
  return unknownErrorStatus(formatGetError(address, path + text, why))
}

/** Whether a request is for `pods/log` with `follow=true`. */
export function isFollowLogRequest({ info, query }: ResourceRequest): boolean {
  return info.resource === 'pods' && info.subresource === 'log' && isTrue(query.follow)
}
