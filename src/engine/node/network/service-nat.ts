import { isInRange, withPort } from '../../api/networking/address-range'
import { portLabel, type ServiceHop } from '../../lab/traffic/hops'
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { seconds } from '../../sim/time'
import { transportOf } from '../../userland/net/network'
import { Conntrack } from './conntrack'
import type { ServiceBackend } from './endpoints'
import { ipvsRules, type KernelNetwork } from './kernel'
import { type Packet, type PacketReply, protocolNameOf } from './packet'
import { opensNodePorts } from './proxy-settings'
import { dropPacket, failed, failureMessages, refused } from './replies'
import { type Destination, ruleKey } from './rules'
import { type IpvsConnection, serverAddress } from './virtual-servers'

const affinityMax = 4096
/** The port number that stands for an ICMP echo request (`ping`). */
const echoPort = 0

/** The translation that the rules chose for a connection. */
interface Flow {
  readonly backend: ServiceBackend
  readonly needsMasquerade: boolean
  /** The connection's IPVS entry. Undefined in the other proxy modes. */
  readonly connection: IpvsConnection | undefined
  /** The choice of the endpoint, for the lab. Undefined unless the first packet was traced. */
  readonly hop: ServiceHop | undefined
}

/** What the rules do with a packet that they send to no endpoint. */
type Verdict = 'unmatched' | 'refused' | 'dropped'

/**
 * Applies kube-proxy's Service rules to packets, as netfilter or IPVS does: selects an endpoint,
 * rewrites the destination (DNAT) and marks the packet for masquerading.
 */
export class ServiceNat {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork
  readonly #conntrack = new Conntrack<Flow>()

  constructor(env: ProcessEnv, kernel: KernelNetwork) {
    this.#env = env
    this.#kernel = kernel
  }

  /**
   * Passes a packet to `deliver`, with its destination rewritten to an endpoint, or unchanged if no
   * rule matches. `isOwn` is true if the destination is an address of this machine.
   */
  forward(
    packet: Packet,
    isOwn: boolean,
    deliver: (packet: Packet) => Future<PacketReply>,
  ): Future<PacketReply> {
    const { clock } = this.#env
    // The rules apply only to a connection's first packet.
    const established = this.#conntrack.find(packet, clock.monotonic())
    const flow = established ?? this.#applyRules(packet, isOwn)
    if (flow === 'refused') return Future.resolved(refused)
    if (flow === 'dropped') return dropPacket(this.#env, packet)
    if (flow === 'unmatched') return deliver(packet)
    const { backend, needsMasquerade, connection, hop } = flow
    if (hop) packet.trace?.add(hop)
    this.#conntrack.track(packet, clock.monotonic(), flow)
    const { fromInternet: _, ...inside } = packet
    const { http, protocolMessage } = packet.payload
    const { servers } = this.#kernel
    if (connection) servers.count(connection, (http?.body ?? protocolMessage?.text ?? '').length)
    const result = new Future<PacketReply>()
    deliver({
      ...inside,
      ip: backend.ip,
      port: backend.port,
      translated: true,
      ...(needsMasquerade ? { masquerade: 'due' as const } : {}),
    }).onDone((reply) => {
      const bytes = reply.type === 'answer' ? reply.response.body.length : 0
      if (connection) servers.close(connection, clock.monotonic(), bytes)
      if (reply.type === 'failed') this.#conntrack.delete(packet)
      result.resolve(established && isServerGone(reply) ? failed(failureMessages.reset) : reply)
    })
    return result
  }

  /** Undefined unless a TCP packet is for a Service's address, and for none of its ports. */
  missingPortHop({ ip, port, payload }: Packet): ServiceHop | undefined {
    const { rules } = this.#kernel
    if (protocolNameOf(payload) !== 'TCP' || port === echoPort) return undefined
    const all = rules.has(ip) && !rules.byAddress(ip, port, 'TCP') ? rules.allAt(ip) : []
    if (!all[0]) return undefined
    const { service, reach } = all[0]
    return {
      type: 'service',
      machine: this.#env.self.machine,
      service,
      reach,
      address: withPort(ip, port),
      endpoints: [],
      ports: all.filter((rule) => rule.service === service).map((rule) => portLabel(rule.port)),
      fault: 'no port',
    }
  }

  /** Applies the rules to a new connection. */
  #applyRules(packet: Packet, isOwn: boolean): Flow | Verdict {
    const { rules, proxy } = this.#kernel
    if (rules.isEmpty) return 'unmatched'
    const { ip, port, payload, trace } = packet
    const protocol = protocolNameOf(payload)
    const isNodePort = isOwn && opensNodePorts(proxy, ip)
    const destination =
      rules.byAddress(ip, port, protocol) ??
      (isNodePort ? rules.byNodePort(port, protocol, ip) : undefined)
    if (!destination)
      return isOwn || packet.fromInternet === 'stray' ? 'unmatched' : this.#handleUnmatched(packet)
    if (isUnreachableFromInternet(destination, packet)) return 'unmatched'
    const backends = this.#backends(destination, packet)
    const [backend, byAffinity] = this.#choose(destination, backends, packet)
    const fault = faultOf(destination, packet.source, backend)
    const hop: ServiceHop | undefined = trace && {
      type: 'service',
      machine: this.#env.self.machine,
      service: destination.service,
      reach: destination.reach,
      address: withPort(ip, port),
      endpoints: backends.map(nameOf),
      ...(fault || !backend
        ? { fault: fault ?? 'no endpoints' }
        : { chosen: nameOf(backend), to: serverAddress(backend) }),
      ...(this.#isNarrowed(destination, backends) ? { isLocal: true } : {}),
      ...(byAffinity ? { isKept: byAffinity } : {}),
    }
    if (fault || !backend) {
      if (hop) trace?.add(hop)
      // IPVS rejects connections to a cluster IP without real servers, whatever the reason.
      const isRefused = proxy.mode === 'ipvs' && destination.reach === 'clusterIP'
      return fault === 'no endpoints' || isRefused ? 'refused' : 'dropped'
    }
    const needsMasquerade =
      backend.ip === packet.source || (destination.reach !== 'clusterIP' && !destination.isLocal)
    const connection = proxy.mode === 'ipvs' ? this.#openIpvsConnection(packet, backend) : undefined
    return { backend, needsMasquerade, connection, hop }
  }

  /**
   * Handles a packet that matches no rule. IPVS and nftables reject a wrong port of a Service IP.
   * iptables has no rule for that.
   */
  #handleUnmatched(packet: Packet): Verdict {
    const { proxy, rules } = this.#kernel
    const { ip, port, trace } = packet
    const { machine } = this.#env.self
    // In IPVS mode, Service IPs are bound to the machine's `kube-ipvs0` interface.
    const isOwn = ipvsRules(this.#kernel)?.has(ip) === true
    if (isOwn || (proxy.mode === 'nftables' && rules.has(ip, 'clusterIP'))) {
      trace?.add(this.missingPortHop(packet) ?? { type: 'server', machine, port, fault: 'refused' })
      return isOwn || port !== echoPort ? 'refused' : 'dropped'
    }
    return 'unmatched'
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

  #backends(destination: Destination, packet: Packet): readonly ServiceBackend[] {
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

  /** Whether a `Local` traffic policy has excluded endpoints on other nodes. */
  #isNarrowed({ isLocal, endpoints }: Destination, backends: readonly ServiceBackend[]): boolean {
    return isLocal && backends.length < endpoints.clusterEndpoints(this.#kernel.topology).length
  }

  #choose(
    { service, port, affinitySeconds }: Destination,
    backends: readonly ServiceBackend[],
    { source: client, ip, port: virtualPort, payload }: Packet,
  ): readonly [backend: ServiceBackend | undefined, byAffinity: boolean] {
    if (backends.length === 0) return [undefined, false]
    const { rules, proxy, servers } = this.#kernel
    const { affinity } = rules
    const now = this.#env.clock.monotonic()
    const isIpvs = proxy.mode === 'ipvs'
    const virtual = isIpvs ? ruleKey(ip, virtualPort, protocolNameOf(payload)) : ''
    const pickBackend = () =>
      isIpvs
        ? servers.choose(proxy.scheduler, backends, { key: virtual, client, address: ip, now })
        : (backends[this.#env.random.below(backends.length)] as ServiceBackend)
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

  #openIpvsConnection(
    { source, ip, port, payload }: Packet,
    backend: ServiceBackend,
  ): IpvsConnection {
    const connection = {
      protocol: transportOf(payload),
      virtual: withPort(ip, port),
      server: serverAddress(backend),
      startedAt: this.#env.clock.monotonic(),
    }
    return this.#kernel.servers.open(connection, source)
  }
}

/** Whether a reply shows that the server has exited. Its kernel then closed its connections. */
const isServerGone = (reply: PacketReply): boolean =>
  reply.type === 'failed' &&
  (reply.error === failureMessages.refused || reply.error === failureMessages['no route'])

function faultOf(
  { allowed, endpoints }: Destination,
  source: string,
  backend: ServiceBackend | undefined,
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

function nameOf({ ip, port, endpoint }: ServiceBackend): string {
  const { kind, namespace, name } = endpoint.targetRef ?? {}
  return kind === 'Pod' ? `${namespace}/${name}` : withPort(ip, port)
}
