// Runs the controllers of apiextensions-apiserver. Every API server runs them, without leader
// election: their writes are idempotent.

import { nextStatus } from '../../../api/custom-resources/definition/status'
import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import { hasCondition } from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import type { KubeObject } from '../../../api/object'
import type { WatchEvent } from '../../../client/request'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Backend } from '../handlers/backend'
import { storagePrefix } from '../storage/keys'
import { registerApiServices } from './api-services'
import { updateDefinition } from './definition-writes'
import { finalizeDefinition, needsCleanup } from './finalizer'
import { ConversionCacheFiller } from './webhook/cache-filler'

const cleanupWorkers = 5
/** The interval at which the finalizer checks whether a deleted CRD's objects are gone. */
const cleanupInterval = seconds(5)
/** How long the watches of a CRD's objects continue after the CRD has changed. */
const tearDownDelay = seconds(1)
const retry: SyncResult = { ok: true, requeueAfter: seconds(1) }

export class DefinitionController {
  readonly #backend: Backend
  /** The names of the CRDs whose status may be outdated. One worker, so that names can't race. */
  readonly #statusQueue: WorkQueue
  readonly #cleanupQueue: WorkQueue
  /** The API groups whose APIServices may be outdated. */
  readonly #groupQueue: WorkQueue
  readonly #cacheFiller: ConversionCacheFiller
  /** Each CRD as of its last event, by name. */
  readonly #known = new Map<string, CustomResourceDefinition>()

  constructor(backend: Backend) {
    const { env } = backend
    this.#backend = backend
    this.#statusQueue = new WorkQueue(env)
    this.#cleanupQueue = new WorkQueue(env)
    this.#groupQueue = new WorkQueue(env)
    this.#cacheFiller = new ConversionCacheFiller(backend)
    startWorkers(env, this.#statusQueue, 1, (name) => this.#syncStatus(name))
    startWorkers(env, this.#cleanupQueue, cleanupWorkers, (name) => this.#cleanUp(name))
    startWorkers(env, this.#groupQueue, 1, function* (group) {
      return (yield* registerApiServices(backend, group)) ? synced : retry
    })
  }

  onEvent({ type, object }: WatchEvent<KubeObject>): void {
    const crd = object as CustomResourceDefinition
    const { name } = crd.metadata
    const before = this.#known.get(name)
    const isDeleted = type === 'DELETED'
    if (isDeleted) this.#known.delete(name)
    else this.#known.set(name, crd)
    if (before && (isDeleted || isServedDifferently(before, crd))) this.#tearDown(before)
    this.#statusQueue.add(name)
    // The change may have freed a name that another CRD of the group waits for.
    for (const other of this.#othersInGroup(crd)) {
      if (!hasCondition(other, 'NamesAccepted')) this.#statusQueue.add(other.metadata.name)
    }
    if (needsCleanup(crd)) this.#cleanupQueue.add(name)
    this.#groupQueue.add(crd.spec.group)
    this.#cacheFiller.onDefinitionChanged(crd)
  }

  #find(name: string): CustomResourceDefinition | undefined {
    return this.#backend.resources.definitions.find(({ metadata }) => metadata.name === name)
  }

  #othersInGroup(crd: CustomResourceDefinition): readonly CustomResourceDefinition[] {
    return this.#backend.resources.definitions.filter(
      ({ metadata, spec }) => spec.group === crd.spec.group && metadata.name !== crd.metadata.name,
    )
  }

  *#syncStatus(name: string): Task<SyncResult> {
    const crd = this.#find(name)
    const change = (current: CustomResourceDefinition, now: string) =>
      nextStatus(current, this.#othersInGroup(current), now)
    if (!crd || change(crd, '') === crd) return synced
    return (yield* updateDefinition(this.#backend, crd, change)).ok ? synced : retry
  }

  *#cleanUp(name: string): Task<SyncResult> {
    const crd = this.#find(name)
    if (!crd || !needsCleanup(crd) || (yield* finalizeDefinition(this.#backend, crd))) return synced
    return { ok: true, requeueAfter: cleanupInterval }
  }

  /** Ends the watches that use an outdated CRD, so that their clients watch again. */
  #tearDown({ spec }: CustomResourceDefinition): void {
    const { cache, env } = this.#backend
    const resource = cache.resource(storagePrefix(spec.group, spec.names.plural))
    const openWatchers = () => [...resource.watchers.all(), ...resource.readOnlyWatchers.all()]
    const outdated = new Set(openWatchers())
    const endWatches = () => {
      for (const watcher of openWatchers()) if (outdated.has(watcher)) watcher.end()
    }
    env.clock.after(tearDownDelay, endWatches, 'apiserver.crd.teardown')
  }
}

function isServedDifferently(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  if (a.metadata.generation !== b.metadata.generation) return true
  const hasOtherNames = !semanticEqual(a.status.acceptedNames, b.status.acceptedNames)
  return hasOtherNames && hasCondition(a, 'Established')
}
