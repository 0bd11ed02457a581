import type { KubeObject, ResourceRef } from '../api/object'
import type { ProcessEnv } from '../sim/process'
import { Future, type Task, wait } from '../sim/task'
import { type Micros, millis, seconds } from '../sim/time'
import { goQuote } from '../std/go-text'
import type { ApiClient, ListOptions } from './api-client'
import { Reflector, type ReflectorAction } from './reflector'
import type { ApiError, ApiResponse } from './request'
import { isExpired, isRefused, isResourceVersionTooLarge, resultOf } from './result'

const initialBackoff: Micros = millis(800)
const backoffMax: Micros = seconds(30)
/**
 * The minimum timeout of a watch. Each watch requests a random timeout between this and twice this.
 */
const watchTimeoutSeconds = 300

/** A watch that ends normally within this time, without any event, counts as a failure. */
const minWatchDuration: Micros = seconds(1)

/** Writes an error to a program's log: its source, the text after klog's header, and the bare error. */
export type ErrorLogger = (source: string, text: string, message: string) => void

/**
 * Keeps a store current: lists, watches, and retries with backoff after any failure. Corresponds to
 * client-go's `SharedIndexInformer` and its reflector's `ListAndWatch`.
 */
export class Informer<T extends KubeObject> {
  readonly store: Reflector<T>
  /** Logs a refused list or watch. Undefined if the errors go to the process's own log. */
  logError: ErrorLogger | undefined
  /** Called whenever the API server has accepted a watch. */
  onWatching: (() => void) | undefined
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #ref: ResourceRef<T>
  readonly #options: ListOptions
  readonly #hasSynced = new Future<void>()
  #started = false
  #stopped = false
  /** Whether the latest watch was refused. The list that replaces it doesn't reset the backoff. */
  #wasRefused = false
  #closeWatch: (() => void) | undefined

  constructor(env: ProcessEnv, client: ApiClient, ref: ResourceRef<T>, options: ListOptions = {}) {
    this.#env = env
    this.#client = client
    this.#ref = ref
    this.#options = options
    this.store = new Reflector<T>(env.causes)
    this.store.addIndex('namespace', (object) => object.metadata.namespace ?? '')
  }

  /** Resolves once the first list is in the store. */
  get hasSynced(): Future<void> {
    return this.#hasSynced
  }

  get isStopped(): boolean {
    return this.#stopped
  }

  start(): void {
    if (this.#started) return
    this.#started = true
    this.#env.spawn(this.#run())
  }

  /** Stops the informer for good. Its handlers receive no more events. */
  stop(): void {
    this.#stopped = true
    this.#closeWatch?.()
  }

  *#run(): Task<void> {
    let backoff = initialBackoff
    while (!this.#stopped) {
      const startedAt = this.#env.clock.monotonic()
      if (yield* this.#watch(this.store.nextAction())) {
        if (!this.#wasRefused && this.store.nextAction().type === 'watch') backoff = initialBackoff
        continue
      }
      if (this.#env.clock.monotonic() - startedAt > backoffMax * 2) backoff = initialBackoff
      const jitter = this.#env.random.below(backoff)
      yield* wait(this.#env.clock.sleep(backoff + jitter, 'informer.backoff'))
      backoff = Math.min(backoff * 2, backoffMax)
    }
  }

  /**
   * Runs one list or watch. Returns true if the next can start without a backoff. A list is a watch
   * with `sendInitialEvents`.
   */
  *#watch({ type, resourceVersion }: ReflectorAction): Task<boolean> {
    const ended = new Future<ApiResponse>()
    const startedAt = this.#env.clock.monotonic()
    const options = {
      ...this.#options,
      resourceVersion: resourceVersion || undefined,
      timeoutSeconds: watchTimeoutSeconds + this.#env.random.below(watchTimeoutSeconds),
      sendInitialEvents: type === 'list',
    }
    /**
     * The objects of the initial list received so far. Undefined for a plain watch, and once the
     * list is complete.
     */
    let initial: T[] | undefined = type === 'list' ? [] : undefined
    const closeWith = (end: ApiResponse) => {
      handle.close()
      ended.resolve(end)
    }
    const handle = this.#client.watch(this.#ref, options, {
      onOpen: this.onWatching,
      onEvent: (event) => {
        if (ended.done) return
        if (initial && event.type === 'ADDED') initial.push(event.object)
        else if (initial && event.type === 'BOOKMARK') {
          this.store.replace(initial, event.object.metadata.resourceVersion ?? '')
          initial = undefined
          this.#hasSynced.resolve(undefined)
        } else if (!this.store.applyEvent(event)) closeWith({ status: 410, body: event.object })
      },
      onClose: (end) => ended.resolve(end),
    })
    this.#closeWatch = () => closeWith({ status: 200, body: undefined })
    const end = resultOf(yield* wait(ended))
    this.#wasRefused = !end.ok && isRefused(end.error)
    if (end.ok) {
      const hasAdvanced = this.store.resourceVersion !== resourceVersion
      return hasAdvanced || this.#env.clock.monotonic() - startedAt >= minWatchDuration
    }
    const wasDropped = end.error.message.endsWith('i/o timeout')
    if (this.#wasRefused || wasDropped)
      return yield* this.#onRefused(end.error, type, resourceVersion)
    const isHistoryLost = end.error.code === 410 || isExpired(end.error)
    if (
      initial &&
      resourceVersion !== '' &&
      (isHistoryLost || isResourceVersionTooLarge(end.error))
    ) {
      this.store.listLatest()
      return true
    }
    if (isHistoryLost) this.store.expire()
    return false
  }

  /**
   * Handles a watch that was refused or dropped. Like client-go, falls back to a plain list if the watch was
   * to deliver the initial objects. Returns true if that list succeeded.
   */
  *#onRefused(error: ApiError, type: ReflectorAction['type'], from: string): Task<boolean> {
    const { version, kind } = this.#ref
    let { message } = error
    if (type === 'list') {
      const options = { ...this.#options, resourceVersion: from || undefined }
      const listed = yield* this.#client.list(this.#ref, options)
      if (this.#stopped) return false
      if (listed.ok) {
        this.store.replace(listed.value.items, listed.value.metadata.resourceVersion)
        this.#hasSynced.resolve(undefined)
        return true
      }
      message = `failed to list *${version}.${kind}: ${listed.error.message}`
    } else this.store.expire()
    const fields = `err=${goQuote(message)} logger="UnhandledError" type="*${version}.${kind}"`
    const [source, text] = ['reflector.go:227', `"Failed to watch" ${fields}`]
    if (this.logError) this.logError(source, text, message)
    else this.#env.note('program.output', `E ${source}] ${text}`)
    return false
  }
}

/**
 * The informers of one process, one per resource and filter, started together: client-go's
 * `SharedInformerFactory`.
 */
export class InformerSet {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #informers = new Map<string, Informer<KubeObject>>()
  readonly #logError: ErrorLogger | undefined

  /** A program in a pod passes `logError`, so that refused requests appear in the pod's log. */
  constructor(env: ProcessEnv, client: ApiClient, logError?: ErrorLogger) {
    this.#logError = logError
    this.#env = env
    this.#client = client
  }

  for<T extends KubeObject>(ref: ResourceRef<T>, options: ListOptions = {}): Informer<T> {
    const filter = `${options.namespace ?? ''}?${options.labelSelector ?? ''}&${options.fieldSelector ?? ''}`
    const name = `${ref.group}/${ref.version}/${ref.resource}/${filter}`
    let informer = this.#informers.get(name) as Informer<T> | undefined
    if (!informer || informer.isStopped) {
      informer = new Informer(this.#env, this.#client, ref, options)
      informer.logError = this.#logError
      this.#informers.set(name, informer as unknown as Informer<KubeObject>)
    }
    return informer
  }

  start(): void {
    for (const informer of this.#informers.values()) informer.start()
  }

  /** Waits until every informer has received its first list. */
  *waitForCacheSync(): Task<void> {
    for (const informer of this.#informers.values()) yield* wait(informer.hasSynced)
  }
}
