import type { ConfigMap, Secret } from '../../api/generated/core-v1'
import type { ResourceRef } from '../../api/object'
import type { ApiClient } from '../../client/api-client'
import { Informer } from '../../client/informer'
import type { ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'

/** How long a read waits for the initial list of a ConfigMap or Secret. */
const syncTimeout: Micros = seconds(1)

/** Identifies a ConfigMap or Secret. */
export interface ConfigSource {
  readonly ref: ResourceRef<ConfigMap | Secret>
  readonly namespace: string
  readonly name: string
}

interface ConfigCopy {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly object: ConfigMap | Secret
  /** Whether its watch has ended, because it is immutable. */
  readonly isFrozen: boolean
}

/** The node's copies of a pod's ConfigMaps and Secrets, and `PodVolumes.refreshAt`, for the lab. */
export interface ConfigSummary {
  readonly refreshAt: Micros | undefined
  readonly copies: readonly ConfigCopy[]
}

interface Watched {
  readonly informer: Informer<ConfigMap | Secret>
  /** One for each reference by a pod on this node. The entry is dropped with the last. */
  readonly listeners: Set<() => void>
}

const keyOfSource = ({ ref, namespace, name }: ConfigSource) =>
  `${ref.resource}/${namespace}/${name}`

/**
 * Caches the ConfigMaps and Secrets that pods refer to: one watch per object, for as long as a pod on
 * this node refers to it. The kubelet's watch-based manager (`pkg/kubelet/util/manager`).
 */
export class ConfigWatch {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #watched = new Map<string, Watched>()

  constructor(env: ProcessEnv, client: ApiClient) {
    this.#env = env
    this.#client = client
  }

  /**
   * Adds a reference, and calls `onChange` whenever the object changes after the initial list.
   * Returns a function that removes the reference.
   */
  subscribe(source: ConfigSource, onChange: () => void): () => void {
    const key = keyOfSource(source)
    const watched = this.#watched.get(key) ?? this.#startWatch(source)
    this.#watched.set(key, watched)
    watched.listeners.add(onChange)
    return () => {
      watched.listeners.delete(onChange)
      if (watched.listeners.size > 0 || this.#watched.get(key) !== watched) return
      this.#watched.delete(key)
      watched.informer.stop()
    }
  }

  /**
   * Returns the cached copy of a watched object. Undefined if the object doesn't exist; an error
   * message if the cache did not sync in time. Reading an immutable object ends its watch, so the
   * copy outlives the object's deletion, and hides a new object of the same name.
   */
  *read<T extends ConfigMap | Secret>(source: ConfigSource): Task<T | string | undefined> {
    const informer = this.#watched.get(keyOfSource(source))?.informer
    if (!informer?.hasSynced.done) yield* this.#waitForSync(informer)
    if (!informer?.hasSynced.done) {
      const kind = source.ref.resource.slice(0, -1)
      return `failed to sync ${kind} cache: timed out waiting for the condition`
    }
    const object = this.peek<T>(source)
    if (object?.immutable) informer.stop()
    return object
  }

  /** Returns the cached copy of a watched object, without waiting. Undefined if there is none. */
  peek<T extends ConfigMap | Secret>(source: ConfigSource): T | undefined {
    const store = this.#watched.get(keyOfSource(source))?.informer.store
    return store?.get(`${source.namespace}/${source.name}`) as T | undefined
  }

  /** Like `peek`, with the state of the watch. */
  copyOf(source: ConfigSource): ConfigCopy | undefined {
    const object = this.peek(source)
    const kind = source.ref.resource === 'secrets' ? 'Secret' : 'ConfigMap'
    const isFrozen = this.#watched.get(keyOfSource(source))?.informer.isStopped === true
    return object && { kind, object, isFrozen }
  }

  *#waitForSync(informer: Watched['informer'] | undefined): Task<void> {
    const done = new Future<void>()
    const timer = this.#env.clock.after(syncTimeout, () => done.resolve(), 'kubelet.sync')
    informer?.hasSynced.onDone(() => done.resolve())
    yield* wait(done)
    timer.cancel()
  }

  #startWatch({ ref, namespace, name }: ConfigSource): Watched {
    const options = { namespace, fieldSelector: `metadata.name=${name}` }
    const informer = new Informer(this.#env, this.#client, ref, options)
    const listeners = new Set<() => void>()
    const notify = () => {
      if (informer.hasSynced.done) for (const listener of listeners) listener()
    }
    informer.store.addHandler({ onAdd: notify, onUpdate: notify, onDelete: notify })
    informer.start()
    return { informer, listeners }
  }
}
