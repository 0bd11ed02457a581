import { Future } from '../sim/task'
import {
  type HttpRequest,
  type Network,
  type NetworkError,
  type NetworkResult,
  type PortService,
  type ProtocolMessage,
  type Socket,
  type Transport,
  transportOf,
} from '../userland/net/network'
import { RequestChain } from '../userland/net/request-chain'

type Protocol = Transport

/**
 * A network for tests, on which a computer reaches itself and other computers by name, with no
 * latency. If `others` maps a name to an error, requests to that name fail with the error.
 */
export class LocalNetwork implements Network {
  readonly address: string
  readonly #others: { readonly [name: string]: LocalNetwork | NetworkError }
  readonly #services = new Map<string, { readonly pid: number; readonly service: PortService }>()
  /**
   * The context of the request being handled, which links it to the requests that it causes, to
   * detect proxy loops. Undefined between requests.
   */
  #chain: RequestChain | undefined

  constructor(
    address = '10.0.0.1',
    others: { readonly [name: string]: LocalNetwork | NetworkError } = {},
  ) {
    this.address = address
    this.#others = others
  }

  get sockets(): readonly Socket[] {
    return [...this.#services].map(([key, { pid }]) => {
      const [protocol = '', port] = key.split('/')
      return { protocol: protocol as Protocol, address: '0.0.0.0', port: Number(port), pid }
    })
  }

  resolve(queryName: string) {
    const name = queryName.replace(/\.$/, '')
    const other = this.#other(name)
    if (other instanceof LocalNetwork) return succeeded([other.address])
    if (/^[\d.]+$/.test(name)) return succeeded([name])
    return other === 'name'
      ? succeeded<readonly string[]>([])
      : succeeded([`10.9.9.${name.length}`])
  }

  connect(host: string, port: number) {
    const found = this.#service(host, port, 'tcp')
    return typeof found === 'string' ? failed<undefined>(found) : succeeded(undefined)
  }

  http(host: string, port: number, request: HttpRequest) {
    const found = this.#service(host, port, 'tcp')
    if (typeof found === 'string') return failed<never>(found)
    if (!found.http) return failed<never>('reset')
    const outer = this.#chain
    const chain = outer ? outer.extend() : new RequestChain()
    if (!chain) return failed<never>('reset')
    this.#chain = chain
    const response = found.http(request, this.address)
    this.#chain = outer
    return outcomeOf(response)
  }

  sendMessage(host: string, port: number, protocolMessage: ProtocolMessage) {
    const found = this.#service(host, port, transportOf({ protocolMessage }))
    if (typeof found === 'string') return failed<never>(found)
    if (!found.onMessage) return failed<never>('reset')
    return outcomeOf(found.onMessage(protocolMessage, this.address))
  }

  listen(port: number, pid: number, service: PortService): boolean {
    const key = `${service.protocol ?? 'tcp'}/${port}`
    if (this.#services.has(key)) return false
    this.#services.set(key, { pid, service })
    return true
  }

  close(port: number, protocol: Protocol = 'tcp'): void {
    this.#services.delete(`${protocol}/${port}`)
  }

  #other(host: string): LocalNetwork | NetworkError {
    if (host === 'localhost' || host.startsWith('127.') || host === this.address) return this
    const named = this.#others[host]
    if (named) return named
    const others = Object.values(this.#others)
    const found = others.find((other) => other instanceof LocalNetwork && other.address === host)
    return found ?? (/^[\d.]+$/.test(host) ? 'timeout' : 'name')
  }

  #service(host: string, port: number, protocol: Protocol): PortService | NetworkError {
    const other = this.#other(host)
    if (typeof other === 'string') return other
    return other.#services.get(`${protocol}/${port}`)?.service ?? 'refused'
  }
}

function succeeded<T>(value: T): Future<NetworkResult<T>> {
  const future = new Future<NetworkResult<T>>()
  future.resolve({ ok: true, value })
  return future
}

function failed<T>(fault: NetworkError): Future<NetworkResult<T>> {
  const future = new Future<NetworkResult<T>>()
  future.resolve({ ok: false, fault })
  return future
}

function outcomeOf<T>(response: Future<T> | T): Future<NetworkResult<T>> {
  if (!(response instanceof Future)) return succeeded(response)
  const outcome = new Future<NetworkResult<T>>()
  response.onDone((value) => outcome.resolve({ ok: true, value }))
  return outcome
}
