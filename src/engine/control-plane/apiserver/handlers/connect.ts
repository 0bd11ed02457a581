import type { Pod } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { isTrue } from '../../../api/machinery/request-info'
import {
  badRequestStatus,
  internalErrorStatus,
  unknownErrorStatus,
} from '../../../api/machinery/status'
import type { ConnectionFrame } from '../../../client/connection'
import type { KubeletRequest } from '../../../client/kubelet-api'
import { handshakeFailure } from '../../../client/kubelet-api'
import type { ApiResponse } from '../../../client/request'
import type { StreamEnd } from '../../../sim/network'
import type { Task } from '../../../sim/task'
import { encodeUrlPart } from '../../../std/url-query'
import { admitConnect } from './admit-connect'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { formatDialError } from './connection-errors'
import { kubeletAddress } from './kubelet-address'
import type { Parsed } from './parsed'
import { resolveContainerName } from './pod-log'
import { findObject } from './read'

const connectSubresources: ReadonlySet<string> = new Set(['exec', 'attach', 'portforward'])

/**
 * Whether a request is for a pod's `exec`, `attach` or `portforward` subresource, which need a
 * bidirectional stream.
 */
export function isConnectRequest({ info }: Pick<ResourceRequest, 'info'>): boolean {
  return info.resource === 'pods' && connectSubresources.has(info.subresource)
}

interface KubeletTarget {
  readonly address: string
  readonly kubeletRequest: KubeletRequest
}

const reject = (status: Status): { ok: false; status: Status } => ({ ok: false, status })

/**
 * Proxies an exec, attach or port-forward stream between the client and the kubelet, like
 * upstream's `ExecREST`, `AttachREST` and `PortForwardREST`. As upstream, exec and attach open as
 * soon as the pod is found, and a kubelet error arrives as the command's exit status. A
 * port-forward opens only when the kubelet accepts it. Returns the HTTP response to the upgrade.
 */
export function* connectToPod(
  backend: Backend,
  request: ResourceRequest,
  client: StreamEnd,
): Task<ApiResponse> {
  const end = (response: ApiResponse) => {
    client.send({ type: 'done', response })
    client.close()
  }
  const target = yield* resolveTarget(backend, request)
  const response = target.ok ? { status: 101, body: '' } : errorResponse(target.status)
  if (!client.open) return response
  if (!target.ok) {
    end(response)
    return response
  }
  const { address, kubeletRequest } = target.value
  const isPortForward = request.info.subresource === 'portforward'
  const kubelet = backend.env.network.stream(address, kubeletRequest, 'kubelet.connect')
  let isOpen = false
  if (!isPortForward) client.send({ type: 'open' })
  kubelet.onMessage = (message) => {
    const frame = message as ConnectionFrame
    if (frame.type === 'done') {
      kubelet.close()
      if (frame.response.status === handshakeFailure.status) return fail(handshakeFailure.body)
      end(
        isPortForward
          ? frame.response
          : { status: 200, body: toExitStatus(frame.response, isOpen) },
      )
    } else if (frame.type !== 'open' || isPortForward) client.send(frame)
    if (frame.type === 'open') isOpen = true
  }
  kubelet.onClose = (reason) =>
    fail(formatDialError(address, reason === 'closed' ? 'reset' : reason))
  const fail = (why: string) => {
    if (isOpen) client.close()
    else if (isPortForward) end(errorResponse(unknownErrorStatus(`error dialing backend: ${why}`)))
    else {
      const post = `Post "https://${address}${urlOf(kubeletRequest)}"`
      end({ status: 200, body: internalErrorStatus(`error sending request: ${post}: ${why}`) })
    }
  }
  client.onMessage = (message) => kubelet.send(message)
  client.onClose = () => kubelet.close()
  return response
}

/** Resolves the address of the pod's kubelet and builds the request to send to it. */
function* resolveTarget(backend: Backend, request: ResourceRequest): Task<Parsed<KubeletTarget>> {
  const { info, query } = request
  const { command, guesses } = request.request
  const options = ['stdin', 'stdout', 'stderr', 'tty'].filter((name) => isTrue(query[name]))
  const admitted = yield* admitConnect(backend, request)
  if (!admitted.ok) return admitted
  const found = yield* findObject(backend, { ...request, query: {} })
  if (!found.ok) return found
  const pod = found.value as Pod
  const { namespace = '', name } = pod.metadata
  let path = `/portForward/${namespace}/${name}`
  if (info.subresource !== 'portforward') {
    const container = resolveContainerName(pod, query.container ?? '')
    if (!container.ok) return container
    path = `/${info.subresource}/${namespace}/${name}/${container.value}`
    if (options.filter((option) => option !== 'tty').length === 0) {
      return reject(badRequestStatus('you must specify at least 1 of stdin, stdout, stderr'))
    }
  }
  const { nodeName } = pod.spec
  if (!nodeName) return reject(badRequestStatus(`pod ${name} does not have a host assigned`))
  const address = kubeletAddress(backend, nodeName)
  if (!address.ok) return address
  const kubeletRequest: KubeletRequest = {
    method: 'POST',
    path,
    query: Object.fromEntries(options.map((option) => [kubeletParameters[option], '1'])),
    command,
    guesses,
    certificate: backend.kubeletCertificate,
  }
  return { ok: true, value: { address: address.value, kubeletRequest } }
}

/** The kubelet's query parameter for each stream option of the API. */
const kubeletParameters: { readonly [option: string]: string } = {
  stdin: 'input',
  stdout: 'output',
  stderr: 'error',
  tty: 'tty',
}

function urlOf({ path, query, command = [] }: KubeletRequest): string {
  const pairs = [
    ...command.map((argument) => ['command', argument] as const),
    ...Object.entries(query).sort(([a], [b]) => (a < b ? -1 : 1)),
  ]
  const text = pairs.map(([name, value]) => `${name}=${encodeUrlPart(value)}`).join('&')
  return text === '' ? path : `${path}?${text}`
}

/**
 * Converts the kubelet's final response to the exit Status for the client, as upstream's
 * WebSocket-to-SPDY stream translator does.
 */
function toExitStatus({ body }: ApiResponse, wasOpen: boolean): Status {
  if (!wasOpen) return internalErrorStatus(`unable to upgrade connection: ${body}`)
  const status = body as Status
  const isCommandExit = status.status === 'Success' || status.reason === 'NonZeroExitCode'
  return isCommandExit ? status : internalErrorStatus(status.message ?? '')
}
