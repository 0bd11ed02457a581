import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import type { ApiResponse, WatchEvent } from '../../client/request'
import { Channel, firstOf, type Task, wait } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Call } from './call'
import type { KubectlList } from './client'

export interface WatchedObject {
  readonly resource: ResourceRef
  /** The object's namespace, or `''` for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

export interface ObjectEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'MISSING'
  /**
   * The object's latest state. Undefined if a list request, rather than a watch event, showed that
   * the object doesn't exist.
   */
  readonly object?: KubeObject
}

/** The value that `watchObject` returns when its timeout expires. */
export const watchTimedOut = Symbol('time is over')

/**
 * Calls `onEvent` with an object's current state and on every change, until it returns a value
 * other than undefined. Lists and watches again if the watch ends. Corresponds to client-go's
 * `UntilWithSync`.
 */
export function* watchObject<T>(
  call: Pick<Call, 'client' | 'env'>,
  watched: WatchedObject,
  timeout: Micros | undefined,
  onEvent: (event: ObjectEvent) => Task<T | undefined>,
): Task<T | typeof watchTimedOut> {
  const { resource, namespace, name } = watched
  const path = resourcePath(resource, namespace ? { namespace } : {})
  const fieldSelector = `metadata.name=${name}`
  const timer = timeout === undefined ? undefined : call.env.sleep(timeout)
  let exists = false
  while (true) {
    const query = { fieldSelector }
    const list = yield* call.client.request<KubectlList>({ method: 'GET', path, query })
    const [object] = list.items
    if (object) {
      const result = yield* onEvent({ type: exists ? 'MODIFIED' : 'ADDED', object })
      if (result !== undefined) return result
    } else {
      const result = yield* onEvent({ type: exists ? 'DELETED' : 'MISSING' })
      if (result !== undefined) return result
    }
    exists = object !== undefined
    const events = new Channel<WatchEvent<KubeObject> | ApiResponse>()
    const resourceVersion = list.metadata.resourceVersion ?? ''
    const watch = call.client.server.watch(
      { method: 'GET', path, query: { fieldSelector, resourceVersion, watch: 'true' } },
      {
        onEvent: (event) => events.send(event as WatchEvent<KubeObject>),
        onClose: (end) => events.send(end),
      },
    )
    try {
      while (true) {
        const next = events.receive()
        if (timer && (yield* wait(firstOf(next, timer))) === 1 && !next.done) return watchTimedOut
        const event = yield* wait(next)
        if ('status' in event || event.type === 'ERROR') break
        if (event.type === 'BOOKMARK') continue
        exists = event.type !== 'DELETED'
        const result = yield* onEvent({ type: event.type, object: event.object })
        if (result !== undefined) return result
      }
    } finally {
      watch.close()
    }
  }
}
