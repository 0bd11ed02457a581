import type { Node, Pod, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { serviceSelects } from '../../../api/networking/service-selector'
import { keyOf, splitKey } from '../../../api/object'
import { ENDPOINTSLICES, NODES, PODS, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { serviceKeyOfSlice } from '../endpoint-slices'
import { isNamespaceTerminating } from '../pod-control'
import { PodEndpointCache } from '../pod-endpoint-cache'
import { describeSelection, TriggerTimeTracker } from '../pod-endpoints'
import { byNode, nodeIndex } from '../pod-index'
import { enqueueServicesOfPods } from '../pod-services'
import { isOnUnknownNode, managerName, planSlices, podEndpoint, type SlicePlan } from './plan'
import { TopologyHints, topologyOf } from './topology'
import { SliceTracker } from './tracker'

const workers = 5
const byService = 'service'
/**
 * After another client changes a slice, the sync is delayed this long, so that several changes are
 * batched.
 */
const sliceChangeDelay = seconds(1)

/**
 * Maintains the EndpointSlices of every Service with a selector. Upstream's `syncService` in
 * pkg/controller/endpointslice.
 */
export const endpointSliceController: Controller = {
  name: 'endpointslice-controller',
  setup: (context) => {
    const writer = new EndpointSliceController(context)
    return () => writer.run()
  },
}

class EndpointSliceController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue
  readonly #services: Reflector<Service>
  readonly #pods: Reflector<Pod>
  readonly #nodes: Reflector<Node>
  readonly #slices: Reflector<EndpointSlice>
  readonly #triggers = new TriggerTimeTracker()
  readonly #endpointCache = new PodEndpointCache(podEndpoint)
  readonly #tracker = new SliceTracker()
  readonly #topology: TopologyHints

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('endpointslice-controller')
    this.#recorder = context.recorder(this.#client, 'endpoint-slice-controller')
    this.#queue = new WorkQueue(context.env)
    this.#services = context.informer(SERVICES).store
    this.#pods = context.informer(PODS).store
    this.#nodes = context.informer(NODES).store
    this.#slices = context.informer(ENDPOINTSLICES).store
    this.#slices.addIndex(byService, serviceOf)
    const add = (service: Service) => this.#queue.add(keyOf(service))
    this.#services.addHandler({ onAdd: add, onUpdate: add, onDelete: add })
    this.#slices.addHandler({
      onAdd: (slice) => this.#sliceChanged(slice),
      onUpdate: (slice) => this.#sliceChanged(slice),
      onDelete: (slice) => this.#sliceDeleted(slice),
    })
    enqueueServicesOfPods(this.#services, this.#pods, (key) => this.#queue.add(key))
    this.#topology = new TopologyHints(() => this.#nodes.values())
    const zonesChanged = () => {
      for (const key of this.#topology.nodesChanged()) this.#queue.add(key)
    }
    // As upstream, a deleted Node doesn't sync the Services of its pods. They stay endpoints until they
    // are collected, or until something else changes.
    this.#nodes.addHandler({
      onAdd: ({ metadata }) => {
        this.#nodeAdded(metadata.name)
        zonesChanged()
      },
      onUpdate: (node, old) => {
        if (this.#topology.isUsed && topologyOf(node) !== topologyOf(old)) zonesChanged()
      },
      onDelete: zonesChanged,
    })
    this.#pods.addIndex(byNode, nodeIndex)
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  #sliceChanged(slice: EndpointSlice): void {
    const key = serviceOf(slice)
    if (key && this.#tracker.isExternalChange(key, slice))
      this.#queue.addAfter(key, sliceChangeDelay)
  }

  #sliceDeleted(slice: EndpointSlice): void {
    const key = serviceOf(slice)
    if (key && this.#tracker.handleDeletion(key, slice)) this.#queue.add(key)
  }

  #nodeAdded(name: string): void {
    for (const pod of this.#pods.byIndex(byNode, name)) {
      for (const service of this.#services.byIndex('namespace', pod.metadata.namespace ?? '')) {
        if (serviceSelects(service, pod.metadata)) this.#queue.add(keyOf(service))
      }
    }
  }

  *#sync(key: string): Task<SyncResult> {
    const service = this.#services.get(key)
    if (!service) {
      this.#triggers.forget(key)
      this.#tracker.forget(key)
      this.#endpointCache.forget(key)
      this.#topology.forget(key)
      return synced
    }
    if (service.spec.type === 'ExternalName' || !service.spec.selector) return synced
    const { namespace } = splitKey(key)
    const all = this.#slices.byIndex(byService, key)
    const existing = all.filter(({ metadata }) => !metadata.deletionTimestamp)
    if (this.#tracker.isStale(key, existing)) {
      return { ok: false, error: staleCache }
    }
    const candidates = this.#pods.byIndex('namespace', namespace)
    this.#queue.recordScan(key, candidates.length)
    const pods = candidates.filter((pod) => serviceSelects(service, pod.metadata))
    const nodeOf = (pod: Pod) => this.#nodes.get(pod.spec.nodeName ?? '')
    const { values, changedPods } = this.#endpointCache.resolve(service, pods, nodeOf)
    const hinted = this.#topology.addHints(key, service, values, existing)
    for (const { type, reason, message } of hinted.events) {
      this.#recorder.event(service, type, reason, message)
    }
    const input = {
      service,
      pods: hinted.pods,
      existing,
      triggerTime: this.#triggers.next(key, service, changedPods, pods.length),
    }
    this.#context.env.causes.decide({ saw: describeSelection(service, pods) })
    const error = yield* this.#applyPlan(key, service, planSlices(input))
    if (error) {
      const text = `Error updating Endpoint Slices for Service ${key}: ${error.message}`
      this.#recorder.event(service, 'Warning', 'FailedToUpdateEndpointSlices', text)
      return { ok: false, error }
    }
    const hasPodOnUnknownNode = pods.some((pod) => isOnUnknownNode(pod, service, nodeOf(pod)))
    return hasPodOnUnknownNode ? { ok: false, error: unknownNode } : synced
  }

  *#applyPlan(key: string, service: Service, plan: SlicePlan): Task<ApiError | undefined> {
    for (const slice of plan.create) {
      if (service.metadata.deletionTimestamp) break
      const created = yield* this.#client.create(ENDPOINTSLICES, slice)
      if (created.ok) this.#tracker.recordWrite(key, created.value)
      else if (isNamespaceTerminating(created.error)) return undefined
      else return created.error
    }
    for (const slice of plan.update) {
      const updated = yield* this.#client.update(ENDPOINTSLICES, slice)
      if (!updated.ok) return updated.error
      this.#tracker.recordWrite(key, updated.value)
    }
    for (const slice of plan.delete) {
      const { namespace, name } = slice.metadata
      const deleted = yield* this.#client.delete(ENDPOINTSLICES, { namespace, name })
      if (!deleted.ok && !isNotFound(deleted.error)) return deleted.error
      this.#tracker.recordDeletion(key, slice)
    }
    return undefined
  }
}

const staleCache: ApiError = {
  code: 0,
  reason: '',
  message: 'EndpointSlice informer cache is out of date',
}
const unknownNode: ApiError = {
  code: 0,
  reason: '',
  message: 'skipping Pod for Service: its Node is not found',
}

const serviceOf = (slice: EndpointSlice): string => serviceKeyOfSlice(slice, managerName)
