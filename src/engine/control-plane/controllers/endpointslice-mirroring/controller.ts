import type { Endpoints, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { type KubeObject, keyOf } from '../../../api/object'
import { ENDPOINTS, ENDPOINTSLICES, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { ConsistencyStore, cacheIsBehind } from '../consistency-store'
import type { Controller, ControllerContext } from '../context'
import { serviceKeyOfSlice } from '../endpoint-slices'
import { isNamespaceTerminating } from '../pod-control'
import { mirroringManagerName, planMirror, shouldMirror } from './plan'

const workers = 5
const retries = { first: seconds(1), max: seconds(100) }
const byService = 'mirrored-service'

/**
 * Mirrors user-written Endpoints of Services without a selector to EndpointSlices. Upstream's
 * `syncEndpoints` in pkg/controller/endpointslicemirroring.
 */
export const endpointSliceMirroringController: Controller = {
  name: 'endpointslice-mirroring-controller',
  setup: (context) => {
    const controller = new MirroringController(context)
    return () => controller.run()
  },
}

class MirroringController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue
  readonly #endpoints: Reflector<Endpoints>
  readonly #services: Reflector<Service>
  readonly #slices: Reflector<EndpointSlice>
  readonly #writes = new ConsistencyStore()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('endpointslicemirroring-controller')
    this.#recorder = context.recorder(this.#client, 'endpoint-slice-mirroring-controller')
    this.#queue = new WorkQueue(context.env, retries)
    this.#endpoints = context.informer(ENDPOINTS).store
    this.#services = context.informer(SERVICES).store
    this.#slices = context.informer(ENDPOINTSLICES).store
    this.#slices.addIndex(byService, serviceKeyOf)
    const add = (object: KubeObject) => this.#queue.add(keyOf(object))
    const changed = (endpoints: Endpoints) => {
      if (shouldMirror(endpoints) && !this.#services.get(keyOf(endpoints))?.spec.selector) {
        add(endpoints)
      }
    }
    this.#endpoints.addHandler({
      onAdd: changed,
      onUpdate: (endpoints, old) => {
        if (shouldMirror(endpoints) === shouldMirror(old)) changed(endpoints)
        else add(endpoints)
      },
      onDelete: changed,
    })
    this.#services.addHandler({
      onAdd: (service) => service.spec.selector || add(service),
      onUpdate: (service, old) => {
        if (!service.spec.selector !== !old.spec.selector) add(service)
      },
      onDelete: (service) => service.spec.selector || add(service),
    })
    const sliceChanged = (slice: EndpointSlice) => {
      const key = serviceKeyOf(slice)
      if (key) this.#queue.add(key)
    }
    this.#slices.addHandler({ onUpdate: sliceChanged, onDelete: sliceChanged })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    if (!this.#writes.isCaughtUp(key)) return cacheIsBehind
    const source = this.#endpoints.get(key)
    const service = this.#services.get(key)
    const existing = this.#slices.byIndex(byService, key)
    if (!source || !service || service.spec.selector || !shouldMirror(source)) {
      return yield* this.#deleteAll(existing)
    }
    const plan = planMirror(source, existing)
    if (plan.skipped > 0) {
      const text = `A max of 1000 addresses can be mirrored to EndpointSlices per Endpoints subset. ${plan.skipped} addresses were skipped`
      this.#recorder.event(source, 'Warning', 'TooManyAddressesToMirror', text)
    }
    for (const draft of source.metadata.deletionTimestamp ? [] : plan.create) {
      const created = yield* this.#client.create(ENDPOINTSLICES, draft)
      if (!created.ok) return isNamespaceTerminating(created.error) ? synced : created
      this.#writes.recordWrite(source, this.#slices, created.value)
    }
    for (const slice of plan.update) {
      const updated = yield* this.#client.update(ENDPOINTSLICES, slice)
      if (!updated.ok) return updated
      this.#writes.recordWrite(source, this.#slices, updated.value)
    }
    return yield* this.#deleteAll(plan.delete)
  }

  *#deleteAll(slices: readonly EndpointSlice[]): Task<SyncResult> {
    for (const { metadata } of slices) {
      const { namespace, name } = metadata
      const deleted = yield* this.#client.delete(ENDPOINTSLICES, { namespace, name })
      if (!deleted.ok && !isNotFound(deleted.error)) return deleted
    }
    return synced
  }
}

const serviceKeyOf = (slice: EndpointSlice): string =>
  serviceKeyOfSlice(slice, mirroringManagerName)
