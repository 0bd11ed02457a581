// Reads and writes one version of a CRD with the conversion strategy `Webhook`. Upstream has a
// watch cache per version, which converts each object as it arrives. Here all versions share a
// watch cache, and `ConversionCache` holds the converted objects.
import type { CustomResourceDefinition } from '../../../../api/generated/apiextensions-v1'
import type { KubeObject } from '../../../../api/object'
import { Future, type Task } from '../../../../sim/task'
import { jsonEqual } from '../../../../std/json-equal'
import { waitAtMost } from '../../cache/deadline'
import type { ResourceCache } from '../../cache/resource-cache'
import { freshnessTimeout } from '../../cache/watch-cache'
import type { Parsed } from '../../handlers/parsed'
import { storagePrefix } from '../../storage/keys'
import type {
  DecideWrite,
  ObjectAddress,
  WriteDecision,
  WriteResult,
} from '../../storage/object-store'
import type { StorageBackend } from '../../storage/storage-backend'
import { decodeStored } from '../conversion'
import { convertByWebhook } from './review'

/** The objects of one API server's watch cache in one served version. */
class ConversionCache {
  /** The converted objects, keyed weakly by the cached ones. Each saves a call to the webhook. */
  readonly objects = new WeakMap<KubeObject, KubeObject>()
  /** Resolves when objects are next added. */
  grown = new Future<unknown>()
}

/**
 * The conversion caches by a CRD's spec, then by the API server's watch cache, then by version. A
 * change to the spec replaces them, as it replaces upstream's watch caches.
 */
const conversionCaches = new WeakMap<object, WeakMap<ResourceCache, Map<string, ConversionCache>>>()

type Objects = Parsed<readonly KubeObject[]>

export class WebhookConverter {
  readonly #crd: CustomResourceDefinition
  readonly #apiVersion: string

  constructor(crd: CustomResourceDefinition, apiVersion: string) {
    this.#crd = crd
    this.#apiVersion = apiVersion
  }

  /** Converts objects from other served versions to this one. */
  convert(backend: StorageBackend, objects: readonly KubeObject[]): Task<Objects> {
    return convertByWebhook(backend, this.#crd, { objects, apiVersion: this.#apiVersion })
  }

  /** Converts objects from etcd. Calls the webhook every time, as upstream does for a GET. */
  fromStored(backend: StorageBackend, stored: readonly KubeObject[]): Task<Objects> {
    return this.convert(
      backend,
      stored.map((object) => decodeStored(this.#crd, object)),
    )
  }

  /** Converts objects from the watch cache, and calls the webhook only for new ones. */
  *fromCached(backend: StorageBackend, stored: readonly KubeObject[]): Task<Objects> {
    const cache = this.#cacheOf(backend)
    const missing = stored.filter((object) => !cache.objects.has(object))
    const converted = yield* this.fromStored(backend, missing)
    if (!converted.ok) return converted
    // The read-only loop must not fill the cache, because that would save the run a call to the webhook.
    const added = backend.isReadOnlyEnv ? new WeakMap<KubeObject, KubeObject>() : cache.objects
    for (const [i, object] of missing.entries()) added.set(object, converted.value[i] as KubeObject)
    if (missing.length > 0 && !backend.isReadOnlyEnv) {
      const { grown } = cache
      cache.grown = new Future<unknown>()
      grown.resolve(undefined)
    }
    const value = stored.map(
      (object) => (added.get(object) ?? cache.objects.get(object)) as KubeObject,
    )
    return { ok: true, value }
  }

  /**
   * Waits until `fromCached` needs no webhook for these objects, because the run has converted
   * them. Returns false on timeout. A watch in the read-only loop can't call the webhook itself.
   */
  *waitUntilCached(backend: StorageBackend, stored: readonly KubeObject[]): Task<boolean> {
    const { clock } = backend.env
    const deadline = clock.monotonic() + freshnessTimeout
    for (;;) {
      const cache = this.#cacheOf(backend)
      const isReady = (object: KubeObject) =>
        object.apiVersion === this.#apiVersion || cache.objects.has(object)
      if (stored.every(isReady)) return true
      const remaining = Math.max(deadline - clock.monotonic(), 0)
      if (!(yield* waitAtMost(clock, cache.grown, remaining))) return false
    }
  }

  /** Like `ObjectStore.write`, where `decide` and the result have this version. */
  *write(backend: StorageBackend, address: ObjectAddress, decide: DecideWrite): Task<WriteResult> {
    const converter = this
    const result = yield* backend.store.write(address, function* (stored, seen) {
      const current = yield* converter.fromStored(backend, stored ? [stored] : [])
      if (!current.ok) return { type: 'refuse', status: current.status }
      const pending = decide(current.value[0], seen)
      return yield* converter.#toStored(backend, 'type' in pending ? pending : yield* pending)
    })
    if (!result.ok) return result
    const converted = yield* this.fromStored(backend, [result.object])
    return converted.ok ? { ...result, object: converted.value[0] as KubeObject } : converted
  }

  *#toStored(backend: StorageBackend, decision: WriteDecision): Task<WriteDecision> {
    if (decision.type !== 'put' && decision.type !== 'answer') return decision
    const { group, versions } = this.#crd.spec
    const apiVersion = `${group}/${versions.find(({ storage }) => storage)?.name}`
    const objects = [decision.object]
    const converted = yield* convertByWebhook(backend, this.#crd, { objects, apiVersion })
    if (!converted.ok) return { type: 'refuse', status: converted.status, final: true }
    const object = converted.value[0] as KubeObject
    return decision.type === 'put'
      ? { ...decision, object, isEqual: jsonEqual }
      : { ...decision, object }
  }

  #cacheOf({ cache }: StorageBackend): ConversionCache {
    const { spec } = this.#crd
    const resource = cache.resource(storagePrefix(spec.group, spec.names.plural))
    const byServer = conversionCaches.get(spec) ?? new WeakMap()
    const byVersion = byServer.get(resource) ?? new Map<string, ConversionCache>()
    const found = byVersion.get(this.#apiVersion) ?? new ConversionCache()
    conversionCaches.set(spec, byServer.set(resource, byVersion.set(this.#apiVersion, found)))
    return found
  }
}
