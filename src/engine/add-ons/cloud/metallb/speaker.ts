import type { Node, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { owningServiceKey } from '../../../api/networking/endpoint-slice'
import { keyOf } from '../../../api/object'
import { ENDPOINTSLICES, NODES, SERVICES } from '../../../api/resources'
import { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { hash32 } from '../../../sim/random'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import { addressesOf, wantsBalancer } from '../manager/load-balancer-spec'
import type { PublicRoutes } from '../provider/account'
import { metallbAccount } from './account'
import { log, logStart } from './log'
import { Memberlist, memberlistPort, probeTimeout } from './memberlist'
import { poolConfigMap } from './pool'
import { L2ADVERTISEMENTS, type MetallbObject, poolAnnotation, usesResources } from './resources'
import { serveProbes } from './servers'

const serviceIndex = 'service'
const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'
const probeInterval: Micros = seconds(1)

/** The network on which speakers announce addresses. */
interface Layer2Network {
  /** The machine through which traffic from outside arrives. */
  readonly router: string
  readonly routes: PublicRoutes
  readonly context: PodProgramContext
}

/**
 * MetalLB's speaker in layer 2 mode. For each Service of type LoadBalancer, one node announces the
 * Service's addresses.
 */
export function metallbSpeaker(server: string, network: Layer2Network): ProcessFactory {
  return (env) => new MetallbSpeaker(env, server, network)
}

class MetallbSpeaker implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #network: Layer2Network
  readonly #members: Memberlist
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #nodes: Reflector<Node>
  readonly #slices: Reflector<EndpointSlice>
  /** Undefined with a ConfigMap, whose pools are all announced. */
  readonly #advertisements: Reflector<MetallbObject> | undefined
  /** The addresses that this node announces, by the Service's `namespace/name`. */
  readonly #announced = new Map<string, readonly string[]>()
  /** The nodes whose speakers this one might replace, by the Service's `namespace/name`. */
  readonly #watched = new Map<string, readonly string[]>()
  #hasSynced = false

  constructor(env: ProcessEnv, server: string, network: Layer2Network) {
    this.#env = env
    this.#network = network
    this.#members = new Memberlist(env, () => this.#syncAll())
    const identity = metallbAccount('speaker')
    const client = new ApiClient(env, { server, identity, userAgent: 'metallb-speaker' })
    this.#recorder = new EventRecorder(env, client, 'metallb-speaker')
    this.#informers = new InformerSet(env, client)
    this.#services = this.#informers.for<Service>(SERVICES).store
    this.#nodes = this.#informers.for<Node>(NODES).store
    this.#slices = this.#informers.for<EndpointSlice>(ENDPOINTSLICES).store
    const { namespace } = poolConfigMap
    if (usesResources(network.context))
      this.#advertisements = this.#informers.for(L2ADVERTISEMENTS, { namespace }).store
  }

  start(): void {
    logStart(this.#env)
    this.#slices.addIndex(serviceIndex, owningServiceKey)
    const service = (one: Service) => this.#sync(keyOf(one))
    this.#services.addHandler({ onAdd: service, onUpdate: service, onDelete: service })
    const slice = (endpointSlice: EndpointSlice) => this.#sync(owningServiceKey(endpointSlice))
    this.#slices.addHandler({ onAdd: slice, onUpdate: slice, onDelete: slice })
    this.#nodes.addHandler({
      onAdd: () => this.#syncAll(),
      onUpdate: (node, old) => {
        if (canAnnounce(node) !== canAnnounce(old)) this.#syncAll()
      },
      onDelete: () => this.#syncAll(),
    })
    const syncAll = () => this.#syncAll()
    this.#advertisements?.addHandler({ onAdd: syncAll, onUpdate: syncAll, onDelete: syncAll })
    serveProbes(this.#env, this.#network.context)
    this.#informers.start()
    this.#env.spawn(this.#run())
  }

  *#run(): Task<void> {
    yield* this.#informers.waitForCacheSync()
    this.#hasSynced = true
    this.#members.listen()
    this.#syncAll()
    for (;;) {
      this.#members.probe(new Set([...this.#watched.values()].flat()))
      yield* wait(this.#env.clock.sleep(probeInterval, 'metallb.probe'))
      this.#announce()
    }
  }

  #syncAll(): void {
    for (const key of new Set([...this.#announced.keys(), ...this.#loadBalancerKeys()]))
      this.#sync(key)
  }

  *#loadBalancerKeys(): Generator<string> {
    for (const service of this.#services.values()) if (wantsBalancer(service)) yield keyOf(service)
  }

  #sync(key: string): void {
    if (!this.#hasSynced) return
    const service = this.#services.get(key)
    const addresses = service && wantsBalancer(service) ? addressesOf(service) : []
    const localNode = this.#env.self.machine
    const ranked =
      service && addresses[0] && this.#isAdvertised(service)
        ? this.#rank(service, addresses[0])
        : []
    const position = ranked.indexOf(localNode)
    const elected = ranked.findIndex((node) => node === localNode || this.#members.isAlive(node))
    // A speaker needs the state of only those ahead of it, back to the nearest one that is alive.
    const ahead = ranked.slice(0, Math.max(0, position))
    const nearest = ahead.findLastIndex((node) => this.#members.isAlive(node))
    if (ahead.length > 0) this.#watched.set(key, ahead.slice(Math.max(0, nearest)))
    else this.#watched.delete(key)
    const before = this.#announced.get(key) ?? []
    const isElected = service !== undefined && position >= 0 && position === elected
    if (isElected) this.#announced.set(key, addresses)
    else this.#announced.delete(key)
    // An address that moves to another node keeps its route until that node announces it.
    const isNeeded = (address: string) =>
      (ranked.length > 0 && addresses.includes(address)) ||
      [...this.#announced.values()].flat().includes(address)
    for (const address of before) {
      if (!isNeeded(address)) this.#network.routes.withdraw(address, localNode)
    }
    if (before.some((address) => !isElected || !addresses.includes(address))) {
      const [msg, reason] = ['withdrawing service announcement', withdrawalReason(service, before)]
      log(this.#env, 'main.go:464', { event: 'serviceWithdrawn', ip: before, msg, reason })
    }
    if (!isElected || addresses.every((address) => before.includes(address))) return
    this.#announce()
    const message = `announcing from node ${goQuote(localNode)} with protocol "layer2"`
    this.#recorder.event(service, 'Normal', 'nodeAssigned', message)
    const fields = { ips: addresses, msg: 'service has IP, announcing', protocol: 'layer2' }
    log(this.#env, 'main.go:420', { event: 'serviceAnnounced', ...fields })
  }

  #isAdvertised({ metadata }: Service): boolean {
    const pool = metadata.annotations?.[poolAnnotation] ?? ''
    const selects = ({ spec }: MetallbObject) =>
      !spec?.ipAddressPools?.length || spec.ipAddressPools.includes(pool)
    return !this.#advertisements || [...this.#advertisements.values()].some(selects)
  }

  /** Points the router to this node for its addresses, like a gratuitous ARP. It needs the link. */
  #announce(): void {
    const { routes, router } = this.#network
    const { machine } = this.#env.self
    const unrouted = () =>
      [...this.#announced.values()].flat().filter((ip) => routes.routeOf(ip)?.machine !== machine)
    if (unrouted().length === 0) return
    const to = `${router}:${memberlistPort}`
    this.#env.network.call(to, 'arp', probeTimeout, 'metallb.announce').onDone((result) => {
      // The router has no server on that port, so a refusal shows that the packet arrived.
      if (!result.ok && result.error !== 'refused') return
      for (const address of unrouted()) routes.publish(address, { machine })
    })
  }

  /**
   * Ranks the nodes that may announce an address by a hash, so that all speakers agree. The first
   * one whose speaker is alive announces it, as in MetalLB's `ShouldAnnounce`. Empty if the Service
   * has no serving endpoints.
   */
  #rank(service: Service, address: string): readonly string[] {
    const serving = new Set<string>()
    for (const { endpoints } of this.#slices.byIndex(serviceIndex, keyOf(service))) {
      for (const { nodeName, conditions } of endpoints ?? []) {
        if (conditions?.ready !== false || conditions.serving) serving.add(nodeName ?? '')
      }
    }
    if (serving.size === 0) return []
    const isLocal = service.spec?.externalTrafficPolicy === 'Local'
    return [...this.#nodes.values()]
      .filter((node) => canAnnounce(node) && (!isLocal || serving.has(node.metadata.name)))
      .map(({ metadata: { name } }) => ({ name, hash: hash32(`${name}#${address}`) }))
      .sort((a, b) => a.hash - b.hash)
      .map(({ name }) => name)
  }
}

/** In layer 2 mode, MetalLB also gives `notOwner` for a Service without endpoints. */
function withdrawalReason(service: Service | undefined, announced: readonly string[]): string {
  if (!service) return 'serviceDeleted'
  if (!wantsBalancer(service)) return 'notLoadBalancer'
  const addresses = addressesOf(service)
  if (addresses.length === 0) return 'noIPAllocated'
  return addresses.join() === announced.join() ? 'notOwner' : 'loadBalancerIPChanged'
}

const canAnnounce = ({ metadata }: Node): boolean => metadata.labels?.[excludeLabel] === undefined
