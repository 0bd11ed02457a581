import type { ConnectionFrame, ConnectionInput } from '../../client/connection'
import type { StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import type { Cri } from '../runtime/cri'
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

  begin(): void {
    this.#client.onMessage = (message) => this.#take(message as ConnectionInput)
    this.#send({ type: 'open' })
  }

  #send(frame: ConnectionFrame): void {
    this.#client.send(frame)
  }

  #take(said: ConnectionInput): void {
    if (said.type === 'dial') this.#dial(said.channel, said.port)
    else if (said.type === 'bytes') this.#connections.get(said.channel)?.receive(said.bytes)
    else if (said.type === 'end') this.#connections.get(said.channel)?.finish()
  }

  #dial(channel: number, port: number): void {
    const service = this.#cri.connectPort(this.#sandboxId, port)
    if (!service) {
      this.#send({ type: 'end', channel, error: refusal(this.#sandboxId, port) })
      return
    }
    const Kind = service.http ? HttpConnection : TextConnection
    const connection = new Kind(this.#env, service, {
      send: (bytes) => this.#send({ type: 'bytes', channel, bytes }),
      close: () => {
        if (this.#connections.delete(channel)) this.#send({ type: 'end', channel })
      },
    })
    this.#connections.set(channel, connection)
  }
}

/** Returns containerd's error message for forwarding to a port that nothing listens on. */
function refusal(sandboxId: string, port: number): string {
  const where = `/var/run/netns/cni-${sandboxId.slice(0, 8)}`
  return [
    `error forwarding port ${port} to pod ${sandboxId}, uid : failed to execute portforward in`,
    `network namespace "${where}": failed to connect to localhost:${port} inside namespace`,
    `"${sandboxId}", IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6`,
    `[::1]:${port}: connect: connection refused `,
  ].join(' ')
}
