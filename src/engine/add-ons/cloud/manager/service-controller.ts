import type { Node, Service } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf, splitKey } from '../../../api/object'
import { SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { explain, withCause } from '../../../client/decisions'
import type { EventRecorder, EventType } from '../../../client/event-recorder'
import { isNotFound, syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { formatProviderError, isProviderNotFound } from '../provider/client'
import { reportUnsimulatedAnnotations } from '../unsimulated-annotations'
import type { CloudContext, CloudController } from './context'
import {
  balancerAnnotations,
  balancerChange,
  cleanupFinalizer,
  isTarget,
  loadBalancerNameOf,
  loadBalancerSpecOf,
  needsCleanup,
  wantsBalancer,
} from './load-balancer-spec'

const retries = { first: seconds(5), max: seconds(300) }
/** The default of --concurrent-service-syncs. */
const workers = 1
/**
 * The only key of the node queue: any change to the set of target nodes syncs all load balancers.
 */
const nodesKey = 'nodes'

/**
 * The cloud-controller-manager's service controller (upstream's `syncLoadBalancerIfNeeded`). It
 * creates, updates and deletes the provider's load balancer for each Service of type LoadBalancer.
 */
export const serviceController: CloudController = (context) => {
  const services = new ServiceController(context)
  return () => services.run()
}

class ServiceController {
  readonly #context: CloudContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue
  readonly #nodeQueue: WorkQueue
  /** The last synced version of each Service that has a load balancer, by `namespace/name`. */
  readonly #balanced = new Map<string, Service>()
  #targets = ''

  constructor(context: CloudContext) {
    this.#context = context
    this.#client = context.client('service-controller')
    this.#recorder = context.recorder(this.#client, 'service-controller')
    this.#queue = new WorkQueue(context.env, retries)
    this.#nodeQueue = new WorkQueue(context.env, retries)
    context.services.addHandler({
      onAdd: (service) => {
        if (wantsBalancer(service) || needsCleanup(service)) this.#queue.add(keyOf(service))
      },
      onUpdate: (service, old) => this.#onServiceUpdate(service, old),
      onDelete: (service) => {
        if (this.#balanced.has(keyOf(service))) this.#queue.add(keyOf(service))
      },
    })
    reportUnsimulatedAnnotations(context.services, this.#recorder, balancerAnnotations)
    const enqueueNodeSync = () => this.#nodeQueue.add(nodesKey)
    context.nodes.addHandler({
      onAdd: enqueueNodeSync,
      onUpdate: (next, old) => {
        if (isTarget(next) !== isTarget(old)) enqueueNodeSync()
      },
      onDelete: enqueueNodeSync,
    })
  }

  run(): void {
    const { env } = this.#context
    this.#targets = this.#targetNames().join()
    startWorkers(env, this.#queue, workers, (key) => this.#sync(key))
    startWorkers(env, this.#nodeQueue, 1, () => this.#syncNodes())
  }

  #onServiceUpdate(service: Service, old: Service): void {
    const change = balancerChange(old, service)
    if (typeof change === 'object') this.#recordEvent(service, change.reason, change.message)
    if (change || needsCleanup(service)) this.#queue.add(keyOf(service))
  }

  #recordEvent(
    service: Service,
    reason: string,
    message: string,
    type: EventType = 'Normal',
  ): void {
    this.#recorder.event(service, type, reason, message)
  }

  #log(severity: 'I' | 'E', text: string): void {
    this.#context.env.note('program.output', `${severity} controller.go:402] ${text}`)
  }

  #targetNames(): string[] {
    const nodes: readonly Node[] = [...this.#context.nodes.values()]
    return nodes
      .filter(isTarget)
      .map(({ metadata }) => metadata.name)
      .sort()
  }

  *#sync(key: string): Task<SyncResult> {
    const service = this.#context.services.get(key)
    const before = this.#balanced.get(key)
    // The Service was deleted without cleanup, because the user removed its finalizer. Its load
    // balancer must still be deleted.
    if (before && before.metadata.uid !== service?.metadata.uid) {
      const error = yield* this.#deleteOrphan(before)
      if (error) {
        this.#recordEvent(
          before,
          'DeleteLoadBalancerFailed',
          `Error deleting load balancer: ${error}`,
        )
        return syncError(error)
      }
      this.#balanced.delete(key)
    }
    if (!service) return synced
    const isWanted = wantsBalancer(service) && !needsCleanup(service)
    const error = yield* isWanted ? this.#ensure(service) : this.#cleanUp(service)
    if (error === undefined) return synced
    const message = `Error syncing load balancer: ${error}`
    this.#recordEvent(service, 'SyncLoadBalancerFailed', message, 'Warning')
    this.#log('E', `error processing service ${key} (retrying with exponential backoff): ${error}`)
    return syncError(error)
  }

  *#ensure(service: Service): Task<string | undefined> {
    this.#balanced.set(keyOf(service), service)
    this.#log('I', `Ensuring load balancer for service ${keyOf(service)}`)
    this.#recordEvent(service, 'EnsuringLoadBalancer', 'Ensuring load balancer')
    const finalizerError = yield* this.#setFinalizer(service, true)
    if (finalizerError) return `failed to add load balancer cleanup finalizer: ${finalizerError}`
    let targets = this.#targetNames()
    if (targets.length === 0) this.#recordNoNodes(service)
    const { provider } = this.#context
    const saw = `saw that the Service ${service.metadata.name} had the type LoadBalancer`
    this.#context.env.causes.decide({ saw })
    let put = yield* provider.call('putBalancer', loadBalancerSpecOf(service, targets))
    // Creating a load balancer is slow, so repeat the call if the set of nodes changed in the
    // meantime.
    while (put.ok && targets.join() !== this.#targetNames().join()) {
      targets = this.#targetNames()
      put = yield* provider.call('putBalancer', loadBalancerSpecOf(service, targets))
    }
    if (!put.ok) return `failed to ensure load balancer: ${formatProviderError(put.error)}`
    this.#recordEvent(service, 'EnsuredLoadBalancer', 'Ensured load balancer')
    const { hostname, ips } = put.value
    const ingress = hostname ? [{ hostname }] : ips.map((ip) => ({ ip, ipMode: 'VIP' }))
    return yield* this.#writeIngress(service, ingress)
  }

  *#cleanUp(service: Service): Task<string | undefined> {
    const name = loadBalancerNameOf(service)
    const found = yield* this.#context.provider.call('getBalancer', { name })
    if (!found.ok && !isProviderNotFound(found.error)) {
      return `failed to check if load balancer exists before cleanup: ${formatProviderError(found.error)}`
    }
    if (found.ok) {
      this.#log('I', `Deleting existing load balancer for service ${keyOf(service)}`)
      this.#recordEvent(service, 'DeletingLoadBalancer', 'Deleting load balancer')
      const saw = `saw that the Service ${service.metadata.name} no longer needed a load balancer`
      this.#context.env.causes.decide({ saw })
      const deleted = yield* this.#context.provider.call('deleteBalancer', { name })
      if (!deleted.ok && !isProviderNotFound(deleted.error)) {
        return `failed to delete load balancer: ${formatProviderError(deleted.error)}`
      }
    }
    const finalizerError = yield* this.#setFinalizer(service, false)
    if (finalizerError) return `failed to remove load balancer cleanup finalizer: ${finalizerError}`
    this.#balanced.delete(keyOf(service))
    this.#recordEvent(service, 'DeletedLoadBalancer', 'Deleted load balancer')
    return yield* this.#writeIngress(service, undefined)
  }

  /**
   * Deletes the load balancer of a Service that no longer exists. Returns an error message on
   * failure.
   */
  *#deleteOrphan(service: Service): Task<string | undefined> {
    this.#recordEvent(service, 'DeletingLoadBalancer', 'Deleting load balancer')
    const name = loadBalancerNameOf(service)
    const deleted = yield* this.#context.provider.call('deleteBalancer', { name })
    if (!deleted.ok && !isProviderNotFound(deleted.error)) return formatProviderError(deleted.error)
    this.#recordEvent(service, 'DeletedLoadBalancer', 'Deleted load balancer')
    return undefined
  }

  *#setFinalizer(service: Service, isWanted: boolean): Task<string | undefined> {
    const { finalizers = [], uid } = service.metadata
    if (finalizers.includes(cleanupFinalizer) === isWanted) return undefined
    const field = isWanted ? 'finalizers' : '$deleteFromPrimitiveList/finalizers'
    const body = { metadata: { uid, [field]: [cleanupFinalizer] } }
    // The controller's role permits only the status subresource, which can also change metadata.
    const where = { ...splitKey(keyOf(service)), subresource: 'status' }
    const patched = yield* this.#client.patch(SERVICES, where, 'strategic-merge', body)
    return patched.ok || isNotFound(patched.error) ? undefined : patched.error.message
  }

  *#writeIngress(
    service: Service,
    ingress: readonly object[] | undefined,
  ): Task<string | undefined> {
    if (semanticEqual(service.status?.loadBalancer?.ingress, ingress)) return undefined
    const where = { ...splitKey(keyOf(service)), subresource: 'status' }
    const body = { status: { loadBalancer: { ingress: ingress ?? null } } }
    const patched = yield* this.#client.patch(SERVICES, where, 'merge', body)
    if (patched.ok || isNotFound(patched.error)) return undefined
    return `failed to update load balancer status: ${patched.error.message}`
  }

  /** Updates the targets of all load balancers after nodes were added or removed. */
  *#syncNodes(): Task<SyncResult> {
    const targets = this.#targetNames()
    if (targets.join() === this.#targets) return synced
    const { env, provider } = this.#context
    const cause = explain('saw that the set of nodes had changed', env.causes.current)
    let allUpdated = true
    for (const service of [...this.#balanced.values()]) {
      const params = { name: loadBalancerNameOf(service), targets }
      const put = yield* withCause(env.causes, cause, provider.call('setTargets', params))
      // Skip a load balancer that doesn't exist yet: it gets the current nodes when it is created.
      if (!put.ok && isProviderNotFound(put.error)) continue
      if (!put.ok) {
        const hosts = `map[${targets.map((target) => `${target}:{}`).join(' ')}]`
        const message = `Error updating load balancer with new hosts ${hosts}: ${formatProviderError(put.error)}`
        this.#recordEvent(service, 'UpdateLoadBalancerFailed', message, 'Warning')
        allUpdated = false
      } else if (targets.length === 0) this.#recordNoNodes(service)
      else this.#recordEvent(service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
    }
    if (!allUpdated) return syncError('not all load balancers could be updated')
    this.#targets = targets.join()
    return synced
  }

  #recordNoNodes(service: Service): void {
    const message = 'There are no available nodes for LoadBalancer'
    this.#recordEvent(service, 'UnAvailableLoadBalancer', message, 'Warning')
  }
}
