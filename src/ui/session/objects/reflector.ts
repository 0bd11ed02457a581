// The page's counterpart of client-go's `Reflector.ListAndWatch`.
import type { ListMeta, Status } from '#engine/api/generated/meta-v1'
import {
  apiVersionOf,
  type KubeObject,
  keyOf,
  type ResourceRef,
  resourcePath,
} from '#engine/api/object'
import type { ApiResponse, WatchEvent } from '#engine/client/request'
import type { Transport, WatchHandle } from '#engine/client/transport'

/** The store that a reflector keeps in sync. */
export interface ReflectorSink<T extends KubeObject> {
  put(object: T, isWatchEvent?: boolean): void
  remove(object: T, isWatchEvent?: boolean): void
  /**
   * Called after the last page of a list has gone through `put`. Removes every object whose key is
   * not in `keys`.
   */
  retain(keys: ReadonlySet<string>): void
}

/**
 * A reflector's connection state. `live`: the list is complete and the watch is open. `lost`: the
 * last attempt failed, with this status code and message.
 */
export type ReflectorHealth =
  | { readonly state: 'connecting' | 'live' }
  | { readonly state: 'lost'; readonly code: number; readonly message: string }

/** A list or a watch that has ended. */
export interface ListAttempt {
  readonly verb: 'list' | 'watch'
  /** The last response of a list, or the end of a watch. */
  readonly end: ApiResponse
  /** Whether the server accepted the watch. False for a list. */
  readonly wasOpened: boolean
  /** The Status of the watch's ERROR event. Undefined if it had none. */
  readonly error?: Status | undefined
}

/** A reflector's next request. A watch resumes from the last resourceVersion. */
export interface NextAttempt {
  readonly verb: 'list' | 'watch'
  readonly delayMs: number
}

export interface ReflectorOptions<T extends KubeObject> {
  readonly transport: Transport
  readonly resource: ResourceRef<T>
  /** Restricts the list and watch to a namespace, or to a single object. */
  readonly only?: { readonly namespace?: string; readonly name?: string }
  readonly sink: ReflectorSink<T>
  readonly onHealth?: (health: ReflectorHealth) => void
  /**
   * Decides what follows each attempt. Undefined if that is the simulator's policy, which retries
   * quickly because its cluster starts within seconds and requests cost little.
   */
  readonly retryPolicy?: (attempt: ListAttempt) => NextAttempt
  /** Calls `action` after a delay in milliseconds. Returns the function that cancels it. */
  readonly schedule: (action: () => void, milliseconds: number) => () => void
}

interface ObjectList<T> {
  readonly metadata: ListMeta
  readonly items: readonly T[]
}

const PAGE_OBJECTS_MAX = 500
const BACK_OFF_FIRST_MS = 250
const BACK_OFF_MAX_MS = 4000
/**
 * The back-off limit before the first successful list, while the user waits for the cluster to
 * start.
 */
const BACK_OFF_FIRST_LIST_MAX_MS = 300

/**
 * The initial back-off after a 404. The kind may still be registered as the cluster starts, or be
 * installed later.
 */
const NOT_FOUND_BACK_OFF_FIRST_MS = 1000
const NOT_FOUND_BACK_OFF_MAX_MS = 10_000

/** `ReflectorOptions.schedule` in real time. */
export function schedule(action: () => void, milliseconds: number): () => void {
  const timer = setTimeout(action, milliseconds)
  return () => clearTimeout(timer)
}

/**
 * Keeps a sink in sync with an API collection: a list, then a watch from its resourceVersion. Each
 * page goes to the sink on arrival, so that a large collection never blocks the main thread for
 * long. A broken watch resumes where it stopped, an expired one (410) relists, and failures are
 * retried with exponential back-off.
 */
export function reflect<T extends KubeObject>(options: ReflectorOptions<T>): Reflector<T> {
  const reflector = new Reflector(options)
  reflector.start()
  return reflector
}

class Reflector<T extends KubeObject> {
  readonly #options: ReflectorOptions<T>
  #closed = false
  #failures = 0
  #resourceVersion = ''
  /**
   * Whether the watch has delivered an event since the last list. If it expires before one, the
   * relist backs off.
   */
  #hasReceivedEvent = false
  #watch: WatchHandle | undefined
  #cancel: (() => void) | undefined
  /** The attempt that waits for the back-off. Undefined while one is running. */
  #retry: (() => void) | undefined

  constructor(options: ReflectorOptions<T>) {
    this.#options = options
  }

  start(): void {
    this.#reportHealth({ state: 'connecting' })
    void this.#list()
  }

  close(): void {
    this.#closed = true
    this.#watch?.close()
    this.#cancel?.()
  }

  /** Ends the back-off, if there is one. */
  retryNow(): void {
    const retry = this.#retry
    this.#retry = undefined
    this.#cancel?.()
    this.#cancel = undefined
    retry?.()
  }

  /** Whether the sink has received the first page of a list, or has caught up. */
  get hasListed(): boolean {
    return this.#resourceVersion !== ''
  }

  /**
   * Replaces the sink's contents with the resource's objects at an etcd revision, unless the
   * reflector has already reached that revision.
   */
  catchUp(objects: readonly T[], revision: number): void {
    if (this.#closed || (this.hasListed && revision <= Number(this.#resourceVersion))) return
    const { sink, only } = this.#options
    const selected = objects.filter(
      ({ metadata: { namespace, name } }) =>
        (!only?.namespace || namespace === only.namespace) && (!only?.name || name === only.name),
    )
    for (const object of selected) sink.put(object)
    sink.retain(new Set(selected.map(keyOf)))
    this.#resourceVersion = String(revision)
  }

  get #path(): string {
    const { resource, only } = this.#options
    return resourcePath(resource, { namespace: only?.namespace })
  }

  get #selectorQuery(): { readonly [name: string]: string } {
    const { only } = this.#options
    return only?.name ? { fieldSelector: `metadata.name=${only.name}` } : {}
  }

  async #list(): Promise<void> {
    const { transport, sink } = this.#options
    const keys = new Set<string>()
    let continueToken = ''
    do {
      const query: { [name: string]: string } = {
        limit: String(PAGE_OBJECTS_MAX),
        ...this.#selectorQuery,
      }
      if (continueToken !== '') query.continue = continueToken
      const response = await transport.send<ObjectList<T>>({
        method: 'GET',
        path: this.#path,
        query,
      })
      if (this.#closed) return
      if (response.status !== 200) {
        return this.#continueAfter({ verb: 'list', end: response, wasOpened: false })
      }
      const list = response.body as ObjectList<T>
      for (const item of list.items ?? []) {
        const object = this.#withTypeMeta(item)
        keys.add(keyOf(object))
        sink.put(object)
      }
      this.#resourceVersion = list.metadata.resourceVersion ?? ''
      continueToken = list.metadata.continue ?? ''
    } while (continueToken !== '')
    sink.retain(keys)
    this.#hasReceivedEvent = false
    this.#continueAfter({ verb: 'list', end: { status: 200, body: undefined }, wasOpened: false })
  }

  /** Adds `apiVersion` and `kind` to an object, since the API server omits them from list items. */
  #withTypeMeta(item: T): T {
    if (item.kind) return item
    const { resource } = this.#options
    return { ...item, apiVersion: apiVersionOf(resource), kind: resource.kind }
  }

  #startWatch(): void {
    const { transport } = this.#options
    const query = {
      ...this.#selectorQuery,
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: this.#resourceVersion,
    }
    let wasOpened = false
    let error: Status | undefined
    this.#watch = transport.watch<T>(
      { method: 'GET', path: this.#path, query },
      {
        onOpen: () => {
          wasOpened = true
          this.#failures = 0
          this.#reportHealth({ state: 'live' })
        },
        onEvent: (event) => {
          if (this.#closed) return
          if (event.type === 'ERROR') error = event.object as Status
          else this.#handleEvent(event)
        },
        onClose: (end) => {
          if (!this.#closed) this.#continueAfter({ verb: 'watch', end, wasOpened, error })
        },
      },
    )
  }

  #handleEvent(event: WatchEvent<T>): void {
    const { sink } = this.#options
    const object = event.object
    this.#resourceVersion = object.metadata.resourceVersion ?? this.#resourceVersion
    this.#hasReceivedEvent = true
    if (event.type === 'DELETED') sink.remove(object, true)
    else if (event.type !== 'BOOKMARK') sink.put(this.#withTypeMeta(object), true)
  }

  #continueAfter(attempt: ListAttempt): void {
    const { verb, delayMs } =
      this.#options.retryPolicy?.(attempt) ?? this.#planForSimulator(attempt)
    if (this.#closed) return
    this.#retry = verb === 'list' ? () => void this.#list() : () => this.#startWatch()
    if (delayMs === 0) this.retryNow()
    else this.#cancel = this.#options.schedule(() => this.retryNow(), delayMs)
  }

  #planForSimulator({ verb, end, error }: ListAttempt): NextAttempt {
    if (verb === 'list' && end.status === 200) return { verb: 'watch', delayMs: 0 }
    const isExpired = verb === 'watch' && (error?.code === 410 || end.status === 410)
    if (isExpired && this.#hasReceivedEvent) return { verb: 'list', delayMs: 0 }
    return { verb: isExpired ? 'list' : verb, delayMs: this.#backOff(end) }
  }

  /** Reports and counts a failure. Returns the milliseconds to wait before the retry. */
  #backOff(end: ApiResponse): number {
    const isCleanClose = end.status === 200
    const message = (end.body as Status | undefined)?.message ?? 'the connection was closed'
    if (!isCleanClose) this.#reportHealth({ state: 'lost', code: end.status, message })
    const isNotFound = end.status === 404
    const first = isNotFound ? NOT_FOUND_BACK_OFF_FIRST_MS : BACK_OFF_FIRST_MS
    const longest = this.#resourceVersion === '' ? BACK_OFF_FIRST_LIST_MAX_MS : BACK_OFF_MAX_MS
    const wait = Math.min(
      isNotFound ? NOT_FOUND_BACK_OFF_MAX_MS : longest,
      first * 2 ** this.#failures,
    )
    this.#failures += isCleanClose ? 0 : 1
    return wait
  }

  #reportHealth(health: ReflectorHealth): void {
    this.#options.onHealth?.(health)
  }
}
