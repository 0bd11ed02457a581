import type { Node, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { isReady } from '../../../api/machinery/conditions'
import { owningServiceKey } from '../../../api/machinery/endpoint-slice'
import { goQuote } from '../../../api/machinery/go-text'
import { keyOf } from '../../../api/object'
import { ENDPOINTSLICES, NODES, SERVICES } from '../../../api/resources'
import { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import type { Process, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { hash32 } from '../../../sim/random'
import type { Task } from '../../../sim/task'
import { addressesOf, wantsBalancer } from '../manager/load-balancer-spec'
import type { PublicRoutes } from '../provider/account'
import { metallbAccount } from './account'

const serviceIndex = 'service'
const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'

/**
 * MetalLB's speaker in layer 2 mode. For each Service of type LoadBalancer, one node announces the
 * Service's addresses.
 */
export function metallbSpeaker(server: string, network: PublicRoutes): ProcessFactory {
  return (env) => new MetallbSpeaker(env, server, network)
}

class MetallbSpeaker implements Process {
  readonly #env: ProcessEnv
  readonly #network: PublicRoutes
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #nodes: Reflector<Node>
  readonly #slices: Reflector<EndpointSlice>
  /** The addresses that this node announces, by the Service's `namespace/name`. */
  readonly #announced = new Map<string, readonly string[]>()
  #hasSynced = false

  constructor(env: ProcessEnv, server: string, network: PublicRoutes) {
    this.#env = env
    this.#network = network
    const identity = metallbAccount('speaker')
    const client = new ApiClient(env, { server, identity, userAgent: 'metallb-speaker' })
    this.#recorder = new EventRecorder(env, client, 'metallb-speaker')
    this.#informers = new InformerSet(env, client)
    this.#services = this.#informers.for<Service>(SERVICES).store
    this.#nodes = this.#informers.for<Node>(NODES).store
    this.#slices = this.#informers.for<EndpointSlice>(ENDPOINTSLICES).store
  }

  start(): void {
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
    this.#informers.start()
    this.#env.spawn(this.#initialSync())
  }

  *#initialSync(): Task<void> {
    yield* this.#informers.waitForCacheSync()
    this.#hasSynced = true
    this.#syncAll()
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
    const speaker = service && addresses[0] ? this.#speakerOf(service, addresses[0]) : undefined
    const before = this.#announced.get(key) ?? []
    // Withdraw an address only if no node should announce it for this Service, and only this node's
    // own route: another node may already announce the address, possibly for a different Service.
    const hasNoSpeaker = speaker === undefined
    for (const address of before) {
      if (hasNoSpeaker || !addresses.includes(address)) this.#network.withdraw(address, localNode)
    }
    if (speaker !== localNode || !service) {
      this.#announced.delete(key)
      return
    }
    const added = addresses.filter((address) => !before.includes(address))
    this.#announced.set(key, addresses)
    if (added.length === 0) return
    for (const address of added) this.#network.publish(address, { machine: localNode })
    const message = `announcing from node ${goQuote(localNode)} with protocol "layer2"`
    this.#recorder.event(service, 'Normal', 'nodeAssigned', message)
  }

  /**
   * Elects the node that announces an address: the eligible node with the lowest hash, so that all
   * speakers agree. MetalLB's `ShouldAnnounce`. Undefined if the Service has no ready endpoints or
   * no node is eligible.
   */
  #speakerOf(service: Service, address: string): string | undefined {
    const serving = new Set<string>()
    for (const { endpoints = [] } of this.#slices.byIndex(serviceIndex, keyOf(service))) {
      for (const { nodeName, conditions } of endpoints) {
        if (conditions?.ready !== false) serving.add(nodeName ?? '')
      }
    }
    if (serving.size === 0) return undefined
    const isLocal = service.spec?.externalTrafficPolicy === 'Local'
    let first: { readonly name: string; readonly hash: number } | undefined
    for (const node of this.#nodes.values()) {
      const { name } = node.metadata
      if (!canAnnounce(node) || (isLocal && !serving.has(name))) continue
      const hash = hash32(`${name}#${address}`)
      if (!first || hash < first.hash) first = { name, hash }
    }
    return first?.name
  }
}

function canAnnounce(node: Node): boolean {
  return isReady(node) && node.metadata.labels?.[excludeLabel] === undefined
}
