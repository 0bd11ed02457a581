import type { Status } from '../../../api/generated/meta-v1'
import {
  badRequestStatus,
  expiredStatus,
  methodNotAllowedStatus,
  resourceVersionTooOldStatus,
} from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse, WatchEvent } from '../../../client/request'
import type { WatchFrame } from '../../../client/wire'
import type { StreamEnd } from '../../../sim/network'
import type { Timer } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { ResourceCache } from '../cache/resource-cache'
import { type ObjectFilter, Watcher } from '../cache/watcher'
import { watchEventTransform } from '../response'
import type { ServerBackend } from '../server-backend'
import { errorResponse, type ResourceRequest, stalenessStatus } from './backend'
import { checkHeaders } from './headers'
import { type ParsedListOptions, parseListOptions } from './list-options'

/**
 * A watch without `timeoutSeconds` lasts a random time between this and twice this: upstream's
 * `--min-request-timeout`.
 */
const timeoutMinSeconds = 1800
/** The last bookmark is sent this many seconds before a watch times out. */
const lastBookmarkSeconds = 2

/**
 * Serves a watch from the watch cache, like upstream's `Cacher.Watch`, until it times out, the
 * client disconnects or the cache relists.
 */
export function* serveWatch(
  backend: ServerBackend,
  request: ResourceRequest,
  stream: StreamEnd,
): Task<void> {
  const { resource } = request
  if (!resource.verbs.has('watch')) {
    reject(stream, methodNotAllowedStatus())
    return
  }
  const rejection = checkHeaders(request)
  if (rejection) {
    reject(stream, rejection)
    return
  }
  const options = parseListOptions(request, true)
  if (!options.ok) {
    reject(stream, options.status)
    return
  }
  const start = watchStart(options.value)
  const { cache } = backend
  const freshness =
    start.freshAt === undefined
      ? yield* cache.waitUntilFresh()
      : yield* cache.waitForRevision(start.freshAt)
  if (!freshness.ok) reject(stream, stalenessStatus(freshness))
  else if (stream.open) startWatch(backend, request, { stream, options: options.value, start })
}

/**
 * Checks a watch that starts after the cache's revision. Returns a 410 Status if etcd has not
 * reached that revision either, which means that it came from an earlier cluster. Undefined if this
 * server only lags behind, or if etcd is unavailable.
 */
function* checkFutureRevision(
  { cache, etcd }: ServerBackend,
  after: number,
): Task<Status | undefined> {
  if ((yield* cache.waitForRevision(after)).ok) return undefined
  const etcdRevision = yield* etcd.currentRevision()
  if (!etcdRevision.ok || etcdRevision.value >= after) return undefined
  return expiredStatus(`Too large resource version: ${after}, current: ${etcdRevision.value}`)
}

/** The starting point of a watch, derived from `resourceVersion` and `sendInitialEvents`. */
interface WatchStart {
  /**
   * The revision that the cache must reach before the watch starts. Undefined means etcd's current
   * revision.
   */
  readonly freshAt: number | undefined
  /** Whether the watch starts with an ADDED event for each existing object. */
  readonly initial: boolean
  /**
   * The watch sends the changes after this revision. Undefined means the cache's current revision.
   */
  readonly after: number | undefined
  /**
   * Whether a bookmark with the `k8s.io/initial-events-end` annotation follows the initial events.
   */
  readonly markInitialEnd: boolean
}

function watchStart(options: ParsedListOptions): WatchStart {
  const { resourceVersion, sendInitialEvents } = options
  const isAnyVersion = resourceVersion === 0 || resourceVersion === undefined
  if (sendInitialEvents !== undefined) {
    const freshAt = resourceVersion
    const markInitialEnd = sendInitialEvents && options.allowBookmarks
    const after = sendInitialEvents || isAnyVersion ? undefined : resourceVersion
    return {
      freshAt: after === undefined ? freshAt : 0,
      initial: sendInitialEvents,
      after,
      markInitialEnd,
    }
  }
  if (isAnyVersion) {
    return { freshAt: resourceVersion, initial: true, after: undefined, markInitialEnd: false }
  }
  return { freshAt: 0, initial: false, after: resourceVersion, markInitialEnd: false }
}

function startWatch(
  backend: ServerBackend,
  request: ResourceRequest,
  watch: {
    readonly stream: StreamEnd
    readonly options: ParsedListOptions
    readonly start: WatchStart
  },
): void {
  const { stream, options, start } = watch
  const { env, cache } = backend
  const filter = storedFilter(request, options.filter)
  const resource = cache.resource(request.resource.prefix)
  const watchers = cache.watchersOf(resource)
  if (!start.markInitialEnd) send(stream, { type: 'open' })
  if (start.after !== undefined && start.after < resource.floor) {
    endWithErrorEvent(
      stream,
      resourceVersionTooOldStatus(String(start.after), String(resource.floor)),
    )
    return
  }
  let deadline: Timer | undefined
  const watcher: Watcher = new Watcher({
    filter,
    startRevision: start.after ?? cache.revision,
    wantsBookmarks: options.allowBookmarks,
    deliver: eventSender(backend, request, {
      stream,
      resource,
      options,
      onError: () => unregister(),
    }),
    end: () => finish(),
    bookmark: () => sendBookmark(backend, request, watcher),
  })
  const unregister = () => {
    deadline?.cancel()
    watchers.remove(watcher)
  }
  const finish = () => {
    unregister()
    end(stream, { status: 200, body: successStatus })
  }
  stream.onClose = unregister
  const { after = 0 } = start
  if (after > cache.revision) {
    env.whenDone(env.spawn(checkFutureRevision(backend, after)), (status) => {
      if (!status || !stream.open) return
      unregister()
      endWithErrorEvent(stream, status)
    })
  }
  replay(resource, watcher, start)
  if (start.markInitialEnd) watcher.push(bookmark(request, cache.revision, true))
  watcher.flush()
  watchers.add(watcher)
  const randomTimeout = timeoutMinSeconds + env.random.below(timeoutMinSeconds)
  const lifetime = options.timeoutSeconds || randomTimeout
  const beforeEnd = Math.min(lastBookmarkSeconds, lifetime)
  deadline = env.clock.after(
    seconds(lifetime - beforeEnd),
    () => {
      if (options.allowBookmarks && lifetime > lastBookmarkSeconds) watcher.bookmark()
      deadline = env.clock.after(seconds(beforeEnd), finish, 'apiserver.watch.end')
    },
    'apiserver.watch.end',
  )
}

/** Returns the function that sends a watch's events, in the requested version and form. */
function eventSender(
  backend: ServerBackend,
  request: ResourceRequest,
  watch: {
    readonly stream: StreamEnd
    readonly resource: ResourceCache
    readonly options: ParsedListOptions
    readonly onError: () => void
  },
): (events: readonly WatchEvent<KubeObject>[]) => void {
  const { stream, resource, options } = watch
  const transform = watchEventTransform(request, backend.env.clock.wall)
  const sendEvents = (events: readonly WatchEvent<KubeObject>[]) =>
    send(stream, { type: 'events', events: transform ? events.map(transform) : events })
  const converter = request.resource.custom?.webhook
  if (!converter) return sendEvents
  return backend.customResources().convertEvents(backend, {
    converter,
    resource,
    matches: options.filter.matches,
    send: sendEvents,
    fail(status) {
      watch.onError()
      endWithErrorEvent(stream, status)
    },
  })
}

/** Adapts a filter written for the request's API version to objects in the storage version. */
function storedFilter(request: ResourceRequest, filter: ObjectFilter): ObjectFilter {
  const { conversion, custom } = request.resource
  const { matches } = filter
  if (custom?.webhook) return { ...filter, matches: undefined }
  if (!conversion || !matches) return filter
  return { ...filter, matches: (object) => matches(conversion.fromStored(object)) }
}

/**
 * Buffers the events that precede live events: the existing objects, or the changes since the
 * requested revision.
 */
function replay(resource: ResourceCache, watcher: Watcher, start: WatchStart): void {
  const { filter } = watcher
  if (start.initial) {
    for (const object of resource.find(filter)) watcher.push({ type: 'ADDED', object })
    return
  }
  if (start.after === undefined) return
  for (const event of resource.eventsSince(start.after)) watcher.offer(event)
}

function sendBookmark(backend: ServerBackend, request: ResourceRequest, watcher: Watcher): void {
  const { revision } = backend.cache
  if (revision < watcher.startRevision) return
  watcher.push(bookmark(request, revision, false))
  watcher.flush()
}

function bookmark(
  request: ResourceRequest,
  revision: number,
  endsInitial: boolean,
): WatchEvent<KubeObject> {
  const { kind, apiVersion } = request.resource
  const metadata = {
    resourceVersion: String(revision),
    ...(endsInitial ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : undefined),
  }
  return { type: 'BOOKMARK', object: { kind, apiVersion, metadata } as unknown as KubeObject }
}

const successStatus = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success' } as const

function send(stream: StreamEnd, frame: WatchFrame): void {
  stream.send(frame)
}

/** Ends an accepted watch with an ERROR event. The HTTP status is still 200. */
function endWithErrorEvent(stream: StreamEnd, { details: _, ...status }: Status): void {
  send(stream, { type: 'events', events: [{ type: 'ERROR', object: status }] })
  end(stream, { status: 200, body: successStatus })
}

function reject(stream: StreamEnd, status: Status): void {
  end(stream, errorResponse(status))
}

function end(stream: StreamEnd, response: ApiResponse): void {
  send(stream, { type: 'end', response })
  stream.close()
}

/** Returns the error for a watch request that arrived as a unary call instead of a stream. */
export function watchNeedsStreamStatus(): Status {
  return badRequestStatus('a watch is served on a stream')
}
