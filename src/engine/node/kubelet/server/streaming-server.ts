import type { Status } from '../../../api/generated/meta-v1'
import { internalErrorStatus } from '../../../api/machinery/status'
import type { ConnectionFrame, ConnectionInput } from '../../../client/connection'
import type { KubeletRequest } from '../../../client/kubelet-api'
import type { FlowControl } from '../../../client/receive-buffer'
import type { StreamEnd } from '../../../sim/network'
import type { ProcessEnv } from '../../../sim/process'
import type { CriResult, ExecSession } from '../../runtime/cri'
import { OutputBatcher } from './output-batcher'
import { PortForwarder } from './port-forward'
import type { KubeletServerHost } from './server-host'

/**
 * Serves the kubelet's streaming endpoints: `/exec/…`, `/attach/…` and `/portForward/…`. Upstream,
 * the kubelet proxies these to the runtime's CRI streaming server.
 */
export function serveStreamingRequest(
  env: ProcessEnv,
  kubelet: KubeletServerHost,
  request: KubeletRequest,
  client: StreamEnd,
): void {
  const send = (frame: ConnectionFrame) => client.send(frame)
  const reject = (status: number, body: string) => {
    send({ type: 'done', response: { status, body } })
    client.close()
  }
  const [, handler, namespace = '', name = '', container = ''] = request.path.split('/')
  const { cri } = kubelet
  const uid = kubelet.pod(namespace, name)?.uid
  if (uid === undefined) {
    reject(404, 'pod does not exist')
    return
  }
  if (!cri) {
    reject(500, runtimeDownMessage)
    return
  }
  const { sandboxes, containers } = cri.pod(uid)
  if (handler === 'portForward') {
    const sandbox = sandboxes.find(({ ready }) => ready)
    if (!sandbox) reject(500, `pod not found ("${name}_${namespace}")`)
    else
      new PortForwarder(
        env,
        cri,
        { id: sandbox.id, uid, pod: `${namespace}/${name}` },
        client,
      ).start()
    return
  }
  const id = containers.find(
    (status) => status.config.name === container && status.state === 'running',
  )?.id
  if (id === undefined) {
    reject(500, `container not found ("${container}")`)
    return
  }
  const isExec = handler === 'exec'
  const session = isExec
    ? cri.openExec(id, execRequestOf(request))
    : cri.openAttach(id, request.guesses)
  send({ type: 'open' })
  const finish = (body: Status) => {
    send({ type: 'done', response: { status: 200, body } })
    client.close()
  }
  if (!session.ok) {
    finish(startFailureStatus(session, isExec))
    return
  }
  const outputs = new OutputBatcher(env, send)
  pipeStreams(session.value, request.query, { client, outputs })
  env.whenDone(session.value.exited, (code) => {
    outputs.flush()
    // For attach, the container's exit code is reported only in the pod's status.
    finish(isExec ? exitStatus(code) : success)
  })
}

const runtimeDownMessage =
  'connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'

function execRequestOf({ command = [], query, guesses }: KubeletRequest) {
  return { command, stdin: query.input !== undefined, tty: query.tty !== undefined, guesses }
}

function pipeStreams(
  session: ExecSession,
  { input, output, error }: KubeletRequest['query'],
  { client, outputs }: { readonly client: StreamEnd; readonly outputs: OutputBatcher },
): void {
  session.onOutput = (stream, bytes) => {
    const channel = stream === 'stdout' ? 1 : 2
    if (channel === 1 ? output : error) outputs.write(channel, bytes)
  }
  client.onMessage = (message) => {
    const frame = message as ConnectionInput | FlowControl
    if (frame.type === 'resize') session.resize(frame.columns, frame.rows)
    else if (frame.type === 'pause' || frame.type === 'resume')
      session.setPaused(frame.type === 'pause')
    else if (input === undefined) return
    else if (frame.type === 'bytes') session.write(frame.bytes)
    else if (frame.type === 'end') session.closeInput()
  }
  client.onClose = () => session.kill()
}

/**
 * Matches the prefix of a gRPC error. The runtime's streaming server writes its errors directly to
 * the client, so they lack this prefix.
 */
const grpcErrorPrefix = /^rpc error: code = \w+ desc = /

function startFailureStatus(
  result: CriResult<unknown> & { readonly ok: false },
  isExec: boolean,
): Status {
  const action = isExec ? 'error executing command in' : 'error attaching to'
  return internalErrorStatus(`${action} container: ${result.error.replace(grpcErrorPrefix, '')}`)
}

const success: Status = { metadata: {}, status: 'Success' }

function exitStatus(code: number): Status {
  if (code === 0) return success
  return {
    metadata: {},
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: `command terminated with non-zero exit code: exit status ${code}`,
    details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
  }
}
