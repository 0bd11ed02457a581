// Converts the events of a watch on a CRD with a conversion webhook, in order.
import type { Status } from '../../../../api/generated/meta-v1'
import { expiredStatus } from '../../../../api/machinery/status'
import type { KubeObject } from '../../../../api/object'
import type { WatchEvent } from '../../../../client/request'
import type { Task } from '../../../../sim/task'
import { withRevision } from '../../cache/cache-event'
import type { ResourceCache } from '../../cache/resource-cache'
import type { Parsed } from '../../handlers/parsed'
import type { StorageBackend } from '../../storage/storage-backend'
import type { WebhookConverter } from './converter'

type Events = readonly WatchEvent<KubeObject>[]

interface ConvertedWatch {
  readonly converter: WebhookConverter
  readonly resource: ResourceCache
  /** The watch's selectors, which apply to converted objects. Undefined if it has none. */
  readonly matches: ((object: KubeObject) => boolean) | undefined
  send(events: Events): void
  fail(status: Status): void
}

/** An event, with the cached object before the change. `before` is undefined for a new object. */
interface Change {
  readonly event: WatchEvent<KubeObject>
  readonly before: KubeObject | undefined
}

/** Returns the function that receives a watch's events, unconverted and without its selectors. */
export function convertEvents(
  backend: StorageBackend,
  watch: ConvertedWatch,
): (events: Events) => void {
  const batches: (readonly Change[])[] = []
  function* drain(): Task<void> {
    for (let batch = batches[0]; batch; batch = batches[0]) {
      const converted = yield* convertBatch(backend, watch, batch)
      if (!converted.ok) return watch.fail(converted.status)
      if (converted.value.length > 0) watch.send(converted.value)
      batches.shift()
    }
  }
  return (events) => {
    batches.push(events.map((event) => ({ event, before: objectBefore(watch.resource, event) })))
    if (batches.length === 1) backend.env.spawn(drain())
  }
}

function objectBefore(resource: ResourceCache, { type, object }: WatchEvent<KubeObject>) {
  if (type !== 'MODIFIED' && type !== 'DELETED') return undefined
  const [change] = resource.eventsSince(Number(object.metadata.resourceVersion) - 1)
  return change?.before
}

const objectAfter = ({ type, object }: WatchEvent<KubeObject>): KubeObject | undefined =>
  type === 'ADDED' || type === 'MODIFIED' ? object : undefined

function* convertBatch(
  backend: StorageBackend,
  { converter, matches = () => true }: ConvertedWatch,
  changes: readonly Change[],
): Task<Parsed<Events>> {
  const stored = changes.flatMap(({ event, before }) =>
    [before ?? [], objectAfter(event) ?? []].flat(),
  )
  if (backend.isReadOnlyEnv && !(yield* converter.waitUntilCached(backend, stored))) {
    return { ok: false, status: expiredStatus('storage is (re)initializing') }
  }
  const converted = yield* converter.fromCached(backend, stored)
  if (!converted.ok) return converted
  const byStored = new Map(stored.map((object, i) => [object, converted.value[i]]))
  const ifSelected = (object: KubeObject | undefined) => {
    const result = object && byStored.get(object)
    return result && matches(result) ? result : undefined
  }
  const value = changes.flatMap(({ event, before }): Events => {
    if (event.type === 'BOOKMARK') return [event]
    const [old, next] = [ifSelected(before), ifSelected(objectAfter(event))]
    if (next) return [{ type: old ? 'MODIFIED' : 'ADDED', object: next }]
    const revision = Number(event.object.metadata.resourceVersion)
    return old ? [{ type: 'DELETED', object: withRevision(old, revision) }] : []
  })
  return { ok: true, value }
}
