import type { ConnectionFrame, ConnectionInput } from '../../../client/connection'
import type { StreamEnd } from '../../../sim/network'
import type { ProcessEnv } from '../../../sim/process'
import type { Cri } from '../../runtime/cri'
import { HttpConnection } from './http-connection'
import { TextConnection } from './text-connection'

/**
 * Forwards a client's connections to the ports of a sandbox, each on its own channel. The CRI's
 * `PortForward`.
 */
export class PortForward {
  readonly #env: ProcessEnv
  readonly #cri: Cri
  readonly #sandboxId: string
  readonly #client: StreamEnd
  readonly #connections = new Map<number, HttpConnection | TextConnection>()

  constructor(env: ProcessEnv, cri: Cri, sandboxId: string, client: StreamEnd) {
    this.#env = env
    this.#cri = cri
    this.#sandboxId = sandboxId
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
    if (frame.type === 'dial') this.#dial(frame.channel, frame.port)
    else if (frame.type === 'bytes') this.#connections.get(frame.channel)?.receive(frame.bytes)
    else if (frame.type === 'end') this.#connections.get(frame.channel)?.finish()
  }

  #dial(channel: number, port: number): void {
    const service = this.#cri.connectPort(this.#sandboxId, port)
    if (!service) {
      this.#send({ type: 'end', channel, error: refusedMessage(this.#sandboxId, port) })
      return
    }
    const Connection = service.http ? HttpConnection : TextConnection
    const connection = new Connection(this.#env, service, {
      send: (bytes) => this.#send({ type: 'bytes', channel, bytes }),
      close: () => {
        if (this.#connections.delete(channel)) this.#send({ type: 'end', channel })
      },
    })
    this.#connections.set(channel, connection)
  }
}

/** Returns containerd's error message for forwarding to a port that nothing listens on. */
function refusedMessage(sandboxId: string, port: number): string {
  const where = `/var/run/netns/cni-${sandboxId.slice(0, 8)}`
  return [
    `error forwarding port ${port} to pod ${sandboxId}, uid : failed to execute portforward in`,
    `network namespace "${where}": failed to connect to localhost:${port} inside namespace`,
    `"${sandboxId}", IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6`,
    `[::1]:${port}: connect: connection refused `,
  ].join(' ')
}
