import type { KubeObject } from '../../../api/object'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import {
  type EtcdClient,
  type EtcdEvent,
  type EtcdWatchHandle,
  type KeyValue,
  prefixEnd,
} from '../../etcd/client'
import { parseKey, registryPrefix } from '../storage/keys'
import { withRevision } from './cache-event'
import type { CacheView, Freshness } from './cache-view'
import { waitAtMost } from './deadline'
import { ResourceCache } from './resource-cache'
import { RevisionWaiters } from './revision-waiters'
import type { Watcher } from './watcher'
import type { WatcherIndex } from './watcher-index'

/**
 * The initial delay before a failed etcd list or watch is retried. The delay doubles up to
 * `retryMax`.
 */
const retryInitial: Micros = millis(100)
const retryMax: Micros = seconds(2)
/**
 * The interval between watch progress requests to etcd while API requests are waiting for a
 * revision.
 */
const progressInterval: Micros = millis(100)
/** How long a request waits for the watch cache to reach a revision: upstream's `blockTimeout`. */
export const freshnessTimeout: Micros = seconds(3)

/**
 * The watch cache: upstream's `Cacher`, but with one etcd watch for all resources. It holds each
 * resource's objects and recent events, and the internal keys that are not API objects. `revision`
 * never decreases during the life of the process.
 */
export class WatchCache implements CacheView {
  readonly #env: ProcessEnv
  readonly #etcd: EtcdClient
  readonly #resources = new Map<string, ResourceCache>()
  /**
   * Empty resource caches that only read-only requests have accessed so far. `resource` moves a
   * cache to `#resources` on its first regular use.
   */
  readonly #peekedResources = new Map<string, ResourceCache>()
  readonly #internal = new Map<string, KeyValue>()
  #revision = 0
  /**
   * The revision of the last list from etcd, at which every event history starts. 0 if a new list
   * is needed.
   */
  #listRevision = 0
  /** Resolves when the initial list from etcd has been loaded. */
  readonly initialized = new Future<unknown>()
  #watch: EtcdWatchHandle | undefined
  readonly #waiters = new RevisionWaiters()
  readonly readOnlyWaiters = new RevisionWaiters()
  #isProgressScheduled = false
  #touched: Watcher[] = []
  /**
   * Whether etcd has been restored to a revision before the cache's. As upstream, the cache then
   * stays wrong until it lists again.
   */
  isAheadOfEtcd = false
  /** Called for each change to an internal key, which is a key that holds no API object. */
  onInternalChange: ((key: string) => void) | undefined

  constructor(env: ProcessEnv, etcd: EtcdClient) {
    this.#env = env
    this.#etcd = etcd
  }

  get revision(): number {
    return this.#revision
  }

  get isWatching(): boolean {
    return this.#watch !== undefined
  }

  get ready(): boolean {
    return this.initialized.done
  }

  get watchers(): number {
    let count = 0
    for (const resource of this.#resources.values()) count += resource.watchers.size
    return count
  }

  start(): void {
    this.#env.spawn(this.#listAndWatch())
  }

  resource(prefix: string): ResourceCache {
    let resource = this.#resources.get(prefix)
    if (!resource) {
      resource = this.peek(prefix)
      this.#peekedResources.delete(prefix)
      this.#resources.set(prefix, resource)
    }
    return resource
  }

  /**
   * Returns a resource's cache for a read-only request. Unlike `resource`, it never adds to
   * `#resources`, whose insertion order affects the simulation run.
   */
  peek(prefix: string): ResourceCache {
    let resource = this.#resources.get(prefix) ?? this.#peekedResources.get(prefix)
    if (!resource) {
      resource = new ResourceCache(this.#listRevision, prefix === '/registry/pods/')
      this.#peekedResources.set(prefix, resource)
    }
    return resource
  }

  watchersOf(resource: ResourceCache): WatcherIndex {
    return resource.watchers
  }

  internalKey(key: string): KeyValue | undefined {
    return this.#internal.get(key)
  }

  *internalKeysWithPrefix(prefix: string): IterableIterator<KeyValue> {
    for (const [key, kv] of this.#internal) if (key.startsWith(prefix)) yield kv
  }

  *allWatchers(): IterableIterator<Watcher> {
    for (const resource of this.#resources.values()) yield* resource.watchers.all()
  }

  *allReadOnlyWatchers(): IterableIterator<Watcher> {
    for (const resources of [this.#resources, this.#peekedResources]) {
      for (const resource of resources.values()) yield* resource.readOnlyWatchers.all()
    }
  }

  /** Terminates every open watch, including the read-only loop's. */
  endWatches(): void {
    for (const watcher of [...this.allWatchers()]) watcher.end()
    for (const watcher of [...this.allReadOnlyWatchers()]) watcher.end()
  }

  *waitUntilReady(timeout: Micros): Task<boolean> {
    return yield* waitAtMost(this.#env.clock, this.initialized, timeout)
  }

  *waitUntilFresh(): Task<Freshness> {
    const before = this.#revision
    const barrier = yield* this.#etcd.currentRevision()
    if (!barrier.ok) return { ok: false, failure: barrier }
    if (barrier.value < before) this.isAheadOfEtcd = true
    return yield* this.waitForRevision(barrier.value)
  }

  freshOrBehind(): Task<Freshness> {
    return this.waitUntilFresh()
  }

  *waitForRevision(revision: number): Task<Freshness> {
    if (!this.initialized.done && !(yield* this.waitUntilReady(freshnessTimeout))) {
      return { ok: false, initializing: true }
    }
    if (this.#revision >= revision) return { ok: true }
    const { clock } = this.#env
    this.#scheduleProgressRequest()
    if (yield* this.#waiters.wait(clock, revision, freshnessTimeout)) return { ok: true }
    return { ok: false, behind: { requested: revision, current: this.#revision } }
  }

  *#listAndWatch(): Task<void> {
    let delay = retryInitial
    for (;;) {
      const startedAt = this.#env.clock.monotonic()
      const listed = this.initialized.done && this.#listRevision > 0 ? true : yield* this.#list()
      if (listed) yield* this.#watchUntilClosed()
      if (this.#env.clock.monotonic() - startedAt > retryMax * 2) delay = retryInitial
      yield* wait(this.#env.clock.sleep(delay, 'apiserver.rewatch'))
      delay = Math.min(delay * 2, retryMax)
    }
  }

  /**
   * Lists all keys from etcd, replaces the cache's contents and terminates all watches. Returns
   * false if the list fails or is older than the cache.
   */
  *#list(): Task<boolean> {
    const result = yield* this.#etcd.range({
      key: registryPrefix,
      rangeEnd: prefixEnd(registryPrefix),
    })
    if (!result.ok) return false
    const { header, kvs } = result.value
    if (header.revision < this.#revision) return false
    this.isAheadOfEtcd = false
    this.endWatches()
    this.#resources.clear()
    this.#peekedResources.clear()
    this.#internal.clear()
    this.#listRevision = header.revision
    for (const kv of kvs) {
      const parsed = parseKey(kv.key)
      if (!parsed) this.#internal.set(kv.key, kv)
      else {
        const object = withRevision(kv.value as KubeObject, kv.modRevision)
        this.resource(parsed.prefix).seed(parsed, object)
      }
    }
    this.#advance(header.revision)
    this.initialized.resolve(undefined)
    return true
  }

  /** Watches etcd from the cache's revision, and returns when that watch closes. */
  *#watchUntilClosed(): Task<void> {
    const closed = new Future<unknown>()
    this.#watch = this.#etcd.watch(
      {
        key: registryPrefix,
        rangeEnd: prefixEnd(registryPrefix),
        startRevision: this.#revision + 1,
        progressNotify: true,
      },
      {
        onEvents: (events, revision) => this.#processEvents(events, revision),
        onProgress: (revision) => this.#advance(revision),
        onClosed: (reason) => {
          if (reason.reason === 'compacted') this.#listRevision = 0
          closed.resolve(undefined)
        },
      },
    )
    if (this.#waiters.size > 0) this.#scheduleProgressRequest()
    yield* wait(closed)
    this.#watch = undefined
  }

  #processEvents(events: readonly EtcdEvent[], revision: number): void {
    const touched = this.#touched
    const time = this.#env.clock.monotonic()
    for (const { type, kv } of events) {
      const parsed = parseKey(kv.key)
      if (parsed) {
        const object =
          type === 'put' ? withRevision(kv.value as KubeObject, kv.modRevision) : undefined
        const position = { revision: kv.modRevision, time }
        this.resource(parsed.prefix).apply(parsed, object, position, touched)
      } else {
        if (type === 'put') this.#internal.set(kv.key, kv)
        else this.#internal.delete(kv.key)
        this.onInternalChange?.(kv.key)
      }
    }
    this.#advance(revision)
    if (touched.length === 0) return
    this.#touched = []
    for (const watcher of touched) watcher.flush()
  }

  #advance(revision: number): void {
    if (revision <= this.#revision) return
    this.#revision = revision
    this.#waiters.advance(revision)
    this.readOnlyWaiters.advance(revision)
  }

  /**
   * Periodically requests a progress notification while requests are waiting. An etcd watch with no
   * events to send would otherwise never advance the cache's revision.
   */
  #scheduleProgressRequest(): void {
    if (this.#isProgressScheduled) return
    this.#isProgressScheduled = true
    this.#env.clock.after(
      progressInterval,
      () => {
        this.#isProgressScheduled = false
        if (this.#waiters.size === 0) return
        this.#watch?.requestProgress()
        this.#scheduleProgressRequest()
      },
      'apiserver.progress',
    )
  }
}
