import { datapathPort, datapathServiceName } from '../node/network/datapath'
import {
  ContainerNetwork,
  type ContainerNetworkDeps,
} from '../node/runtime/network/container-network'
import { dispatchPayload } from '../node/runtime/network/dispatch'
import type { ProcessEnv } from '../sim/process'
import { Future } from '../sim/task'
import type { Micros } from '../sim/time'
import { componentPid, hostNetworkSockets } from '../terminal-tools/login/system-processes'
import { systemdOf } from '../terminal-tools/login/systemd'
import { type HostServer, hostServerName } from '../userland/net/host-server'
import type {
  HttpRequest,
  HttpResponse,
  IpProtocol,
  NetworkResult,
  PortService,
  Socket,
} from '../userland/net/network'

const loopback = /^(localhost|127\.\d+\.\d+\.\d+|\[?::1\]?)$/

/**
 * The network of a machine's shell. `localhost` reaches servers that were started from the shell,
 * and otherwise the machine's own services.
 */
export class LoopbackNetwork extends ContainerNetwork {
  readonly #env: ProcessEnv
  readonly #options: ContainerNetworkDeps
  /** The port of each local request that awaits its response, by the request's result. */
  readonly #pendingRequests = new Map<Future<NetworkResult<HttpResponse>>, number>()

  constructor(env: ProcessEnv, options: ContainerNetworkDeps) {
    super(options)
    this.#env = env
    this.#options = options
  }

  /**
   * The listening sockets of the machine's systemd units, its `hostNetwork` pods and the shell's
   * programs.
   */
  override get sockets(): readonly Socket[] {
    const { host } = this.#env
    const units = systemdOf(host)?.units() ?? []
    const services = this.#env.network.listening.map(({ port, process }): Socket => {
      const protocol = port === datapathPort ? 'udp' : 'tcp'
      const pid = units.find(({ name }) => name === process)?.pid ?? componentPid(host, process)
      return { protocol, address: '0.0.0.0', port, pid, daemon: process }
    })
    const pods = hostNetworkSockets(host).filter(
      ({ port }) => !services.some((s) => s.port === port),
    )
    return [...services.sort((a, b) => a.port - b.port), ...pods, ...super.sockets]
  }

  override connect(host: string, port: number, timeout: Micros): Future<NetworkResult<undefined>> {
    if (!loopback.test(host)) return super.connect(host, port, timeout)
    const isOpen = this.#options.sockets.at(port, 'tcp') !== undefined
    if (!isOpen && this.#hasDatapath) return super.connect(host, port, timeout)
    return Future.resolved(
      isOpen ? { ok: true, value: undefined } : { ok: false, fault: 'refused' },
    )
  }

  override http(
    host: string,
    port: number,
    request: HttpRequest,
    timeout: Micros,
  ): Future<NetworkResult<HttpResponse>> {
    if (!loopback.test(host)) return super.http(host, port, request, timeout)
    const service = this.#options.sockets.service(port, 'tcp', this.#options.sandboxId)
    if (!service && this.#hasDatapath) return super.http(host, port, request, timeout)
    const result = new Future<NetworkResult<HttpResponse>>()
    const response = service && dispatchPayload(service, { http: request }, '127.0.0.1')
    if (!service) result.resolve({ ok: false, fault: 'refused' })
    else if (!response) result.resolve({ ok: false, fault: 'reset' })
    else if (response instanceof Future) {
      const timer = this.#env.clock.after(
        Math.max(0, timeout),
        () => result.resolve({ ok: false, fault: 'timeout' }),
        'loopback.timeout',
      )
      this.#pendingRequests.set(result, port)
      result.onDone(() => {
        timer.cancel()
        this.#pendingRequests.delete(result)
      })
      this.#env.whenDone(response, (value) =>
        result.resolve(value.status > 0 ? { ok: true, value } : { ok: false, fault: 'reset' }),
      )
    } else result.resolve({ ok: true, value: response })
    return result
  }

  /** Other machines reach an HTTP server too, unless it is bound to the loopback address. */
  override listen(port: number, pid: number, service: PortService): boolean {
    const { host } = this.#env
    const isPublic = service.http && !service.isLoopbackOnly
    if (isPublic && host.find(hostServerName(port))) return false
    if (!super.listen(port, pid, service)) return false
    const server: HostServer = {
      handle: (http, from) => {
        const open = this.#options.sockets.service(port, 'tcp', this.#options.sandboxId)
        return (open && dispatchPayload(open, { http }, from)) || { status: 0, body: '' }
      },
    }
    if (isPublic) host.provide(hostServerName(port), server)
    return true
  }

  /** Also resets the local connections to the port. */
  override close(port: number, protocol?: IpProtocol): void {
    super.close(port, protocol)
    if (protocol !== 'udp') this.#env.host.withdraw(hostServerName(port))
    for (const [result, pendingPort] of this.#pendingRequests) {
      if (pendingPort === port) result.resolve({ ok: false, fault: 'reset' })
    }
  }

  get #hasDatapath(): boolean {
    return this.#env.host.find(datapathServiceName) !== undefined
  }
}
