import { isInRange, withPort } from '../../api/machinery/address-range'
import type { ServiceHop } from '../../lab/hops'
import type { ProcessEnv } from '../../sim/process'
import { seconds } from '../../sim/time'
import { transportOf } from '../../userland/net/network'
import { Conntrack } from './conntrack'
import type { Backend } from './endpoints'
import { ipvsRules, type KernelNetwork } from './kernel'
import { type Packet, protocolNameOf } from './packet'
import { opensNodePorts } from './proxy-settings'
import { type Destination, ruleKey } from './rules'
import { type IpvsConnection, serverAddress } from './virtual-servers'

const affinityMax = 4096
/** The port number that stands for an ICMP echo request (`ping`). */
const echoPort = 0

/**
 * Applies kube-proxy's Service rules to packets, as netfilter or IPVS does: selects an endpoint,
 * rewrites the destination (DNAT) and marks the packet for masquerading.
 */
export class ServiceNat {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork
  readonly #conntrack = new Conntrack()
  /**
   * The IPVS connection entry of the most recently translated packet. Undefined if IPVS did not
   * forward it.
   */
  lastIpvsConnection: IpvsConnection | undefined

  constructor(env: ProcessEnv, kernel: KernelNetwork) {
    this.#env = env
    this.#kernel = kernel
  }

  /**
   * Returns the packet with its destination rewritten to an endpoint, or unchanged if no rule
   * matches. `isOwn` is true if the destination is an address of this machine.
   */
  translate(packet: Packet, isOwn: boolean): Packet | 'refused' | 'dropped' {
    const { rules, proxy } = this.#kernel
    this.lastIpvsConnection = undefined
    if (rules.isEmpty) return packet
    const { ip, port, payload } = packet
    const protocol = protocolNameOf(payload)
    const isNodePort = isOwn && opensNodePorts(proxy, ip)
    const destination =
      rules.byAddress(ip, port, protocol) ??
      (isNodePort ? rules.byNodePort(port, protocol, ip) : undefined)
    if (!destination)
      return isOwn || packet.fromInternet === 'stray' ? packet : this.#handleUnmatched(packet)
    if (isUnreachableFromInternet(destination, packet)) return packet
    const backends = this.#backends(destination, packet)
    const now = this.#env.clock.monotonic()
    const flow = this.#conntrack.find(packet, now)
    const tracked =
      flow && backends.find((backend) => serverAddress(backend) === serverAddress(flow.backend))
    const [backend, byAffinity] = tracked
      ? [tracked, false]
      : this.#choose(destination, backends, packet)
    const fault = faultOf(destination, packet.source, backend)
    packet.trace?.add({
      type: 'service',
      machine: this.#env.self.machine,
      service: destination.service,
      reach: destination.reach,
      address: withPort(ip, port),
      endpoints: backends.map(nameOf),
      ...(fault || !backend
        ? { fault: fault ?? 'no endpoints' }
        : { chosen: nameOf(backend), to: serverAddress(backend) }),
      ...(byAffinity ? { isKept: byAffinity } : {}),
    })
    if (fault || !backend) {
      // IPVS rejects connections to a cluster IP without real servers, whatever the reason.
      const isRefused = proxy.mode === 'ipvs' && destination.reach === 'clusterIP'
      return fault === 'no endpoints' || isRefused ? 'refused' : 'dropped'
    }
    if (proxy.mode === 'ipvs')
      this.#trackIpvsConnection(packet, backend, tracked && flow.connection)
    this.#conntrack.track(packet, now, { backend, connection: this.lastIpvsConnection })
    const { fromInternet: _, ...inside } = packet
    const needsMasquerade =
      backend.ip === packet.source || (destination.reach !== 'clusterIP' && !destination.isLocal)
    return {
      ...inside,
      ip: backend.ip,
      port: backend.port,
      translated: true,
      ...(needsMasquerade ? { masquerade: 'due' as const } : {}),
    }
  }

  /** Returns the number of a Service's endpoints on this node. */
  localEndpoints(service: string): number {
    return (
      this.#kernel.rules.endpoints(service)?.localEndpoints(this.#kernel.topology.node).length ?? 0
    )
  }

  /**
   * Handles a packet that matches no rule. It may still be for a Service IP on a wrong port, or for
   * an unassigned IP in the Service CIDR.
   */
  #handleUnmatched(packet: Packet): Packet | 'refused' | 'dropped' {
    const { proxy, rules } = this.#kernel
    const { ip, port, trace } = packet
    const { machine } = this.#env.self
    // In IPVS mode, Service IPs are bound to the machine's `kube-ipvs0` interface.
    const isOwn = ipvsRules(this.#kernel)?.has(ip) === true
    if (isOwn || (proxy.mode === 'nftables' && rules.has(ip, 'clusterIP'))) {
      trace?.add({ type: 'server', machine, port, fault: 'refused' })
      return isOwn || port !== echoPort ? 'refused' : 'dropped'
    }
    if (proxy.mode !== 'nftables') return packet
    const isService = proxy.serviceRanges?.some((range) => isInRange(range, ip)) === true
    if (!isService) return packet
    trace?.add({ type: 'route', machine, address: ip, fault: 'no route' })
    return 'dropped'
  }

  /**
   * Whether a packet comes from inside the cluster: from a pod or from this machine.
   * `externalTrafficPolicy: Local` doesn't apply to such packets.
   */
  #isFromCluster({ source, isFromTunnel }: Packet, { reach }: Destination): boolean {
    if (isFromTunnel) return reach !== 'nodePort'
    const { ip6, pods, proxy, routes } = this.#kernel
    if (source === this.#env.self.ip || source === ip6 || pods.has(source)) return true
    // In IPVS mode, pods on other machines don't count as inside the cluster: IPVS would forward
    // their packets, but the replies wouldn't reach them.
    return proxy.mode !== 'ipvs' && routes.machineOf(source) !== undefined
  }

  #backends(destination: Destination, packet: Packet): readonly Backend[] {
    const { endpoints, isLocal, reach, isExposed } = destination
    const { topology, proxy } = this.#kernel
    if (!isLocal) return endpoints.clusterEndpoints(topology)
    const isExternal = reach !== 'clusterIP'
    if (proxy.mode !== 'ipvs') {
      const isShortCircuited = isExternal && this.#isFromCluster(packet, destination)
      return isShortCircuited
        ? endpoints.clusterEndpoints(topology)
        : endpoints.localEndpoints(topology.node)
    }
    // IPVS has one list of real servers per virtual address, shared by all clients. The list
    // includes endpoints on other nodes only if this node has none.
    const local = endpoints.localEndpoints(topology.node)
    if (local.length > 0) return local
    const canFallBack = isExternal ? this.#isFromCluster(packet, destination) : isExposed
    return canFallBack ? endpoints.clusterEndpoints(topology) : local
  }

  #choose(
    { service, port, affinitySeconds }: Destination,
    backends: readonly Backend[],
    { source: client, ip, port: virtualPort, payload }: Packet,
  ): readonly [backend: Backend | undefined, byAffinity: boolean] {
    if (backends.length === 0) return [undefined, false]
    const { rules, proxy, servers } = this.#kernel
    const { affinity } = rules
    const now = this.#env.clock.monotonic()
    const isIpvs = proxy.mode === 'ipvs'
    const virtual = isIpvs ? ruleKey(ip, virtualPort, protocolNameOf(payload)) : ''
    const pickBackend = () =>
      isIpvs
        ? servers.choose(proxy.scheduler, backends, { key: virtual, client, address: ip, now })
        : (backends[this.#env.random.below(backends.length)] as Backend)
    if (affinitySeconds === 0) return [pickBackend(), false]
    // IPVS tracks affinity per virtual address; the other modes track it per Service port.
    const key = isIpvs ? `${virtual}|${client}` : `${service}:${port.name ?? ''}|${client}`
    const last = affinity.get(key)
    const sticky =
      last && last.until > now
        ? backends.find((backend) => serverAddress(backend) === last.backend)
        : undefined
    const backend = sticky ?? pickBackend()
    // Each connection resets the timeout. If the table is full, the least recently used entry is
    // evicted.
    affinity.delete(key)
    if (affinity.size >= affinityMax) affinity.delete(affinity.keys().next().value ?? '')
    const until = now + seconds(affinitySeconds)
    affinity.set(key, { backend: serverAddress(backend), until })
    return [backend, sticky !== undefined]
  }

  #trackIpvsConnection(
    { source, ip, port, payload }: Packet,
    backend: Backend,
    existing: IpvsConnection | undefined,
  ): void {
    const connection = {
      protocol: transportOf(payload),
      virtual: withPort(ip, port),
      server: serverAddress(backend),
      startedAt: this.#env.clock.monotonic(),
    }
    const bytes = (payload.http?.body ?? payload.protocolMessage?.text ?? '').length
    const { servers } = this.#kernel
    this.lastIpvsConnection = existing ?? servers.open(connection, source)
    servers.count(this.lastIpvsConnection, bytes)
  }
}

function faultOf(
  { allowed, endpoints }: Destination,
  source: string,
  backend: Backend | undefined,
): ServiceHop['fault'] {
  if (allowed && !allowed.some((range) => isInRange(range, source))) return 'not allowed'
  if (backend) return undefined
  return endpoints.hasEndpoints ? 'none here' : 'no endpoints'
}

/**
 * Whether a packet from the internet is for a Service address that the node has a rule for, but
 * that is not routed from outside.
 */
const isUnreachableFromInternet = ({ reach }: Destination, { fromInternet }: Packet): boolean =>
  (fromInternet !== undefined && reach === 'clusterIP') ||
  (fromInternet === 'stray' && reach === 'balancer')

function nameOf({ ip, port, endpoint }: Backend): string {
  const { kind, namespace, name } = endpoint.targetRef ?? {}
  return kind === 'Pod' ? `${namespace}/${name}` : withPort(ip, port)
}
