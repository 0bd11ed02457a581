import type { KubeObject } from '#engine/api/object'
import { describeApiError } from '../commands/requests'
import { tableOf } from '../kinds/cluster/related'
import { supports } from '../session/capabilities'
import { accessTo, isComplete } from '../session/objects/kind-access'
import {
  kindOfPlural,
  type PathParts,
  partsOfPath,
  resourceOfPath,
} from '../session/objects/object-path'
import { schedule } from '../session/objects/reflector'
import type { ObjectTable } from '../session/objects/table'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import type { DataSource } from '../session/sources/derive'

/**
 * The state of one watched object. `since` is the virtual time, in microseconds, at which its
 * deletion was observed.
 */
export type LiveObjectState<T extends KubeObject = KubeObject> =
  | { readonly state: 'loading' }
  | { readonly state: 'live'; readonly object: T }
  /** The object has been deleted, and `object` is its last known state. */
  | { readonly state: 'gone'; readonly object: T; readonly since: number }
  /** With `isHidden`, the object may exist, but the user may not read it. */
  | { readonly state: 'absent'; readonly message: string; readonly isHidden?: boolean }

interface LiveSource extends DataSource {
  get(): LiveObjectState
}

const REMEMBERED_MAX = 30
const RETRY_MS = 1000

/**
 * The last known state of the objects that the user inspected recently, per session. The inspector
 * can show a deleted object again from this state.
 */
const memoryOf = perSession(() => new Map<string, LiveObjectState>())

/**
 * Tracks one object by API path while it has subscribers. Reads the page's shared tables if they
 * cover its kind, and otherwise opens a dedicated watch.
 */
export function liveObject(session: Session, path: string): LiveSource {
  const memory = memoryOf(session)
  const listeners = new Set<() => void>()
  let version = 0
  let stop: (() => void) | undefined
  let state: LiveObjectState = memory.get(path) ?? initialState(session, path)

  const set = (next: LiveObjectState) => {
    state = next
    version += 1
    memory.delete(path)
    memory.set(path, next)
    if (memory.size > REMEMBERED_MAX) memory.delete(memory.keys().next().value ?? '')
    for (const listener of [...listeners]) listener()
  }
  const onObject = (object: KubeObject | undefined) => {
    if (object) {
      if (state.state !== 'live' || state.object !== object) set({ state: 'live', object })
    } else if (state.state === 'live') {
      set({ state: 'gone', object: state.object, since: session.lab.get()?.time ?? 0 })
    } else if (state.state === 'loading') {
      set({ state: 'absent', message: "This object doesn't exist." })
    }
  }
  const start = () => {
    const parts = partsOfPath(path)
    if (!parts) return set({ state: 'absent', message: `${path} isn't the path of an object.` })
    const table = completeTableOf(session, parts)
    const watch = () => fromWatch(session, path, { parts, onObject, set })
    const onTableObject = (object: KubeObject | undefined) => {
      if (object || completeTableOf(session, parts)) return onObject(object)
      // The table has lost the object because its list fails or is forbidden now.
      stop?.()
      stop = watch()
    }
    stop = table ? fromTable(table, parts, onTableObject) : watch()
  }
  return {
    get: () => state,
    get version() {
      return version
    },
    subscribe(listener) {
      listeners.add(listener)
      if (listeners.size === 1) start()
      return () => {
        listeners.delete(listener)
        if (listeners.size > 0) return
        stop?.()
        stop = undefined
      }
    },
  }
}

function initialState(session: Session, path: string): LiveObjectState {
  const parts = partsOfPath(path)
  const object = parts && fullObjectTableOf(session, parts)?.get(keyOfParts(parts))
  return object ? { state: 'live', object } : { state: 'loading' }
}

/** Undefined for a real cluster's Secrets, whose table lacks their keys. */
function fullObjectTableOf(session: Session, parts: PathParts): ObjectTable | undefined {
  return session.attachment && parts.resource === 'secrets' ? undefined : tableOf(session, parts)
}

/** Undefined if no shared table has all objects of the path's kind and namespace. */
function completeTableOf(session: Session, parts: PathParts): ObjectTable | undefined {
  const { group, resource, namespace, name } = parts
  const access = accessTo(session.cluster.access.get(), {
    group,
    kind: kindOfPlural(resource) ?? '',
  })
  const scope = resource === 'namespaces' ? name : namespace
  return isComplete(access, scope) ? fullObjectTableOf(session, parts) : undefined
}

function keyOfParts({ namespace, name }: PathParts): string {
  return namespace ? `${namespace}/${name}` : name
}

function fromTable(
  table: ObjectTable,
  parts: PathParts,
  onObject: (object: KubeObject | undefined) => void,
): () => void {
  const key = keyOfParts(parts)
  const sync = () => onObject(table.get(key))
  sync()
  return table.subscribeKey(key, sync)
}

interface WatchOptions {
  readonly parts: PathParts
  onObject(object: KubeObject | undefined): void
  set(live: LiveObjectState): void
}

function fromWatch(
  session: Session,
  path: string,
  { parts, onObject, set }: WatchOptions,
): () => void {
  const { transport } = session.engine
  const { namespace, name } = parts
  // The simulator's admin is forbidden only until the user repairs its binding.
  const isFinal = (code: number) => code === 404 || (code === 403 && !supports(session, 'xray'))
  let closed = false
  let close = () => {}
  const startWatch = (kind: string) => {
    const reflector = session.cluster.reflectors.reflect({
      resource: resourceOfPath(parts, kind),
      only: { namespace, name },
      sink: {
        put: onObject,
        remove: () => onObject(undefined),
        retain: (keys) => {
          if (keys.size === 0) onObject(undefined)
        },
      },
      onHealth: (health) => {
        if (health.state !== 'lost' || !isFinal(health.code)) return
        reflector.close()
        set({ state: 'absent', message: health.message, isHidden: health.code === 403 })
      },
    })
    close = () => reflector.close()
  }
  const discoverKind = async () => {
    const response = await transport.send<KubeObject>({ method: 'GET', path })
    if (closed) return
    if (response.status === 200) startWatch((response.body as KubeObject).kind ?? '')
    else if (response.status === 404) onObject(undefined)
    else if (isFinal(response.status)) {
      set({ state: 'absent', message: describeApiError(response), isHidden: true })
    } else close = schedule(() => void discoverKind(), RETRY_MS)
  }
  const kind = kindOfPlural(parts.resource, parts.group)
  if (kind) startWatch(kind)
  else void discoverKind()
  return () => {
    closed = true
    close()
  }
}
