import type { ResourceQuota } from '../../../api/generated/core-v1'
import {
  changesScope,
  isCounted,
  isInScope,
  totalUsage,
  usageOf,
} from '../../../api/kinds/policy/quota-usage'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { type KubeObject, keyOf, type ResourceRef } from '../../../api/object'
import { RESOURCEQUOTAS } from '../../../api/resources'
import type { Amounts } from '../../../api/workloads/pod-resources'
import type { ApiClient } from '../../../client/api-client'
import type { Informer } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { unknownCause } from '../../../sim/causes'
import { type Future, firstOf, type Task, wait } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { discover } from '../discovery'

const workers = 5
/** The interval between full recalculations of each quota (--resource-quota-sync-period). */
const period = minutes(5)
const syncTimeout = seconds(30)

/**
 * Recalculates a ResourceQuota's usage periodically, when its spec changes and when an object
 * releases resources. The API server adds the usage of new objects during admission. Upstream's
 * `syncResourceQuota`.
 */
export const resourceQuotaController: Controller = {
  name: 'resourcequota-controller',
  setup: (context) => {
    const quotas = new ResourceQuotaController(context)
    return () => quotas.run()
  },
}

class ResourceQuotaController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #quotas: Reflector<ResourceQuota>
  readonly #queue: WorkQueue
  /**
   * The resources that quotas can count, by `group/resource`. Each is watched only once a quota
   * refers to it.
   */
  readonly #kinds = new Map<string, ResourceRef>()
  readonly #watched = new Map<string, Informer<KubeObject>>()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('resourcequota-controller')
    this.#queue = new WorkQueue(context.env)
    this.#quotas = context.informer(RESOURCEQUOTAS).store
    const add = (quota: ResourceQuota) => this.#queue.add(keyOf(quota))
    this.#quotas.addHandler({
      onAdd: add,
      onUpdate: (quota, old) => {
        if (!semanticEqual(quota.spec, old.spec)) add(quota)
      },
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const quota = this.#quotas.get(key)
    if (!quota) return synced
    const { hard = {} } = quota.spec
    const names = Object.keys(hard)
    const usages: Amounts[] = []
    const countedNames = new Set<string>()
    for (const ref of yield* this.#kindsFor(names)) {
      for (const name of names) if (isCounted(ref, name)) countedNames.add(name)
      const informer = this.#watch(ref)
      if (!(yield* this.#waitForSync(informer))) return { ok: true, requeueAfter: syncTimeout }
      for (const object of informer.store.byIndex('namespace', quota.metadata.namespace ?? '')) {
        if (isInScope(quota, ref, object)) usages.push(usageOf(ref, object, this.#context.wall()))
      }
    }
    this.#queue.recordScan(key, usages.length)
    const status = { hard, used: totalUsage([...countedNames], usages) }
    if (!semanticEqual(quota.status, status)) {
      const written = yield* this.#client.updateStatus(RESOURCEQUOTAS, { ...quota, status })
      if (!written.ok && !isNotFound(written.error)) return written
    }
    // The periodic recount doesn't follow from the event that queued this sync.
    this.#context.env.causes.current = unknownCause
    return { ok: true, requeueAfter: period }
  }

  /**
   * Returns the resources whose objects count towards these quota names, running discovery if a
   * name is unknown.
   */
  *#kindsFor(names: readonly string[]): Task<readonly ResourceRef[]> {
    // The garbage collector stops the informer of a resource version that is no longer served.
    for (const [name, informer] of this.#watched) {
      if (!informer.isStopped) continue
      this.#watched.delete(name)
      this.#kinds.delete(name)
    }
    const found = () =>
      [...this.#kinds.values()].filter((ref) => names.some((n) => isCounted(ref, n)))
    const areAllResolved = names.every((name) => found().some((ref) => isCounted(ref, name)))
    if (areAllResolved) return found()
    const discovered = yield* discover(this.#client)
    for (const { ref, verbs } of discovered.ok ? discovered.value.resources : []) {
      const isCountable =
        ref.namespaced &&
        ['create', 'list', 'watch', 'delete'].every((verb) => verbs.includes(verb))
      if (isCountable) this.#kinds.set(`${ref.group}/${ref.resource}`, ref)
    }
    return found()
  }

  /** Returns false on timeout, as for a custom resource whose CRD was just deleted. */
  *#waitForSync({ hasSynced }: Informer<KubeObject>): Task<boolean> {
    if (hasSynced.done) return true
    const timeout = this.#context.env.clock.sleep(syncTimeout, 'quota.sync')
    yield* wait(firstOf(hasSynced as Future<unknown>, timeout as Future<unknown>))
    return hasSynced.done
  }

  #watch(ref: ResourceRef): Informer<KubeObject> {
    const name = `${ref.group}/${ref.resource}`
    const existing = this.#watched.get(name)
    if (existing) return existing
    const informer = this.#context.metadataInformer(ref)
    this.#watched.set(name, informer)
    informer.store.addHandler({
      onUpdate: (object, old) => this.#replenish(ref, object, old),
      onDelete: (object) => this.#replenish(ref, object, undefined),
    })
    informer.start()
    return informer
  }

  /**
   * Enqueues the affected quotas when an object is deleted or its usage or scope changes. Upstream's
   * `replenishQuota`.
   */
  #replenish(ref: ResourceRef, object: KubeObject, old: KubeObject | undefined): void {
    const quotas = this.#quotas.byIndex('namespace', object.metadata.namespace ?? '')
    if (quotas.length === 0) return
    const wall = this.#context.wall()
    const isSame =
      old && semanticEqual([...usageOf(ref, object, wall)], [...usageOf(ref, old, wall)])
    if (isSame && !changesScope(ref, object, old)) return
    for (const quota of quotas) {
      const names = Object.keys(quota.spec.hard ?? {})
      if (names.some((name) => isCounted(ref, name))) this.#queue.add(keyOf(quota))
    }
  }
}
