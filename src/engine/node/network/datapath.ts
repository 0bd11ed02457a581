import { type MachineHttp, machineHttpName } from '../../client/machine-http'
import type { Peer } from '../../sim/network'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { type HostServer, hostServerName } from '../../userland/net/host-server'
import {
  closedError,
  type HttpResponse,
  type NetworkPayload,
  noResponse,
  transportOf,
  withTrace,
} from '../../userland/net/network'
import {
  anyPortAddress,
  placeholderAddress,
  resolvePlaceholder,
} from '../../userland/net/placeholder-sites'
import type { HttpOutcome, PodPort } from '../../userland/net/pod-port'
import { BalancerDatapath } from './balancer-datapath'
import type { DatapathOptions } from './datapath-options'
import { cloudRouteFault, forwardingFault } from './forwarding'
import { GatewayClient, gatewayProbe, isTunnelRequest, type TunnelRequest } from './gateway-client'
import { hostPortKey, isServiceIp, type KernelNetwork, kernelNetwork } from './kernel'
import { machineIpOf } from './machine-ipv6'
import { MachineResolver } from './machine-resolver'
import type { Packet, PacketReply } from './packet'
import { NetworkPolicyEnforcer } from './policy-enforcer'
import { loopback, loopback6, metricsPort } from './proxy-settings'
import { internetIp, internetIp6 } from './public-addresses'
import { ReadOnlyDatapath } from './read-only-datapath'
import { dropPacket, failed, failureMessages, refused } from './replies'
import type { HttpSource, OutgoingRequest } from './request'
import { type HopTrace, isLoopbackHost } from './request-trace'
import { serviceHealthResponse } from './service-health'
import { resolveClusterName } from './service-names'
import { ServiceNat } from './service-nat'
import { publicNameServers, siteFileServer, siteNameServer } from './site-dns'
import { queryFileServer, queryNameServer, queryPlaceholder } from './site-servers'
import type { RequestTarget } from './target'
import { parseUrl, requestFor } from './url'

/** The port to which pod traffic between machines is sent: VXLAN's, as in an overlay network. */
export const datapathPort = 4789
export const datapathServiceName = machineHttpName

/** The connect timeout of the lab's requests. */
const connectTimeout: Micros = seconds(5)
/** The longest wait for a response. After this much silence, TCP would drop the connection. */
const responseTimeoutMax: Micros = minutes(15)
const serveTime: Micros = millis(1)

/**
 * The packet path of a machine's Linux kernel, which runs from boot to power-off. It never contacts
 * the API server: it uses only the Service rules, routes, policies and pods that kube-proxy and the
 * network plugin have written.
 */
export function datapath(options: DatapathOptions = {}): ProcessFactory {
  return (env) => new Datapath(env, options)
}

export class Datapath implements MachineProcess, MachineHttp {
  readonly #env: ProcessEnv
  readonly #options: DatapathOptions
  readonly #kernel: KernelNetwork
  readonly #serviceNat: ServiceNat
  readonly #policyEnforcer: NetworkPolicyEnforcer
  readonly #gatewayClient: GatewayClient
  readonly #balancer: BalancerDatapath
  readonly names: MachineResolver
  readonly readOnly: ReadOnlyDatapath

  constructor(env: ProcessEnv, options: DatapathOptions) {
    this.#env = env
    this.#options = options
    this.#kernel = kernelNetwork(env.host)
    if (options.ip6) this.#kernel.ip6 = options.ip6
    if (options.serviceRanges) this.#kernel.serviceRanges = options.serviceRanges
    if (options.routes) {
      this.#kernel.routes = options.routes
      options.routes.join(env.self.machine, env.self.ip)
    }
    this.#serviceNat = new ServiceNat(env, this.#kernel)
    this.#policyEnforcer = new NetworkPolicyEnforcer(env, this.#kernel)
    this.#gatewayClient = new GatewayClient(env, datapathPort)
    this.#balancer = new BalancerDatapath(env, {
      send: (machine, packet) => this.#send(machine, packet),
      ownAddressFor: (ip) => this.#ownAddressFor(ip),
    })
    this.names = new MachineResolver(this.#kernel)
    this.readOnly = new ReadOnlyDatapath(env, {
      port: datapathPort,
      kernel: this.#kernel,
      policyEnforcer: this.#policyEnforcer,
      gateways: options.gateways,
    })
  }

  start(): void {
    this.#env.host.provide(datapathServiceName, this)
    this.readOnly.start()
    this.#env.network.listen(datapathPort, {
      onCall: (message, reply, peer) => {
        if (message === gatewayProbe) {
          reply(gatewayProbe)
          return
        }
        const pending = isTunnelRequest(message)
          ? this.#receiveTunnelRequest(message, peer)
          : this.#receivePacket(message as Packet, peer)
        pending.onDone(reply)
      },
    })
  }

  inspect(): unknown {
    const { rules, pods, policies } = this.#kernel
    return {
      rules: rules.list(),
      pods: [...pods.keys()],
      policies: policies.keys(),
    }
  }

  /**
   * Sends an HTTP GET from a pod on this machine, from the machine itself, or from the internet.
   */
  request(from: HttpSource, url: string): Future<HttpOutcome> {
    const parsed = parseUrl(url)
    if (parsed) return this.send(from, parsed, { http: requestFor(parsed) }, connectTimeout)
    return Future.resolved({ status: 0, body: '', error: `URL rejected: ${url}`, latencyMicros: 0 })
  }

  startTrace(caller: string): HopTrace | undefined {
    return this.#options.startTrace?.(caller)
  }

  /**
   * Sends any payload to a server. Hops are recorded in `labTrace` if the lab sends the request
   * itself, or else in the trace that the payload carries, if any.
   */
  send(
    from: HttpSource,
    target: RequestTarget,
    payload: NetworkPayload,
    timeout: Micros,
    labTrace?: HopTrace,
  ): Future<HttpOutcome> {
    const trace = labTrace ?? (payload.trace as HopTrace | undefined)
    const result = new Future<HttpOutcome>()
    const startedAt = this.#env.clock.monotonic()
    const finish = (reply: PacketReply) => {
      const latencyMicros = this.#env.clock.monotonic() - startedAt
      trace?.end(reply.type === 'answer' ? reply.response.status : 0)
      if (reply.type === 'answer') {
        const { response, pod, node } = reply
        result.resolve({ ...response, ...(pod === undefined ? {} : { pod }), node, latencyMicros })
      } else {
        const outcome = { status: 0, body: '', error: reply.error, latencyMicros }
        const wasReceived = reply.error === failureMessages.timeout && trace?.isAwaitingResponse
        result.resolve(wasReceived ? { ...outcome, wasReceived: true } : outcome)
      }
    }
    const readLimit = Math.min(timeout, responseTimeoutMax)
    // Only a trace shows whether a server has received the request.
    const connectLimit =
      labTrace && payload.http
        ? Math.min(connectTimeout, readLimit)
        : ((trace && payload.http?.connectTimeout) ?? readLimit)
    const check = (elapsed: Micros) => {
      const limit = trace?.isAwaitingResponse ? readLimit : connectLimit
      if (elapsed < limit) {
        timer = this.#env.clock.after(limit - elapsed, () => check(limit), 'http.timeout')
        return
      }
      trace?.recordTimeout()
      finish(failed(failureMessages.timeout))
    }
    const firstLimit = Math.min(readLimit, connectLimit)
    let timer = this.#env.clock.after(firstLimit, () => check(firstLimit), 'http.timeout')
    result.onDone(() => timer.cancel())
    this.#startRequest(from, target, {
      payload,
      timeout: Math.max(readLimit, connectLimit),
      ...(trace ? { trace } : {}),
    }).onDone(finish)
    return result
  }

  #startRequest(
    from: HttpSource | 'guest',
    target: RequestTarget,
    outgoing: OutgoingRequest,
  ): Future<PacketReply> {
    const localPorts = isLoopbackHost(target.host) ? this.#options.localPorts : undefined
    const mapped = localPorts?.get(target.port)
    if (mapped) {
      // The target is sent in a packet, which freezes it.
      const to = { host: mapped.host, port: mapped.port }
      const reply = this.#startRequest(mapped.isInternal ? 'node' : 'internet', to, outgoing)
      reply.onDone((one) => {
        const isRefused = one.type === 'failed' && one.error.includes('refused')
        mapped.refusedAt = isRefused ? this.#env.clock.wall() : undefined
      })
      return reply
    }
    if (from === 'internet' && !localPorts) return this.#fromInternet(target, outgoing)
    const { host, port } = target
    const { payload, timeout, trace } = outgoing
    const source = typeof from === 'string' ? this.#env.self.ip : from.ip
    const pod = this.#kernel.pods.get(source)
    // Loopback addresses lead to the sending pod itself, whose containers share a network
    // namespace.
    const isLoopback = isLoopbackHost(host)
    const loopbackTarget = source === this.#env.self.ip ? loopback : source
    const ip =
      isLoopback && typeof from !== 'string' ? loopbackTarget : this.#resolve(host, pod, trace)
    if (ip === undefined || this.#isUnroutable(ip)) {
      if (this.#options.gateways) {
        const tunnelRequest: TunnelRequest = { tunnelTarget: target, payload, timeout }
        const request = trace ? { ...tunnelRequest, trace } : tunnelRequest
        return this.#gatewayClient.send(request, this.#options.gateways())
      }
      if (ip === undefined) {
        trace?.add({
          type: 'name',
          machine: this.#name,
          name: host,
          addresses: [],
          fault: 'unknown',
        })
        return Future.resolved(failed(`Could not resolve host: ${host}`))
      }
    }
    const sender = this.#sourceAddressFor(ip as string, source)
    if (sender === undefined) {
      trace?.add({ type: 'route', machine: this.#name, address: ip as string, fault: 'no route' })
      return Future.resolved(failed('Network is unreachable'))
    }
    return this.#forward({
      source: sender,
      ip: ip as string,
      port,
      payload,
      timeout,
      translated: false,
      ...(pod ? { sender: this.#kernel.policies.identity(pod) } : {}),
      ...(from === 'guest' ? { isFromTunnel: true } : {}),
      ...(isLoopback && pod ? { loopback: host === loopback6 ? loopback6 : loopback } : {}),
      ...(trace ? { trace } : {}),
    })
  }

  get #name(): string {
    return this.#env.self.machine
  }

  /**
   * Returns the sender's address in the IP family of the destination `ip`. Undefined if the pod or
   * machine has no address of that family.
   */
  #sourceAddressFor(ip: string, source: string): string | undefined {
    if (!ip.includes(':') || ip === loopback6) return source
    const { ip6, otherFamily } = this.#kernel
    return source === this.#env.self.ip ? ip6 : otherFamily.get(source)
  }

  /** Returns this machine's source address for packets to `ip`. */
  #ownAddressFor(ip: string): string {
    const { self } = this.#env
    return this.#sourceAddressFor(ip, self.ip) ?? self.ip
  }

  /**
   * Whether this machine has neither a route to an address nor any Service rules that could apply
   * to it.
   */
  #isUnroutable(ip: string): boolean {
    const { routes, rules } = this.#kernel
    if (this.#isOwn(ip) || routes.hasMachine(machineIpOf(ip))) return false
    return routes.machineOf(ip) === undefined && rules.isEmpty
  }

  /** `pod` is undefined if the machine itself sends the request. */
  #resolve(
    host: string,
    pod: PodPort | undefined,
    trace: HopTrace | undefined,
  ): string | undefined {
    if (host === 'localhost') return loopback
    const namespace = pod?.namespace ?? 'default'
    const ip = this.names.resolve(host, namespace, this.#env.random)
    if (ip !== undefined && ip !== host) {
      const isForPods = !pod && resolveClusterName(this.#kernel.rules, host, namespace).length > 0
      const hop = { type: 'name', machine: this.#name, name: host, addresses: [ip] } as const
      trace?.add(isForPods ? { ...hop, isForPods } : hop)
    }
    return ip
  }

  /**
   * Sends a request from the internet to the machine that owns the address. A packet for any other
   * address goes to a gateway node, whose rules may match it as one of a Service's `externalIPs`.
   */
  #fromInternet({ host, port }: RequestTarget, outgoing: OutgoingRequest): Future<PacketReply> {
    const { publicAddresses, gateways } = this.#options
    const { trace } = outgoing
    const ip = publicAddresses?.resolve(host)
    const machine = 'internet'
    if (ip === undefined) {
      trace?.add({ type: 'name', machine, name: host, addresses: [], fault: 'unknown' })
      return Future.resolved(failed(`Could not resolve host: ${host}`))
    }
    if (ip !== host) trace?.add({ type: 'name', machine, name: host, addresses: [ip] })
    const source = ip.includes(':') ? internetIp6 : internetIp
    const packet: Packet = {
      ...outgoing,
      source,
      ip,
      port,
      translated: false,
      fromInternet: 'routed',
    }
    if (ip === placeholderAddress) return queryPlaceholder(this.#env, packet)
    const route = publicAddresses?.routeOf(ip)
    if (route) return this.#send(route.machine, { ...packet, ip: route.inside ?? ip })
    const machineIp = machineIpOf(ip)
    if (this.#options.isMachine?.(machineIp)) return this.#send(machineIp, packet)
    const advertisers = this.#options.advertisers?.(packet) ?? []
    if (advertisers.length > 0) return this.#gatewayClient.send(packet, advertisers)
    return this.#gatewayClient.send({ ...packet, fromInternet: 'stray' }, gateways?.() ?? [])
  }

  /**
   * Handles a request tunneled from a machine outside the cluster, as if a shell on this node had
   * sent it.
   */
  #receiveTunnelRequest(message: TunnelRequest, { machine }: Peer): Future<PacketReply> {
    message.trace?.add({ type: 'wire', machine, to: this.#name })
    return this.#startRequest('guest', message.tunnelTarget, message)
  }

  #receivePacket(packet: Packet, { machine }: Peer): Future<PacketReply> {
    const from = packet.fromInternet ? 'internet' : machine
    packet.trace?.add({ type: 'wire', machine: from, to: this.#name })
    return this.#forward(packet)
  }

  #forward(packet: Packet): Future<PacketReply> {
    packet.trace?.recordDestination(packet.ip, packet.port)
    if (packet.translated) return this.#deliver(packet)
    const deliver = (translated: Packet) => this.#deliver(translated)
    return this.#serviceNat.forward(packet, this.#isOwn(packet.ip), deliver)
  }

  #deliver(translated: Packet): Future<PacketReply> {
    const { ip, port, trace } = translated
    const isOwn = this.#isOwn(ip)
    if (translated.fromInternet && !isOwn) return this.#balancer.balance(translated)
    if (isOwn) return this.#deliverToHost(translated)
    const fault = forwardingFault(this.#env, this.#kernel, translated)
    if (fault) {
      trace?.add(fault)
      return dropPacket(this.#env, translated)
    }
    const pod = this.#kernel.pods.get(ip)
    if (pod) return this.#deliverToPod(pod, port, translated)
    const podMachine = this.#kernel.routes.machineOf(ip)
    if (podMachine === undefined && !this.#policyEnforcer.allowsToNonPod(translated))
      return dropPacket(this.#env, translated)
    if (ip === siteNameServer) {
      return queryNameServer(this.#env, translated, (name) => this.#resolveSiteName(name))
    }
    if (port === 53 && publicNameServers.has(ip)) {
      return queryNameServer(this.#env, translated, (name) => this.#resolvePublicName(name))
    }
    if (ip === placeholderAddress || ip === anyPortAddress)
      return queryPlaceholder(this.#env, translated)
    const { fileServer } = this.#options
    if (ip === siteFileServer && fileServer) {
      return queryFileServer(this.#env, translated, fileServer)
    }
    const host = machineIpOf(ip)
    const machine = podMachine ?? (this.#isMachine(host) ? host : undefined)
    if (machine !== undefined && machine !== this.#env.self.ip) {
      if (podMachine !== undefined) return this.#sendToPod(machine, translated)
      const { sender: _, ...outward } = translated
      return this.#send(machine, outward)
    }
    const route = this.#options.publicAddresses?.routeOf(ip)
    if (route)
      return this.#sendViaInternet(route.machine, { ...translated, ip: route.inside ?? ip })
    const noRoute = { type: 'route', machine: this.#name, address: ip, fault: 'no route' } as const
    trace?.add(this.#serviceNat.missingPortHop(translated) ?? noRoute)
    // No machine owns a Service IP. A packet that matches no rule leaves by the default route, and
    // is lost.
    if (isServiceIp(this.#kernel, ip)) return dropPacket(this.#env, translated)
    return Future.resolved(failed(failureMessages['no route']))
  }

  #sendToPod(machine: string, packet: Packet): Future<PacketReply> {
    const fault = cloudRouteFault(this.#env, this.#kernel, packet)
    if (!fault) return this.#send(machine, packet)
    packet.trace?.add(fault)
    return dropPacket(this.#env, packet)
  }

  /** Resolves a name as the site's name server does. Undefined if the name is unknown. */
  #resolveSiteName(name: string): string | undefined {
    const machineIp = this.#kernel.routes.nodeIp(name) ?? this.#options.machineAddresses?.get(name)
    return machineIp ?? this.#resolvePublicName(name)
  }

  #resolvePublicName(name: string): string | undefined {
    return this.#options.publicAddresses?.resolve(name) ?? resolvePlaceholder(name)
  }

  /**
   * Sends a packet to a public address: it leaves the cluster and re-enters like any packet from
   * the internet.
   */
  #sendViaInternet(machine: string, { sender: _, ...packet }: Packet): Future<PacketReply> {
    const source = this.#ownAddressFor(packet.ip)
    return this.#send(machine, { ...packet, source, translated: false, fromInternet: 'routed' })
  }

  #deliverToPod(pod: PodPort, port: number, packet: Packet): Future<PacketReply> {
    return this.#policyEnforcer.allowsToPod(pod, packet)
      ? this.#serve(pod, port, packet)
      : dropPacket(this.#env, packet)
  }

  #isOwn(ip: string): boolean {
    if (ip === this.#env.self.ip || ip === loopback) return true
    return ip === this.#kernel.ip6 || ip === loopback6
  }

  /**
   * Delivers a packet to a port of this machine: a `hostPort`, a `hostNetwork` pod, or a Service's
   * `healthCheckNodePort`.
   */
  #deliverToHost(packet: Packet): Future<PacketReply> {
    const { port, payload, trace } = packet
    const target = this.#hostPort(packet)
    if (target) {
      const to = `${target.ip}:${target.port}`
      trace?.add({ type: 'hostPort', machine: this.#name, port, to })
      const { fromInternet: _, ...inside } = packet
      return this.#forward({ ...inside, ip: target.ip, port: target.port, translated: true })
    }
    const isLoopback = packet.ip === loopback || packet.ip === loopback6
    for (const hostPod of this.#kernel.hostPods.values()) {
      if (!hostPod.listens(port, transportOf(payload))) continue
      const isLoopbackOnly = port === metricsPort && !this.#kernel.proxy.hasRemoteMetrics
      if (isLoopback || !isLoopbackOnly) return this.#serve(hostPod, port, packet)
    }
    const server = this.#env.host.find<HostServer>(hostServerName(port))
    if (server && transportOf(payload) === 'tcp' && (isLoopback || !server.isLoopbackOnly)) {
      return this.#serveOnHost(server, packet)
    }
    const service = this.#kernel.rules.byHealthPort(port)
    const isProxied = this.#env.host.process('kube-proxy')?.status === 'running'
    if (service !== undefined && isProxied) {
      const response = serviceHealthResponse(service, this.#kernel)
      trace?.add({ type: 'server', machine: this.#name, port })
      return Future.resolved({ type: 'answer', response, node: this.#name })
    }
    trace?.add({ type: 'server', machine: this.#name, port, fault: 'refused' })
    return Future.resolved(refused)
  }

  #serveOnHost(server: HostServer, { source, port, payload, trace }: Packet): Future<PacketReply> {
    const result = new Future<PacketReply>()
    const reply = (response: HttpResponse) => {
      const send = () => result.resolve({ type: 'answer', response, node: this.#name })
      this.#env.clock.after(serveTime, send, 'http.serve')
    }
    trace?.add({ type: 'server', machine: this.#name, port })
    const handled = payload.http ? server.handle(payload.http, source) : { status: 200, body: '' }
    if (handled instanceof Future) handled.onDone(reply)
    else reply(handled)
    return result
  }

  #hostPort({ ip: hostIp, port: hostPort, payload }: Packet) {
    const { hostPorts } = this.#kernel
    if (hostPorts.size === 0) return undefined
    const protocol = transportOf(payload)
    return (
      hostPorts.get(hostPortKey({ hostIp, hostPort, protocol })) ??
      hostPorts.get(hostPortKey({ hostPort, protocol }))
    )
  }

  #isMachine(ip: string): boolean {
    if (ip.includes(':')) return false
    return this.#kernel.routes.hasMachine(ip) || this.#kernel.routes.size === 0
  }

  #send(machine: string, packet: Packet): Future<PacketReply> {
    const result = new Future<PacketReply>()
    const to = `${machine}:${datapathPort}`
    const { trace, timeout } = packet
    const sent = packet.masquerade === 'due' ? this.#masquerade(packet) : packet
    const node = this.#kernel.routes.nodeAt(machine) ?? machine
    const linkHop = { type: 'wire', machine: this.#name, to: node } as const
    trace?.recordDestination(packet.ip, packet.port)
    trace?.setTimeoutHop({ ...linkHop, fault: 'timeout' })
    this.#env.network.call(to, sent, timeout, 'http.request').onDone((outcome) => {
      if (outcome.ok) {
        result.resolve(outcome.value as PacketReply)
        return
      }
      if (outcome.error === 'timeout' || outcome.error === 'dropped') trace?.recordTimeout()
      else if (!trace?.hasFault) trace?.add({ ...linkHop, fault: outcome.error })
      result.resolve(failed(failureMessages[outcome.error]))
    })
    return result
  }

  /**
   * Masquerades (SNAT): replaces the source with the address of the outgoing device, so that replies
   * return through this machine. For one of its own pods, that device is the bridge.
   */
  #masquerade(packet: Packet): Packet {
    const { source: from, ip, trace } = packet
    const bridgeIps = this.#kernel.pods.has(ip) ? this.#kernel.bridgeIps : undefined
    const bridgeIp = bridgeIps?.find((one) => one.includes(':') === ip.includes(':'))
    const to = bridgeIp ?? this.#ownAddressFor(ip)
    if (from !== to) trace?.add({ type: 'source', machine: this.#name, from, to })
    return { ...packet, source: to, masquerade: 'done' }
  }

  #serve(pod: PodPort, port: number, packet: Packet): Future<PacketReply> {
    const { payload, trace } = packet
    const name = `${pod.namespace}/${pod.name}`
    const hop = { type: 'server', machine: this.#name, pod: name, port } as const
    const isLoopback = packet.loopback !== undefined || packet.ip === loopback
    if (!pod.listens(port, transportOf(payload), !isLoopback)) {
      trace?.add({ ...hop, fault: 'refused' })
      pod.noteRefusal?.(port)
      return Future.resolved(refused)
    }
    const result = new Future<PacketReply>()
    const { source } = packet.masquerade === 'due' ? this.#masquerade(packet) : packet
    trace?.recordReceived(hop)
    const handled = pod.handle(
      port,
      trace ? withTrace(payload, trace) : payload,
      packet.loopback ?? source,
    )
    const reply = (response: HttpResponse) => {
      const { status, body } = response
      if (status > 0) trace?.recordResponse(payload.http && status)
      else trace?.add({ ...hop, fault: 'closed', ...(handled && { reason: body }) })
      const sent: PacketReply =
        status > 0
          ? { type: 'answer', response, pod: name, node: this.#name }
          : failed(body === '' ? closedError : `${closedError}: ${body}`)
      this.#env.clock.after(serveTime, () => result.resolve(sent), 'http.serve')
    }
    if (handled instanceof Future) handled.onDone(reply)
    else reply(handled ?? noResponse())
    return result
  }
}
