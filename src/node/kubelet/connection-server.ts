import type { Status } from '../../api/generated/meta-v1'
import { internalErrorStatus } from '../../api/machinery/status'
import type { ConnectionFrame, ConnectionInput } from '../../client/connection'
import type { KubeletRequest } from '../../client/kubelet-api'
import type { FlowControl } from '../../client/receive-buffer'
import type { StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import type { CriResult, ExecSession } from '../runtime/cri'
import type { LogSource } from './log-server'
import { OutputBatches } from './output-batches'
import { PortForward } from './port-forward'

/**
 * Serves the kubelet's streaming endpoints: `/exec/…`, `/attach/…` and `/portForward/…`. Upstream,
 * the kubelet proxies these to the runtime's CRI streaming server.
 */
export function serveConnection(
  env: ProcessEnv,
  source: LogSource,
  request: KubeletRequest,
  client: StreamEnd,
): void {
  const send = (frame: ConnectionFrame) => client.send(frame)
  const refuse = (status: number, body: string) => {
    send({ type: 'done', response: { status, body } })
    client.close()
  }
  const [, handler, namespace = '', name = '', container = ''] = request.path.split('/')
  const { cri } = source
  const uid = source.pod(namespace, name)?.uid
  if (uid === undefined) {
    refuse(404, 'pod does not exist')
    return
  }
  if (!cri) {
    refuse(500, noRuntime)
    return
  }
  const { sandboxes, containers } = cri.pod(uid)
  if (handler === 'portForward') {
    const sandbox = sandboxes.find(({ ready }) => ready)
    if (!sandbox) refuse(500, `pod not found ("${name}_${namespace}")`)
    else new PortForward(env, cri, sandbox.id, client).begin()
    return
  }
  const id = containers.find((one) => one.config.name === container && one.state === 'running')?.id
  if (id === undefined) {
    refuse(500, `container not found ("${container}")`)
    return
  }
  const isExec = handler === 'exec'
  const session = isExec ? cri.openExec(id, execOf(request)) : cri.openAttach(id)
  send({ type: 'open' })
  const finish = (body: Status) => {
    send({ type: 'done', response: { status: 200, body } })
    client.close()
  }
  if (!session.ok) {
    finish(notStarted(session, isExec))
    return
  }
  const outputs = new OutputBatches(env, send)
  converse(session.value, request.query, { client, outputs })
  env.whenDone(session.value.exited, (code) => {
    outputs.flush()
    // // x
    finish(isExec ? endOf(code) : success)
  })
}

const noRuntime =
  'connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'

function execOf({ command = [], query }: KubeletRequest) {
  return { command, stdin: query.input !== undefined, tty: query.tty !== undefined }
}

function converse(
  session: ExecSession,
  { input, output, error }: KubeletRequest['query'],
  { client, outputs }: { readonly client: StreamEnd; readonly outputs: OutputBatches },
): void {
  session.onOutput = (stream, bytes) => {
    const channel = stream === 'stdout' ? 1 : 2
    if (channel === 1 ? output : error) outputs.write(channel, bytes)
  }
  client.onMessage = (message) => {
    const said = message as ConnectionInput | FlowControl
    if (said.type === 'resize') session.resize(said.columns, said.rows)
    else if (said.type === 'pause' || said.type === 'resume')
      session.setPaused(said.type === 'pause')
    else if (input === undefined) return
    else if (said.type === 'bytes') session.write(said.bytes)
    else if (said.type === 'end') session.closeInput()
  }
  client.onClose = () => session.kill()
}

/**
 * Matches the prefix of a gRPC error. The runtime's streaming server writes its errors directly to
 * the client, so they lack this prefix.
 */
const byCall = /^rpc error: code = \w+ desc = /

function notStarted(result: CriResult<unknown> & { readonly ok: false }, isExec: boolean): Status {
  const what = isExec ? 'error executing command in' : 'error attaching to'
  return internalErrorStatus(`${what} container: ${result.error.replace(byCall, '')}`)
}

const success: Status = { metadata: {}, status: 'Success' }

function endOf(code: number): Status {
  if (code === 0) return success
  return {
    metadata: {},
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: `command terminated with non-zero exit code: exit status ${code}`,
    details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
  }
}
