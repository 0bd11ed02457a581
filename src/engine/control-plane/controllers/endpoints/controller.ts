import type { Endpoints, Pod, Service } from '../../../api/generated/core-v1'
import { serviceSelects } from '../../../api/networking/service-selector'
import { keyOf, splitKey } from '../../../api/object'
import { ENDPOINTS, PODS, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound, isAlreadyExists } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'
import { PodEndpointCache } from '../pod-endpoint-cache'
import { describeSelection, TriggerTimeTracker } from '../pod-endpoints'
import { enqueueServicesOfPods } from '../pod-services'
import { planEndpoints, podAddress } from './plan'

const workers = 5

/**
 * Writes an Endpoints object, the predecessor of EndpointSlices, for each Service with a selector.
 * Upstream's `syncService` in pkg/controller/endpoint.
 */
export const endpointsController: Controller = {
  name: 'endpoints-controller',
  setup: (context) => {
    const writer = new EndpointsController(context)
    return () => writer.run()
  },
}

class EndpointsController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue
  readonly #services: Reflector<Service>
  readonly #pods: Reflector<Pod>
  readonly #endpoints: Reflector<Endpoints>
  readonly #triggers = new TriggerTimeTracker()
  readonly #endpointCache = new PodEndpointCache(podAddress)
  /**
   * The last Endpoints object written for each Service, kept until the informer cache catches up.
   */
  readonly #written = new Map<string, Endpoints>()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('endpoint-controller')
    this.#recorder = context.recorder(this.#client, 'endpoint-controller')
    this.#queue = new WorkQueue(context.env)
    this.#services = context.informer(SERVICES).store
    this.#pods = context.informer(PODS).store
    this.#endpoints = context.informer(ENDPOINTS).store
    const add = (object: Service | Endpoints) => this.#queue.add(keyOf(object))
    this.#services.addHandler({ onAdd: add, onUpdate: add, onDelete: add })
    this.#endpoints.addHandler({
      onDelete: (endpoints) => {
        this.#written.delete(keyOf(endpoints))
        add(endpoints)
      },
    })
    enqueueServicesOfPods(this.#services, this.#pods, (key) => this.#queue.add(key))
  }

  run(): void {
    for (const endpoints of this.#endpoints.values()) {
      if (isManaged(endpoints)) this.#queue.add(keyOf(endpoints))
    }
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const service = this.#services.get(key)
    const { namespace, name } = splitKey(key)
    if (!service) {
      this.#triggers.forget(key)
      this.#written.delete(key)
      this.#endpointCache.forget(key)
      if (!this.#endpoints.get(key)) return synced
      return ignoreNotFound(yield* this.#client.delete(ENDPOINTS, { namespace, name }))
    }
    if (service.spec.type === 'ExternalName' || !service.spec.selector) return synced
    const candidates = this.#pods.byIndex('namespace', namespace)
    this.#queue.recordScan(key, candidates.length)
    const pods = candidates.filter((pod) => serviceSelects(service, pod.metadata))
    const { values, changedPods } = this.#endpointCache.resolve(service, pods, () => undefined)
    const triggerTime = this.#triggers.next(key, service, changedPods, pods.length)
    const current = this.#latest(key)
    const next = planEndpoints(service, values, current, triggerTime)
    if (!next) return synced
    this.#context.env.causes.decide({ saw: describeSelection(service, pods) })
    const written = current
      ? yield* this.#client.update(ENDPOINTS, next)
      : yield* this.#client.create(ENDPOINTS, next)
    if (written.ok) {
      this.#written.set(key, written.value)
      return synced
    }
    this.#written.delete(key)
    if (written.error.reason === 'Forbidden') return synced
    if (isAlreadyExists(written.error)) return written
    const reason = current ? 'FailedToUpdateEndpoint' : 'FailedToCreateEndpoint'
    const verb = current ? 'update' : 'create'
    const text = `Failed to ${verb} endpoint ${namespace}/${name}: ${written.error.message}`
    this.#recorder.event(next, 'Warning', reason, text)
    return written
  }

  /**
   * Returns the newer of the cached Endpoints object and the one last written. Undefined if there
   * is neither.
   */
  #latest(key: string): Endpoints | undefined {
    const cached = this.#endpoints.get(key)
    const written = this.#written.get(key)
    if (!written || (cached && versionOf(cached) >= versionOf(written))) {
      this.#written.delete(key)
      return cached
    }
    return written
  }
}

const versionOf = ({ metadata }: Endpoints): number => Number(metadata.resourceVersion)

/**
 * Whether this controller wrote the Endpoints. These are all synced at startup, because their
 * Service may have been deleted while no controller was running.
 */
function isManaged(endpoints: Endpoints): boolean {
  return endpoints.metadata.labels?.['endpoints.kubernetes.io/managed-by'] !== undefined
}
