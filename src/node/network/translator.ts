import { isInRange, withPort } from '../../api/machinery/address-range'
import type { ServiceHop } from '../../lab/hops'
import type { ProcessEnv } from '../../sim/process'
import { seconds } from '../../sim/time'
import { transportOf } from '../../userland/net/network'
import { Conntrack } from './conntrack'
import type { Backend } from './endpoints'
import { type KernelNetwork, virtualRules } from './kernel'
import { type Packet, protocolNameOf } from './packet'
import { opensNodePorts } from './proxy-settings'
import { type Destination, ruleKey } from './rules'
import { type Connection, serverText } from './virtual-servers'

const affinityMax = 4096
/** What asks there is no connection but an ICMP echo: `ping`. */
const echoPort = 0

/** What the rules that kube-proxy left in a kernel do with a packet. */
export class Translator {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork
  readonly #conntrack = new Conntrack()
  /** What IPVS noted of the packet that was translated last. */
  opened: Connection | undefined

  constructor(env: ProcessEnv, kernel: KernelNetwork) {
    this.#env = env
    this.#kernel = kernel
  }

  /** The packet with a new destination, or as it was when no rule is about it. */
  translate(packet: Packet, isOwn: boolean): Packet | 'refused' | 'dropped' {
    const { rules, proxy } = this.#kernel
    this.opened = undefined
    if (rules.isEmpty) return packet
    const { ip, port, question } = packet
    const protocol = protocolNameOf(question)
    const isNodePort = isOwn && opensNodePorts(proxy, ip)
    const destination =
      rules.byAddress(ip, port, protocol) ??
      (isNodePort ? rules.byNodePort(port, protocol, ip) : undefined)
    if (!destination) return isOwn || packet.foreign === 'stray' ? packet : this.#unserved(packet)
    if (isHidden(destination, packet)) return packet
    const backends = this.#backends(destination, packet)
    const now = this.#env.clock.monotonic()
    const flow = this.#conntrack.find(packet, now)
    const known = flow && backends.find((each) => serverText(each) === serverText(flow.backend))
    const [backend, isKept] = known ? [known, false] : this.#choose(destination, backends, packet)
    const fault = faultOf(destination, packet.source, backend)
    packet.way?.add({
      type: 'service',
      machine: this.#env.self.machine,
      service: destination.service,
      reach: destination.reach,
      address: withPort(ip, port),
      endpoints: backends.map(nameOf),
      ...(fault || !backend
        ? { fault: fault ?? 'no endpoints' }
        : { chosen: nameOf(backend), to: serverText(backend) }),
      ...(isKept ? { isKept } : {}),
    })
    if (fault || !backend) {
      // IPVS refuses for an address without servers, whatever the reason.
      const isRefused = proxy.mode === 'ipvs' && destination.reach === 'clusterIP'
      return fault === 'no endpoints' || isRefused ? 'refused' : 'dropped'
    }
    if (proxy.mode === 'ipvs') this.#open(packet, backend, known && flow.connection)
    this.#conntrack.note(packet, now, { backend, connection: this.opened })
    const { foreign: _, ...inside } = packet
    const isMasked =
      backend.ip === packet.source || (destination.reach !== 'clusterIP' && !destination.isLocal)
    return {
      ...inside,
      ip: backend.ip,
      port: backend.port,
      translated: true,
      ...(isMasked ? { masquerade: 'due' as const } : {}),
    }
  }

  /** How many endpoints of a service are on this node. */
  localEndpoints(service: string): number {
    return this.#kernel.rules.endpoints(service)?.on(this.#kernel.place.node).length ?? 0
  }

  /** To an address of a service, but no port of it, or to one that no service has. */
  #unserved(packet: Packet): Packet | 'refused' | 'dropped' {
    const { proxy, rules } = this.#kernel
    const { ip, port, way } = packet
    const { machine } = this.#env.self
    // The machine has them itself, on the device that IPVS needs.
    const isOwn = virtualRules(this.#kernel)?.has(ip) === true
    if (isOwn || (proxy.mode === 'nftables' && rules.has(ip, 'clusterIP'))) {
      way?.add({ type: 'server', machine, port, fault: 'refused' })
      return isOwn || port !== echoPort ? 'refused' : 'dropped'
    }
    if (proxy.mode !== 'nftables') return packet
    const isService = proxy.serviceRanges?.some((range) => isInRange(range, ip)) === true
    if (!isService) return packet
    way?.add({ type: 'route', machine, address: ip, fault: 'no route' })
    return 'dropped'
  }

  /** Pods and the machine itself come to an external address as if from inside. */
  #isInside({ source, isGuest }: Packet, { reach }: Destination): boolean {
    if (isGuest) return reach !== 'nodePort'
    const { ip6, pods, proxy, routes } = this.#kernel
    if (source === this.#env.self.ip || source === ip6 || pods.has(source)) return true
    // IPVS leads pods of other machines on, too, but the answers don't find back to them.
    return proxy.mode !== 'ipvs' && routes.machineOf(source) !== undefined
  }

  #backends(destination: Destination, packet: Packet): readonly Backend[] {
    const { endpoints, isLocal, reach, isExposed } = destination
    const { place, proxy } = this.#kernel
    if (!isLocal) return endpoints.near(place)
    const isOutside = reach !== 'clusterIP'
    if (proxy.mode !== 'ipvs') {
      const isShortened = isOutside && this.#isInside(packet, destination)
      return isShortened ? endpoints.near(place) : endpoints.on(place.node)
    }
    // An address has one list of servers for everybody: those elsewhere only where none is here.
    const here = endpoints.on(place.node)
    if (here.length > 0) return here
    const isAnswered = isOutside ? this.#isInside(packet, destination) : isExposed
    return isAnswered ? endpoints.near(place) : here
  }

  #choose(
    { service, port, affinitySeconds }: Destination,
    backends: readonly Backend[],
    { source: client, ip, port: asked, question }: Packet,
  ): readonly [backend: Backend | undefined, isKept: boolean] {
    if (backends.length === 0) return [undefined, false]
    const { rules, proxy, servers } = this.#kernel
    const { affinity } = rules
    const now = this.#env.clock.monotonic()
    const isVirtual = proxy.mode === 'ipvs'
    const virtual = isVirtual ? ruleKey(ip, asked, protocolNameOf(question)) : ''
    const anyone = () =>
      isVirtual
        ? servers.choose(proxy.scheduler, backends, { key: virtual, client, address: ip, now })
        : (backends[this.#env.random.below(backends.length)] as Backend)
    if (affinitySeconds === 0) return [anyone(), false]
    // IPVS remembers clients for each address of a service, the others for all of them together.
    const key = isVirtual ? `${virtual}|${client}` : `${service}:${port.name ?? ''}|${client}`
    const last = affinity.get(key)
    const kept =
      last && last.until > now
        ? backends.find((backend) => serverText(backend) === last.backend)
        : undefined
    const backend = kept ?? anyone()
    // The time begins anew with each connection; who was there longest ago is forgotten first.
    affinity.delete(key)
    if (affinity.size >= affinityMax) affinity.delete(affinity.keys().next().value ?? '')
    const until = now + seconds(affinitySeconds)
    affinity.set(key, { backend: serverText(backend), until })
    return [backend, kept !== undefined]
  }

  #open(
    { source, ip, port, question }: Packet,
    backend: Backend,
    known: Connection | undefined,
  ): void {
    const made = {
      protocol: transportOf(question),
      virtual: withPort(ip, port),
      server: serverText(backend),
      began: this.#env.clock.monotonic(),
    }
    const bytes = (question.http?.body ?? question.talk?.text ?? '').length
    const { servers } = this.#kernel
    this.opened = known ?? servers.open(made, source)
    servers.count(this.opened, bytes)
  }
}

function faultOf(
  { allowed, endpoints }: Destination,
  source: string,
  backend: Backend | undefined,
): ServiceHop['fault'] {
  if (allowed && !allowed.some((range) => isInRange(range, source))) return 'not allowed'
  if (backend) return undefined
  return endpoints.hasSome ? 'none here' : 'no endpoints'
}

/** Whether the internet has no way to an address that the node knows. */
const isHidden = ({ reach }: Destination, { foreign }: Packet): boolean =>
  (foreign !== undefined && reach === 'clusterIP') || (foreign === 'stray' && reach === 'balancer')

function nameOf({ ip, port, endpoint }: Backend): string {
  const { kind, namespace, name } = endpoint.targetRef ?? {}
  return kind === 'Pod' ? `${namespace}/${name}` : withPort(ip, port)
}
