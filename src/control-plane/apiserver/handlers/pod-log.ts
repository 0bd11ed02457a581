import type { Pod } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { forbidden, invalid, invalidStatus, wholeObject } from '../../../api/machinery/field'
import { goQuote } from '../../../api/machinery/go-text'
import {
  badRequestStatus,
  failure,
  internalErrorStatus,
  unknownErrorStatus,
} from '../../../api/machinery/status'
import { parseTime, timeError } from '../../../api/machinery/time'
import type { KubeletFrame, KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import type { ApiResponse } from '../../../client/request'
import type { CallFailure, CallResult, StreamEnd } from '../../../sim/network'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { kubeletAddress } from './kubelet-address'
import { findObject } from './read'
import { getFailure } from './unreachable'

/** The dial timeout of the API server's kubelet client. */
const kubeletTimeout: Micros = seconds(30)

const wholeNumbers = ['tailLines', 'limitBytes', 'sinceSeconds'] as const
const switches = ['previous', 'timestamps', 'follow', 'insecureSkipTLSVerifyBackend'] as const

type Query = { readonly [name: string]: string }
type Read<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; status: Status }

const no = (status: Status): { ok: false; status: Status } => ({ ok: false, status })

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
  const located = yield* locate(backend, request)
  if (!located.ok) return errorResponse(located.status)
  const { address, request: asked } = located.value
  if (address === undefined) return { status: 204, body: '' }
  if (asked.query.follow === 'true') {
    return errorResponse(badRequestStatus('a log is followed on a stream'))
  }
  const call = backend.env.network.call(address, asked, kubeletTimeout, 'kubelet.logs')
  const answer = (yield call) as CallResult
  if (!answer.ok) return errorResponse(unreachable(address, asked, answer.error))
  return handedOn(answer.value as KubeletResponse, request)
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
  const located = yield* locate(backend, request)
  if (!located.ok) {
    end(errorResponse(located.status))
    return
  }
  const { address, request: asked } = located.value
  if (address === undefined) {
    end({ status: 204, body: '' })
    return
  }
  const source = backend.env.network.stream(address, asked, 'kubelet.logs')
  let begun = false
  source.onMessage = (message) => {
    const frame = message as KubeletFrame
    if (!begun && (frame.type === 'text' || frame.status === 200)) stream.send({ type: 'open' })
    begun = true
    if (frame.type === 'text') stream.send(frame)
    else {
      source.close()
      end(handedOn(frame, request))
    }
  }
  source.onClose = (reason) => {
    // The 200 status has already been sent, so an interrupted log ends without an error.
    if (begun) end({ status: 200, body: '' })
    else end(errorResponse(unreachable(address, asked, reason === 'closed' ? 'reset' : reason)))
  }
  stream.onClose = () => source.close()
}

function* locate(backend: Backend, request: ResourceRequest): Task<Read<LogLocation>> {
  const options = logOptions(request)
  if (!options.ok) return options
  const found = yield* findObject(backend, { ...request, query: {} })
  if (!found.ok) return found
  const pod = found.value as Pod
  const { namespace = '', name } = pod.metadata
  const container = containerOf(pod, request.query.container ?? '')
  if (!container.ok) return container
  const path = `/containerLogs/${namespace}/${name}/${container.value}`
  const asked: KubeletRequest = { method: 'GET', path, query: options.value }
  const { nodeName } = pod.spec
  if (!nodeName) return { ok: true, value: { address: undefined, request: asked } }
  const address = kubeletAddress(backend, nodeName)
  return address.ok ? { ok: true, value: { address: address.value, request: asked } } : address
}

/**
 * Parses and validates the PodLogOptions in a request's query, and returns them as the query for
 * the kubelet.
 */
function logOptions({ query, info }: ResourceRequest): Read<Query> {
  const given: { [name: string]: string } = {}
  for (const name of [...switches].sort()) {
    if (name !== 'insecureSkipTLSVerifyBackend' && isOn(query[name])) given[name] = 'true'
  }
  for (const name of wholeNumbers) {
    const text = query[name]
    if (text === undefined) continue
    if (!/^[+-]?\d+$/.test(text)) {
      return no(badRequestStatus(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`))
    }
    given[name] = String(Number(text))
  }
  const { sinceTime } = query
  if (sinceTime) {
    if (parseTime(sinceTime) === undefined) {
      return no(badRequestStatus(timeError(sinceTime, '2006-01-02T15:04:05Z07:00')))
    }
    given.sinceTime = sinceTime
  }
  const problems = optionProblems(given)
  if (problems.length === 0) return { ok: true, value: given }
  return no(invalidStatus({ group: '', kind: 'PodLogOptions' }, info.name, problems))
}

function optionProblems({ tailLines, limitBytes, sinceSeconds, sinceTime }: Query) {
  const problems = []
  if (tailLines !== undefined && Number(tailLines) < 0) {
    const detail = 'must be greater than or equal to 0'
    problems.push(invalid('tailLines', Number(tailLines), detail))
  }
  if (limitBytes !== undefined && Number(limitBytes) < 1) {
    problems.push(invalid('limitBytes', Number(limitBytes), 'must be greater than 0'))
  }
  if (sinceSeconds !== undefined && sinceTime !== undefined) {
    const detail = 'at most one of `sinceTime` or `sinceSeconds` may be specified'
    problems.push(forbidden(wholeObject, detail))
  } else if (sinceSeconds !== undefined && Number(sinceSeconds) < 1) {
    problems.push(invalid('sinceSeconds', Number(sinceSeconds), 'must be greater than 0'))
  }
  return problems
}

/**
 * Parses a boolean query parameter as Kubernetes does: true if it is present and not `false` or
 * `0`.
 */
const isOn = (text: string | undefined): boolean =>
  text !== undefined && text !== '0' && text.toLowerCase() !== 'false'

/**
 * Validates the requested container name. An empty name selects the pod's only container, and is an
 * error if the pod has several.
 */
export function containerOf(pod: Pod, wanted: string): Read<string> {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec
  const { name: podName } = pod.metadata
  if (wanted !== '') {
    const all = [...containers, ...initContainers, ...ephemeralContainers]
    if (all.some(({ name }) => name === wanted)) return { ok: true, value: wanted }
    return no(badRequestStatus(`container ${wanted} is not valid for pod ${podName}`))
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
  return no(badRequestStatus(text))
}

/** Converts the kubelet's log response to the API server's response. */
function handedOn({ status, body }: KubeletResponse, { info }: ResourceRequest): ApiResponse {
  if (status === 200) return { status, body, headers: { 'Content-Type': 'text/plain' } }
  if (status === 400) return errorResponse(badRequestStatus(body))
  if (status === 500) return errorResponse(internalErrorStatus(body))
  const what = `( pods/log ${info.name})`
  const message = `the server could not find the requested resource ${what}`
  const details = { name: info.name, kind: 'pods/log' }
  return errorResponse(failure(status, 'NotFound', message, details))
}

/**
 * Returns the Status for a failed connection to the kubelet, with the error message of Go's HTTP
 * client.
 */
function unreachable(address: string, { path, query }: KubeletRequest, why: CallFailure): Status {
  const pairs = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
  const text = pairs.length > 0 ? `?${pairs.sort().join('&')}` : ''
  return unknownErrorStatus(getFailure(address, path + text, why))
}

/** Whether a request is for `pods/log` with `follow=true`. */
export function followsLog({ info, query }: ResourceRequest): boolean {
  return info.resource === 'pods' && info.subresource === 'log' && isOn(query.follow)
}
