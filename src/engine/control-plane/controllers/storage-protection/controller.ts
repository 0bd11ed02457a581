import type { Pod } from '../../../api/generated/core-v1'
import { type KubeObject, keyOf, type ResourceRef } from '../../../api/object'
import {
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  VOLUMEATTRIBUTESCLASSES,
} from '../../../api/resources'
import { claimKeysOf } from '../../../api/storage/claims'
import type { ApiClient } from '../../../client/api-client'
import type { Reflector } from '../../../client/reflector'
import type { Result } from '../../../client/request'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'
import { PodsByClaim } from '../pods-by-claim'
import { podUsesClaim } from './claim-use'

/**
 * Keeps a deleted PVC in Terminating until no pod uses it. Upstream's
 * pkg/controller/volume/pvcprotection.
 */
export const claimProtectionController: Controller = {
  name: 'persistentvolumeclaim-protection-controller',
  setup: (context) => {
    const client = context.client('pvc-protection-controller')
    const pods = context.informer(PODS).store
    const podsByClaim = new PodsByClaim(pods)
    const protection = new ProtectionController(context, client, {
      ref: PERSISTENTVOLUMECLAIMS,
      finalizer: 'kubernetes.io/pvc-protection',
      isUsed: (claim) => podsByClaim.get(keyOf(claim)).some((pod) => podUsesClaim(pod, claim)),
      *isUsedOnServer(claim) {
        const { namespace } = claim.metadata
        const listed = yield* client.list(PODS, { namespace })
        if (!listed.ok) return listed
        return { ok: true, value: listed.value.items.some((pod) => podUsesClaim(pod, claim)) }
      },
    })
    const recheck = (pod: Pod) => {
      for (const key of claimKeysOf(pod)) protection.enqueue(key)
    }
    const isShutDown = (pod: Pod) => pod.metadata.deletionGracePeriodSeconds === 0
    pods.addHandler({
      onUpdate: (pod) => isShutDown(pod) && recheck(pod),
      onDelete: recheck,
    })
    return () => protection.run()
  },
}

/**
 * Keeps a deleted PersistentVolume in Terminating while it is bound to a PVC. Upstream's
 * pkg/controller/volume/pvprotection.
 */
export const volumeProtectionController: Controller = {
  name: 'persistentvolume-protection-controller',
  setup: (context) => {
    const protection = new ProtectionController(
      context,
      context.client('pv-protection-controller'),
      {
        ref: PERSISTENTVOLUMES,
        finalizer: 'kubernetes.io/pv-protection',
        isUsed: ({ status }) => status?.phase === 'Bound',
      },
    )
    return () => protection.run()
  },
}

/**
 * Keeps a deleted VolumeAttributesClass in Terminating while a PersistentVolume or PVC uses it or
 * is changing to it.
 */
export const attributesClassProtectionController: Controller = {
  name: 'volumeattributesclass-protection-controller',
  setup: (context) => {
    const client = context.client('volumeattributesclass-protection-controller')
    const volumes = context.informer(PERSISTENTVOLUMES).store
    const claims = context.informer(PERSISTENTVOLUMECLAIMS).store
    const protection = new ProtectionController(context, client, {
      ref: VOLUMEATTRIBUTESCLASSES,
      finalizer: 'kubernetes.io/vac-protection',
      isUsed: ({ metadata: { name } }) =>
        [...volumes.values()].some(({ spec }) => spec.volumeAttributesClassName === name) ||
        [...claims.values()].some(
          ({ spec, status }) =>
            spec.volumeAttributesClassName === name ||
            status?.currentVolumeAttributesClassName === name ||
            status?.modifyVolumeStatus?.targetVolumeAttributesClassName === name,
        ),
    })
    const recheck = () => protection.enqueueAll()
    volumes.addHandler({ onUpdate: recheck, onDelete: recheck })
    claims.addHandler({ onUpdate: recheck, onDelete: recheck })
    return () => protection.run()
  },
}

interface ProtectedKind<T extends KubeObject> {
  readonly ref: ResourceRef<T>
  readonly finalizer: string
  /** Whether the object is in use, according to the informer caches. */
  isUsed(object: T): boolean
  /**
   * Checks with the API server whether the object is in use, because a pod that uses it may be too
   * new for the caches.
   */
  isUsedOnServer?(object: T): Task<Result<boolean>>
}

/**
 * Adds a protection finalizer to objects, and removes it from deleted objects once they are no
 * longer in use.
 */
class ProtectionController<T extends KubeObject> {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #kind: ProtectedKind<T>
  readonly #store: Reflector<T>
  readonly #queue: WorkQueue

  constructor(context: ControllerContext, client: ApiClient, kind: ProtectedKind<T>) {
    this.#context = context
    this.#client = client
    this.#kind = kind
    this.#queue = new WorkQueue(context.env)
    this.#store = context.informer(kind.ref).store
    const changed = (object: T) => this.enqueue(keyOf(object))
    this.#store.addHandler({ onAdd: changed, onUpdate: changed })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, 1, (key) => this.#sync(key))
  }

  enqueue(key: string): void {
    const object = this.#store.get(key)
    if (object && this.#needsSync(object)) this.#queue.add(key)
  }

  enqueueAll(): void {
    for (const object of this.#store.values()) this.enqueue(keyOf(object))
  }

  /**
   * Whether an object's protection finalizer may have to be removed (the object is being deleted
   * and has it) or added (the object is not being deleted and lacks it).
   */
  #needsSync({ metadata }: T): boolean {
    const hasFinalizer = metadata.finalizers?.includes(this.#kind.finalizer) === true
    return hasFinalizer === (metadata.deletionTimestamp !== undefined)
  }

  *#sync(key: string): Task<SyncResult> {
    const object = this.#store.get(key)
    if (!object || !this.#needsSync(object)) return synced
    const { finalizer } = this.#kind
    const { finalizers = [], deletionTimestamp } = object.metadata
    if (!deletionTimestamp) return yield* this.#writeFinalizers(object, [...finalizers, finalizer])
    if (this.#kind.isUsed(object)) return synced
    if (this.#kind.isUsedOnServer) {
      const used = yield* this.#kind.isUsedOnServer(object)
      if (!used.ok) return used
      if (used.value) return synced
    }
    const saw = `saw that ${object.metadata.name} was being deleted and no longer in use`
    this.#context.env.causes.decide({ saw })
    const others = finalizers.filter((other) => other !== finalizer)
    return yield* this.#writeFinalizers(object, others)
  }

  *#writeFinalizers(object: T, finalizers: readonly string[]): Task<SyncResult> {
    const metadata = { ...object.metadata, finalizers }
    return ignoreNotFound(yield* this.#client.update(this.#kind.ref, { ...object, metadata }))
  }
}
