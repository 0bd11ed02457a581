import type { ConfigMap, Service } from '../../../api/generated/core-v1'
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { keyOf } from '../../../api/object'
import { CONFIGMAPS, SECRETS, SERVICES } from '../../../api/resources'
import { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import { recordComponentGap } from '../../../sim/notices'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { goQuote } from '../../../std/go-text'
import { addressesOf, wantsBalancer } from '../manager/load-balancer-spec'
import { reportUnsimulatedAnnotations } from '../unsimulated-annotations'
import { metallbAccount } from './account'
import { type Assignment, allocate, formatIps, metallbAnnotations } from './allocator'
import { log, logStart } from './log'
import {
  type AddressPool,
  type MetallbConfig,
  parseConfig,
  parsePools,
  poolConfigMap,
} from './pool'
import { IPADDRESSPOOLS, poolAnnotation, usesResources } from './resources'
import { serveProbes, serveWebhook } from './servers'

/**
 * MetalLB's controller. It assigns addresses from its pools to Services of type LoadBalancer, in
 * clusters without a cloud provider.
 */
export function metallbController(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => new MetallbController(env, server, context)
}

class MetallbController implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #context: PodProgramContext
  readonly #queue: WorkQueue
  /**
   * The addresses assigned to each Service, by `namespace/name`. Includes assignments that the
   * informer cache doesn't show yet.
   */
  readonly #assigned = new Map<string, Assignment>()
  #pools: readonly AddressPool[] = []

  constructor(env: ProcessEnv, server: string, context: PodProgramContext) {
    this.#env = env
    this.#context = context
    const identity = metallbAccount('controller')
    this.#client = new ApiClient(env, { server, identity, userAgent: 'metallb-controller' })
    this.#recorder = new EventRecorder(env, this.#client, 'metallb-controller')
    this.#queue = new WorkQueue(env)
    this.#informers = new InformerSet(env, this.#client)
    this.#services = this.#informers.for<Service>(SERVICES).store
  }

  start(): void {
    logStart(this.#env)
    const enqueue = (service: Service) => {
      const key = keyOf(service)
      // A Service with a `loadBalancerClass` gets its address from another controller.
      if (service.spec?.loadBalancerClass !== undefined) return
      const ips = addressesOf(service)
      if (ips.length > 0 && !this.#assigned.has(key)) this.#assigned.set(key, { service, ips })
      if (wantsBalancer(service) || this.#assigned.has(key)) this.#queue.add(key)
    }
    this.#services.addHandler({
      onAdd: enqueue,
      onUpdate: enqueue,
      onDelete: (service) => this.#assign({ service, ips: [] }),
    })
    serveProbes(this.#env, this.#context)
    this.#watchPools()
    reportUnsimulatedAnnotations(this.#services, this.#recorder, metallbAnnotations)
    this.#informers.start()
    this.#env.spawn(this.#work())
  }

  #watchPools(): void {
    const { namespace, name } = poolConfigMap
    if (usesResources(this.#context)) {
      const { store } = this.#informers.for(IPADDRESSPOOLS, { namespace })
      serveWebhook(this.#env, this.#context, () => store.values())
      const load = () => this.#loadConfig(parsePools(store.values()))
      store.addHandler({ onAdd: load, onUpdate: load, onDelete: load })
      return
    }
    const where = { namespace, fieldSelector: `metadata.name=${name}` }
    const load = ({ data }: ConfigMap) => this.#loadConfig(parseConfig(data?.config ?? ''))
    this.#informers.for(CONFIGMAPS, where).store.addHandler({ onAdd: load, onUpdate: load })
  }

  /** Loads the pools. If the configuration is invalid, the last valid one stays in effect. */
  #loadConfig(config: MetallbConfig | string): void {
    const report = (level: 'warn' | 'error', msg: string) =>
      log(this.#env, 'main.go:140', { level, msg, op: 'setConfig' })
    if (typeof config === 'string') {
      report('error', config)
      return
    }
    const gap = ignoredOptions(config.unsimulated, 'field', 'field')
    if (gap) report('warn', recordComponentGap(this.#env, gap))
    this.#pools = config.pools
    for (const service of this.#services.values()) {
      if (wantsBalancer(service)) this.#queue.add(keyOf(service))
    }
  }

  /** Records a Service's addresses. If it had others, the Services without an address retry. */
  #assign(assignment: Assignment): void {
    const key = keyOf(assignment.service)
    const old = this.#assigned.get(key)
    if (assignment.ips.length > 0) this.#assigned.set(key, assignment)
    else this.#assigned.delete(key)
    if (!old || (old.ips.join() === assignment.ips.join() && old.service === assignment.service)) {
      return
    }
    for (const service of this.#services.values()) {
      const isPending = wantsBalancer(service) && !this.#assigned.has(keyOf(service))
      if (isPending) this.#queue.add(keyOf(service))
    }
  }

  *#work(): Task<void> {
    yield* this.#informers.waitForCacheSync()
    // The speakers' pods mount this Secret: `CreateMlSecret`.
    const name = this.#context.container.env.METALLB_ML_SECRET_NAME
    const metadata = { name: name ?? '', namespace: poolConfigMap.namespace }
    if (name)
      yield* this.#client.create(SECRETS, {
        metadata,
        stringData: { secretkey: this.#context.pod.uid },
      })
    startWorkers(this.#env, this.#queue, 1, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const service = this.#services.get(key)
    if (!service) return synced
    if (!wantsBalancer(service)) return yield* this.#write({ service, ips: [] }, undefined)
    const others = [...this.#assigned].flatMap(([other, found]) => (other === key ? [] : found))
    const current = { service, ips: this.#assigned.get(key)?.ips ?? [] }
    const allocation = allocate(current, this.#pools, others)
    if (typeof allocation === 'string') {
      const message = `Failed to allocate IP for ${goQuote(key)}: ${allocation}`
      this.#recorder.event(service, 'Warning', 'AllocationFailed', message)
      const fields = { error: allocation, msg: 'IP allocation failed', op: 'allocateIPs' }
      log(this.#env, 'service.go:179', { level: 'error', ...fields })
      return yield* this.#write({ service, ips: [] }, undefined)
    }
    return yield* this.#write({ service, ips: allocation.ips }, allocation.pool)
  }

  /** Writes a Service's addresses to its status. `pool` is undefined if it has none. */
  *#write({ service, ips }: Assignment, pool: string | undefined): Task<SyncResult> {
    this.#assign({ service, ips })
    if (ips.join() === addressesOf(service).join()) return synced
    if (pool !== undefined) this.#env.causes.decide({ saw: 'found a free address in its pool' })
    const { [poolAnnotation]: _, ...others } = service.metadata.annotations ?? {}
    const annotations = pool === undefined ? others : { ...others, [poolAnnotation]: pool }
    const ingress = ips.map((ip) => ({ ip, ipMode: 'VIP' }))
    const written = yield* this.#client.updateStatus(SERVICES, {
      ...service,
      metadata: { ...service.metadata, annotations },
      status: { ...service.status, loadBalancer: ingress.length > 0 ? { ingress } : {} },
    })
    if (!written.ok) return ignoreNotFound(written)
    if (pool !== undefined) {
      this.#recorder.event(service, 'Normal', 'IPAllocated', `Assigned IP ${formatIps(ips)}`)
      const msg = 'IP address assigned by controller'
      log(this.#env, 'service.go:186', { event: 'ipAllocated', ip: ips, msg })
    }
    return synced
  }
}
