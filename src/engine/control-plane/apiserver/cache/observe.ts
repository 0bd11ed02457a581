import type { KubeObject } from '../../../api/object'
import type { WatchEvent } from '../../../client/request'
import type { StorageBackend } from '../storage/storage-backend'
import { Watcher } from './watcher'

/**
 * Calls `onEvent` for each object of a resource and for every later change, as an informer of the
 * API server's loopback client would. After a relist, every object is reported as added again.
 */
export function observeResource(
  backend: StorageBackend,
  prefix: string,
  onEvent: (event: WatchEvent<KubeObject>) => void,
): void {
  const { cache, env } = backend
  const resource = cache.resource(prefix)
  const watcher = new Watcher({
    filter: {},
    startRevision: cache.revision,
    wantsBookmarks: false,
    deliver: (events) => events.forEach(onEvent),
    end: () => {
      cache.watchersOf(resource).remove(watcher)
      env.clock.after(0, () => observeResource(backend, prefix, onEvent), 'apiserver.observe')
    },
    bookmark: () => {},
  })
  cache.watchersOf(resource).add(watcher)
  for (const object of resource.objects.list(undefined)) onEvent({ type: 'ADDED', object })
}
