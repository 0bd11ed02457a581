import type { ConfigMap, Service } from '../../../api/generated/core-v1'
import { goQuote } from '../../../api/machinery/go-text'
import { keyOf } from '../../../api/object'
import { CONFIGMAPS, SERVICES } from '../../../api/resources'
import { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Process, ProcessEnv, ProcessFactory } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { addressesOf, familiesOf, wantsBalancer } from '../manager/load-balancer-spec'
import { metallbAccount } from './account'
import { poolAddresses, poolConfigMap } from './pool'

/**
 * MetalLB's controller. It assigns addresses from a pool to Services of type LoadBalancer, in
 * clusters without a cloud provider.
 */
export function metallbController(server: string): ProcessFactory {
  return (env) => new MetallbController(env, server)
}

class MetallbController implements Process {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #config: Reflector<ConfigMap>
  readonly #queue: WorkQueue
  /**
   * The addresses assigned to each Service, by `namespace/name`. Includes assignments that the
   * informer cache doesn't show yet.
   */
  readonly #assigned = new Map<string, readonly string[]>()

  constructor(env: ProcessEnv, server: string) {
    this.#env = env
    const identity = metallbAccount('controller')
    this.#client = new ApiClient(env, { server, identity, userAgent: 'metallb-controller' })
    this.#recorder = new EventRecorder(env, this.#client, 'metallb-controller')
    this.#queue = new WorkQueue(env)
    this.#informers = new InformerSet(env, this.#client)
    this.#services = this.#informers.for<Service>(SERVICES).store
    const where = {
      namespace: poolConfigMap.namespace,
      fieldSelector: `metadata.name=${poolConfigMap.name}`,
    }
    this.#config = this.#informers.for<ConfigMap>(CONFIGMAPS, where).store
  }

  start(): void {
    const enqueue = (service: Service) => {
      const addresses = addressesOf(service)
      if (addresses.length > 0) this.#assigned.set(keyOf(service), addresses)
      const desiredCount = wantsBalancer(service) ? familiesOf(service).length : 0
      if (desiredCount !== addresses.length) this.#queue.add(keyOf(service))
    }
    const enqueueAll = () => {
      for (const service of this.#services.values()) enqueue(service)
    }
    this.#services.addHandler({
      onAdd: enqueue,
      onUpdate: enqueue,
      onDelete: (service) => {
        this.#assigned.delete(keyOf(service))
        enqueueAll()
      },
    })
    this.#config.addHandler({ onAdd: enqueueAll, onUpdate: enqueueAll })
    this.#informers.start()
    this.#env.spawn(this.#work())
  }

  *#work(): Task<void> {
    yield* this.#informers.waitForCacheSync()
    startWorkers(this.#env, this.#queue, 1, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const service = this.#services.get(key)
    if (!service) return synced
    if (!wantsBalancer(service)) {
      // A Service with a `loadBalancerClass` gets its address from another controller.
      if (service.spec?.type === 'LoadBalancer') return synced
      this.#assigned.delete(key)
      return yield* this.#write(service, [])
    }
    const addresses = this.#allocate(service)
    if (addresses === undefined) {
      const message = `Failed to allocate IP for ${goQuote(key)}: no available IPs`
      this.#recorder.event(service, 'Warning', 'AllocationFailed', message)
      return synced
    }
    if (addresses.join() === addressesOf(service).join()) return synced
    this.#assigned.set(key, addresses)
    this.#env.causes.decide({ saw: 'found a free address in its pool' })
    const written = yield* this.#write(service, addresses)
    if (written.ok) {
      const message = `Assigned IP [${addresses.map(goQuote).join(' ')}]`
      this.#recorder.event(service, 'Normal', 'IPAllocated', message)
    }
    return written
  }

  /**
   * Picks an address for each IP family of the Service, keeping those it already has. Undefined if
   * the pool has too few free addresses.
   */
  #allocate(service: Service): readonly string[] | undefined {
    const { ipFamilyPolicy, loadBalancerIP = '' } = service.spec ?? {}
    const current = this.#assigned.get(keyOf(service)) ?? []
    const taken = new Set([...this.#assigned.values()].flat())
    const [config] = [...this.#config.values()]
    const free = poolAddresses(config?.data?.config ?? '').filter((ip) => !taken.has(ip))
    const families = familiesOf(service)
    const found = families.flatMap((family) => {
      const isSameFamily = (ip: string) => ip.includes(':') === (family === 'IPv6')
      const isRequested = loadBalancerIP !== '' && isSameFamily(loadBalancerIP)
      const isSuitable = (ip: string) => (isRequested ? ip === loadBalancerIP : isSameFamily(ip))
      return current.find(isSameFamily) ?? free.find(isSuitable) ?? []
    })
    const required = ipFamilyPolicy === 'PreferDualStack' ? 1 : families.length
    return found.length >= required ? found : undefined
  }

  *#write(service: Service, ips: readonly string[]): Task<SyncResult> {
    const ingress = ips.map((ip) => ({ ip, ipMode: 'VIP' }))
    const status = { ...service.status, loadBalancer: ingress.length > 0 ? { ingress } : {} }
    const written = yield* this.#client.updateStatus(SERVICES, { ...service, status })
    return written.ok || isNotFound(written.error) ? synced : written
  }
}
