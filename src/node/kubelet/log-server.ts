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
import { LogText, type LogWish, parseLogOptions } from './log-selection'
import { serveStreamingRequest } from './streaming-server'

/** What the server asks of its kubelet. */
export interface LogSource {
  readonly cri: Cri | undefined
  /** All pods of the node as the kubelet knows them. */
  pods(): readonly Pod[]
  pod(namespace: string, name: string): KnownPod | undefined
}

interface KnownPod {
  readonly uid: string
  /** Names of the containers that its spec has. */
  readonly containers: readonly string[]
  /** As the kubelet knows it. */
  readonly status: PodStatus
}

type Found = { readonly ok: true; readonly id: string } | ({ readonly ok: false } & KubeletResponse)

const refusal = (status: number, body: string): Found => ({ ok: false, status, body })

/** The kubelet's own server on port 10250: `/containerLogs/…`, `/exec/…` and others, `/pods`, `/healthz`. */
export class LogServer {
  readonly #env: ProcessEnv
  readonly #source: LogSource

  constructor(env: ProcessEnv, source: LogSource) {
    this.#env = env
    this.#source = source
  }

  start(): void {
    const service: Service = {
      onCall: (request, reply) => reply(this.#answer(request as KubeletRequest)),
      onStream: (request, stream) => {
        const asked = request as KubeletRequest
        if (asked.method === 'GET') this.#follow(asked, stream)
        else serveStreamingRequest(this.#env, this.#source, asked, stream)
      },
    }
    this.#env.network.listen(kubeletPort, service)
    this.#env.mirror.network.listen(kubeletPort, service)
  }

  #answer({ path, query }: KubeletRequest): KubeletResponse {
    if (path === '/healthz') return { status: 200, body: 'ok' }
    if (path === '/pods' || path === '/pods/') {
      const list = { kind: 'PodList', apiVersion: 'v1', metadata: {}, items: this.#source.pods() }
      return { status: 200, body: JSON.stringify(list) }
    }
    const wish = parseLogOptions(query, this.#env.clock.wall())
    const found = this.#find(path, wish)
    if (!found.ok) return { status: found.status, body: found.body }
    const lines = this.#source.cri?.logs(found.id)
    return { status: 200, body: lines ? new LogText(wish).whole(lines) : this.#noLog(found.id) }
  }

  /** Said in place of a log that is no longer there, with status 200. */
  #noLog(id: string): string {
    return `unable to retrieve container logs for ${this.#source.cri?.name ?? 'containerd'}://${id}`
  }

  #follow({ path, query }: KubeletRequest, stream: StreamEnd): void {
    const send = (frame: KubeletFrame) => stream.send(frame)
    const end = (status: number, body: string) => {
      send({ type: 'end', status, body })
      stream.close()
    }
    const wish = parseLogOptions(query, this.#env.clock.wall())
    const found = this.#find(path, wish)
    if (!found.ok) {
      end(found.status, found.body)
      return
    }
    const { cri } = this.#source
    const lines = cri?.logs(found.id)
    const text = new LogText(wish)
    const say = (part: string) => {
      if (part !== '') send({ type: 'text', text: part })
    }
    say(lines ? text.whole(lines) : this.#noLog(found.id))
    if (!cri || text.isFull || cri.container(found.id)?.state !== 'running') {
      end(200, '')
      return
    }
    const stop = cri.followLogs(found.id, {
      lines: (added) => {
        say(added.map((line) => text.of(line)).join(''))
        if (!text.isFull) return
        stop()
        end(200, '')
      },
      end: () => end(200, ''),
    })
    stream.onClose = stop
  }

  /** The runtime's id of the container whose log is meant. */
  #find(path: string, { previous }: LogWish): Found {
    const [, handler, namespace = '', name = '', container = ''] = path.split('/')
    if (handler !== 'containerLogs') return refusal(404, '404 page not found')
    const pod = this.#source.pod(namespace, name)
    if (!pod) return refusal(404, `pod ${goQuote(name)} does not exist`)
    const { containers, status } = pod
    if (!containers.includes(container)) {
      return refusal(404, `container ${goQuote(container)} not found in pod ${goQuote(name)}`)
    }
    const all = [
      ...(status.containerStatuses ?? []),
      ...(status.initContainerStatuses ?? []),
      ...(status.ephemeralContainerStatuses ?? []),
    ]
    const own = all.find((each) => each.name === container)
    const where = `container ${goQuote(container)} in pod ${goQuote(name)}`
    if (!own) return refusal(400, `${where} is not available`)
    const id = previous ? own.lastState?.terminated?.containerID : presentId(own)
    if (id) return { ok: true, id: id.slice(id.indexOf('//') + 2) }
    return refusal(400, previous ? `previous terminated ${where} not found` : whyNone(own, where))
  }
}

/** The container that runs, or the last that did. */
function presentId({ state, lastState, containerID }: ContainerStatus): string | undefined {
  if (state?.running) return containerID
  return state?.terminated?.containerID || lastState?.terminated?.containerID
}

/** Why there is nothing to read yet. */
function whyNone({ state, lastState }: ContainerStatus, where: string): string {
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
