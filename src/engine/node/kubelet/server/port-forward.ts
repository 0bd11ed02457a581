import type { ConnectionFrame, ConnectionInput } from '../../../client/connection'
import type { StreamEnd } from '../../../sim/network'
import type { ProcessEnv } from '../../../sim/process'
import { Future } from '../../../sim/task'
import type {
  HttpResponse,
  PortService,
  RequestSideband,
  ResponseSideband,
} from '../../../userland/net/network'
import type { Cri } from '../../runtime/cri'
import { HttpConnection } from './http-connection'
import { TextConnection } from './text-connection'

interface ForwardedSandbox {
  readonly id: string
  readonly uid: string
  /** The pod, as `namespace/name`. */
  readonly pod: string
}

/**
 * Forwards a client's connections to the ports of a sandbox, each on its own channel. The CRI's
 * `PortForward`.
 */
export class PortForwarder {
  readonly #env: ProcessEnv
  readonly #cri: Cri
  readonly #sandbox: ForwardedSandbox
  readonly #client: StreamEnd
  readonly #connections = new Map<number, HttpConnection | TextConnection>()

  constructor(env: ProcessEnv, cri: Cri, sandbox: ForwardedSandbox, client: StreamEnd) {
    this.#env = env
    this.#cri = cri
    this.#sandbox = sandbox
    this.#client = client
  }

  start(): void {
    this.#client.onMessage = (message) => this.#receive(message as ConnectionInput)
    this.#send({ type: 'open' })
  }

  #send(frame: ConnectionFrame): void {
    this.#client.send(frame)
  }

  #receive(frame: ConnectionInput): void {
    if (frame.type === 'dial') this.#dial(frame.channel, frame.port, frame.sideband)
    else if (frame.type === 'bytes') this.#connections.get(frame.channel)?.receive(frame.bytes)
    else if (frame.type === 'end') this.#connections.get(frame.channel)?.finish()
  }

  #dial(channel: number, port: number, sideband: RequestSideband = {}): void {
    const { id, pod } = this.#sandbox
    const { trace, tls } = sideband
    const hop = { type: 'server', machine: this.#env.self.machine, pod, port } as const
    const listener = this.#cri.connectPort(id, port)
    if (!listener) {
      const gone = this.#goneMessage()
      if (!gone) trace?.add({ ...hop, fault: 'refused' })
      const error = `error forwarding port ${port} to pod ${id}, uid : ${gone ?? refusedMessage(id, port)}`
      this.#send({ type: 'end', channel, error })
      return
    }
    trace?.recordReceived(hop)
    let handshake: { readonly sideband: ResponseSideband } | undefined
    const service = withSideband(listener, sideband, ({ status, certificate, tlsAlert }) => {
      if (tls !== undefined) handshake = { sideband: { certificate, tlsAlert } }
      if (status > 0) trace?.recordResponse(status)
      else trace?.add({ ...hop, fault: 'closed' })
    })
    const Connection = service.http ? HttpConnection : TextConnection
    const connection = new Connection(this.#env, service, {
      send: (bytes) => this.#send({ type: 'bytes', channel, bytes }),
      close: () => {
        if (this.#connections.delete(channel)) this.#send({ type: 'end', channel, ...handshake })
      },
    })
    this.#connections.set(channel, connection)
  }

  /** Returns containerd's error for a stopped or removed sandbox. Undefined while it runs. */
  #goneMessage(): string | undefined {
    const { id, uid } = this.#sandbox
    const sandbox = this.#cri.pod(uid).sandboxes.find((other) => other.id === id)
    if (!sandbox) return `failed to find sandbox "${id}" in store: not found`
    return sandbox.ready ? undefined : `network namespace for sandbox "${id}" is closed`
  }
}

/** Wraps an HTTP server so that it receives `sideband` with each request. */
function withSideband(
  service: PortService,
  sideband: RequestSideband,
  onResponse: (response: HttpResponse) => void,
): PortService {
  const { http } = service
  if (!http) return service
  return {
    ...service,
    http(request, from) {
      const response = http.call(service, { ...request, ...sideband }, from)
      if (response instanceof Future) response.onDone(onResponse)
      else onResponse(response)
      return response
    },
  }
}

/** Returns containerd's error message for forwarding to a port that nothing listens on. */
function refusedMessage(sandboxId: string, port: number): string {
  const where = `/var/run/netns/cni-${sandboxId.slice(0, 8)}`
  return [
    'failed to execute portforward in',
    `network namespace "${where}": failed to connect to localhost:${port} inside namespace`,
    `"${sandboxId}", IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6`,
    `[::1]:${port}: connect: connection refused `,
  ].join(' ')
}
