import type { ContainerStatus, Pod, PodStatus } from '../../api/generated/core-v1'
import { goQuote } from '../../api/machinery/go-text'
import {
  type KubeletFrame,
  type KubeletRequest,
  type KubeletResponse,
  kubeletPort,
} from '../../client/kubelet-api'
import type { Service, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import type { Cri } from '../runtime/cri'
import { LogFormatter, type LogOptions, parseLogOptions } from './log-formatter'
import { serveStreamingRequest } from './streaming-server'

/** The kubelet state that its HTTP server reads. Upstream's `HostInterface`. */
export interface KubeletServerHost {
  readonly cri: Cri | undefined
  /** Returns all pods on the node, with the kubelet's latest status for each. */
  pods(): readonly Pod[]
  pod(namespace: string, name: string): HostedPod | undefined
}

interface HostedPod {
  readonly uid: string
  /** The names of all containers in the pod's spec, including init and ephemeral containers. */
  readonly containers: readonly string[]
  /** The kubelet's latest status of the pod, which may be newer than the API server's. */
  readonly status: PodStatus
}

type ContainerLookup =
  | { readonly ok: true; readonly id: string }
  | ({ readonly ok: false } & KubeletResponse)

const lookupError = (status: number, body: string): ContainerLookup => ({ ok: false, status, body })

/**
 * The kubelet's HTTP server on port 10250 (`pkg/kubelet/server`): `/containerLogs/…`, `/pods`,
 * `/healthz`, and the streaming endpoints such as `/exec/…`.
 */
export class KubeletServer {
  readonly #env: ProcessEnv
  readonly #kubelet: KubeletServerHost

  constructor(env: ProcessEnv, kubelet: KubeletServerHost) {
    this.#env = env
    this.#kubelet = kubelet
  }

  start(): void {
    const service: Service = {
      onCall: (request, reply) => reply(this.#handle(request as KubeletRequest)),
      onStream: (request, stream) => {
        const kubeletRequest = request as KubeletRequest
        if (kubeletRequest.method === 'GET') this.#followLog(kubeletRequest, stream)
        else serveStreamingRequest(this.#env, this.#kubelet, kubeletRequest, stream)
      },
    }
    this.#env.network.listen(kubeletPort, service)
    this.#env.mirror.network.listen(kubeletPort, service)
  }

  #handle({ path, query }: KubeletRequest): KubeletResponse {
    if (path === '/healthz') return { status: 200, body: 'ok' }
    if (path === '/pods' || path === '/pods/') {
      const list = { kind: 'PodList', apiVersion: 'v1', metadata: {}, items: this.#kubelet.pods() }
      return { status: 200, body: JSON.stringify(list) }
    }
    const options = parseLogOptions(query, this.#env.clock.wall())
    const found = this.#findContainer(path, options)
    if (!found.ok) return { status: found.status, body: found.body }
    const lines = this.#kubelet.cri?.logs(found.id)
    return {
      status: 200,
      body: lines
        ? new LogFormatter(options).formatExisting(lines)
        : this.#missingLogMessage(found.id),
    }
  }

  /** Returns the body that is sent, with status 200, when a container's log no longer exists. */
  #missingLogMessage(id: string): string {
    return `unable to retrieve container logs for ${this.#kubelet.cri?.name ?? 'containerd'}://${id}`
  }

  #followLog({ path, query }: KubeletRequest, stream: StreamEnd): void {
    const send = (frame: KubeletFrame) => stream.send(frame)
    const end = (status: number, body: string) => {
      send({ type: 'end', status, body })
      stream.close()
    }
    const options = parseLogOptions(query, this.#env.clock.wall())
    const found = this.#findContainer(path, options)
    if (!found.ok) {
      end(found.status, found.body)
      return
    }
    const { cri } = this.#kubelet
    const lines = cri?.logs(found.id)
    const text = new LogFormatter(options)
    const sendText = (part: string) => {
      if (part !== '') send({ type: 'text', text: part })
    }
    sendText(lines ? text.formatExisting(lines) : this.#missingLogMessage(found.id))
    if (!cri || text.isFull || cri.container(found.id)?.state !== 'running') {
      end(200, '')
      return
    }
    const stop = cri.followLogs(found.id, {
      lines: (added) => {
        sendText(added.map((line) => text.formatLine(line)).join(''))
        if (!text.isFull) return
        stop()
        end(200, '')
      },
      end: () => end(200, ''),
    })
    stream.onClose = stop
  }

  /**
   * Resolves a `/containerLogs/…` path to the runtime's container ID, or to an error response. The
   * kubelet's `validateContainerLogStatus`.
   */
  #findContainer(path: string, { previous }: LogOptions): ContainerLookup {
    const [, handler, namespace = '', name = '', container = ''] = path.split('/')
    if (handler !== 'containerLogs') return lookupError(404, '404 page not found')
    const pod = this.#kubelet.pod(namespace, name)
    if (!pod) return lookupError(404, `pod ${goQuote(name)} does not exist`)
    const { containers, status } = pod
    if (!containers.includes(container)) {
      return lookupError(404, `container ${goQuote(container)} not found in pod ${goQuote(name)}`)
    }
    const all = [
      ...(status.containerStatuses ?? []),
      ...(status.initContainerStatuses ?? []),
      ...(status.ephemeralContainerStatuses ?? []),
    ]
    const containerStatus = all.find((status) => status.name === container)
    const where = `container ${goQuote(container)} in pod ${goQuote(name)}`
    if (!containerStatus) return lookupError(400, `${where} is not available`)
    const id = previous
      ? containerStatus.lastState?.terminated?.containerID
      : currentContainerId(containerStatus)
    if (id) return { ok: true, id: id.slice(id.indexOf('//') + 2) }
    return lookupError(
      400,
      previous ? `previous terminated ${where} not found` : noLogMessage(containerStatus, where),
    )
  }
}

/**
 * Returns the ID of the running container, or else of the last one that ran. Undefined if none has
 * run.
 */
function currentContainerId({
  state,
  lastState,
  containerID,
}: ContainerStatus): string | undefined {
  if (state?.running) return containerID
  return state?.terminated?.containerID || lastState?.terminated?.containerID
}

/** Returns the error message for a container that has no log to read. */
function noLogMessage({ state, lastState }: ContainerStatus, where: string): string {
  if (state?.terminated || lastState?.terminated) return `${where} is terminated`
  const { waiting } = state ?? {}
  if (!waiting) return `${where} is waiting to start - no logs yet`
  if (waiting.reason === 'ErrImagePull')
    return `${where} is waiting to start: image can't be pulled`
  if (waiting.reason === 'ImagePullBackOff') {
    return `${where} is waiting to start: trying and failing to pull image`
  }
  return `${where} is waiting to start: ${waiting.reason}`
}
