import { type KubeObject, type ResourceRef, resourcePath } from '#engine/api/object'
import type { ObjectList } from '#engine/client/api-client'
import { type ChangeHandler, Reflector } from '#engine/client/reflector'
import type { ApiRequest, WatchEvent } from '#engine/client/request'
import type { Outside } from '#engine/cluster/outside'

/** How long a view waits before it retries a failed list or watch, in microseconds. */
const retryMicros = 500_000

/**
 * An external client's cache of one resource, kept up to date by a watch, like a client-go
 * informer. Its requests are read-only, so it does not affect the run.
 */
export class WatchedView<T extends KubeObject> {
  readonly #outside: () => Outside
  readonly #ref: ResourceRef<T>
  readonly #onChange: () => void
  readonly #store = new Reflector<T>()

  /** `onChange` is called after every list and every watch event. */
  constructor(outside: () => Outside, ref: ResourceRef<T>, onChange: () => void) {
    this.#outside = outside
    this.#ref = ref
    this.#onChange = onChange
    this.#listOrWatch()
  }

  get synced(): boolean {
    return this.#store.synced
  }

  get all(): readonly T[] {
    return [...this.#store.values()]
  }

  get(key: string): T | undefined {
    return this.#store.get(key)
  }

  /** Calls the handler for each existing object, and then for every change. */
  addHandler(handler: ChangeHandler<T>): void {
    this.#store.addHandler(handler)
  }

  #listOrWatch(): void {
    const action = this.#store.nextAction()
    if (action.type === 'list') this.#list()
    else this.#watch(action.resourceVersion)
  }

  #retryLater(): void {
    this.#outside().env.readOnly.clock.after(retryMicros, () => this.#listOrWatch(), 'view.retry')
  }

  #list(): void {
    const request: ApiRequest = { method: 'GET', path: resourcePath(this.#ref) }
    this.#outside()
      .send<ObjectList<T>>(request)
      .onDone(({ status, body }) => {
        if (status !== 200) {
          this.#retryLater()
          return
        }
        const { items, metadata } = body as ObjectList<T>
        this.#store.replace(items, metadata.resourceVersion)
        this.#onChange()
        this.#listOrWatch()
      })
  }

  #watch(resourceVersion: string): void {
    let ended = false
    const query = { watch: 'true', resourceVersion, allowWatchBookmarks: 'true' }
    const request: ApiRequest = { method: 'GET', path: resourcePath(this.#ref), query }
    const handle = this.#outside().watch(request, {
      onEvent: (event) => {
        if (ended) return
        if (this.#store.applyEvent(event as WatchEvent<T>)) {
          this.#onChange()
          return
        }
        ended = true
        handle.close()
        this.#listOrWatch()
      },
      onClose: ({ status }) => {
        if (ended) return
        ended = true
        if (status === 410) {
          this.#store.expire()
        }
        if (status >= 200 && status < 300) this.#listOrWatch()
        else this.#retryLater()
      },
    })
  }
}
