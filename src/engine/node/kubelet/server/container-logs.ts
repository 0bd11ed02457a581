// The kubelet's `/containerLogs/…` endpoint: `getContainerLogs` in pkg/kubelet/server.
import type { ContainerStatus } from '../../../api/generated/core-v1'
import type { KubeletFrame, KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import type { StreamEnd } from '../../../sim/network'
import type { ProcessEnv } from '../../../sim/process'
import { goQuote } from '../../../std/go-text'
import { LogFormatter, type LogOptions, parseLogOptions } from './log-formatter'
import type { KubeletServerHost } from './server-host'

type ContainerLookup =
  { readonly ok: true; readonly id: string } | ({ readonly ok: false } & KubeletResponse)

const lookupError = (status: number, body: string): ContainerLookup => ({ ok: false, status, body })

/** Returns the lines that a container has logged so far. */
export function readLog(
  env: ProcessEnv,
  host: KubeletServerHost,
  { path, query }: KubeletRequest,
): KubeletResponse {
  const options = parseLogOptions(query, env.clock.wall())
  const found = findContainer(host, path, options)
  if (!found.ok) return { status: found.status, body: found.body }
  const lines = host.cri?.logs(found.id)
  const body = lines
    ? new LogFormatter(options).formatExisting(lines)
    : missingLogMessage(host, found.id)
  return { status: 200, body }
}

/** Returns the body that is sent, with status 200, when a container's log no longer exists. */
const missingLogMessage = ({ cri }: KubeletServerHost, id: string): string =>
  `unable to retrieve container logs for ${cri?.name ?? 'containerd'}://${id}`

/** Streams a container's log until the container exits. */
export function followLog(
  { env, host }: { readonly env: ProcessEnv; readonly host: KubeletServerHost },
  { path, query }: KubeletRequest,
  stream: StreamEnd,
): void {
  const send = (frame: KubeletFrame) => stream.send(frame)
  const end = (status: number, body: string) => {
    send({ type: 'end', status, body })
    stream.close()
  }
  const options = parseLogOptions(query, env.clock.wall())
  const found = findContainer(host, path, options)
  if (!found.ok) {
    end(found.status, found.body)
    return
  }
  const { cri } = host
  const lines = cri?.logs(found.id)
  const text = new LogFormatter(options)
  const sendText = (part: string) => {
    if (part !== '') send({ type: 'text', text: part })
  }
  sendText(lines ? text.formatExisting(lines) : missingLogMessage(host, found.id))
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
function findContainer(
  host: KubeletServerHost,
  path: string,
  { previous }: LogOptions,
): ContainerLookup {
  const [, handler, namespace = '', name = '', container = ''] = path.split('/')
  if (handler !== 'containerLogs') return lookupError(404, '404 page not found')
  const pod = host.pod(namespace, name)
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
