import type { KeyValue, WatchEvent } from '../rpc'

const recentMax = 1_024
const recent: (WatchEvent | undefined)[] = new Array(recentMax).fill(undefined)
const recentBare: (WatchEvent | undefined)[] = new Array(recentMax).fill(undefined)

/**
 * The event of a put at a revision. The members of one simulation do the same puts one after the
 * other: the later ones take over what the first has made, so that a version of a key exists once.
 */
export function putEvent(
  put: Pick<KeyValue, 'key' | 'value' | 'lease' | 'modRevision'>,
  before: KeyValue | undefined,
): WatchEvent {
  const { key, value, lease, modRevision } = put
  const slot = modRevision & (recentMax - 1)
  const known = recent[slot]
  if (known !== undefined && known.prevKv === before && isSame(known.kv, put)) return known
  const kv: KeyValue = {
    key,
    value,
    createRevision: before ? before.createRevision : modRevision,
    modRevision,
    version: before ? before.version + 1 : 1,
    lease,
  }
  const event: WatchEvent = { type: 'put', kv, prevKv: before }
  recent[slot] = event
  return event
}

function isSame(kv: KeyValue, put: Pick<KeyValue, 'key' | 'value' | 'lease' | 'modRevision'>) {
  return (
    kv.modRevision === put.modRevision &&
    kv.value === put.value &&
    kv.key === put.key &&
    kv.lease === put.lease
  )
}

/** The event as watchers see it that did not ask for the version before. */
export function withoutPrevious(event: WatchEvent): WatchEvent {
  const slot = event.kv.modRevision & (recentMax - 1)
  const known = recentBare[slot]
  if (known?.kv === event.kv) return known
  const bare: WatchEvent = { type: event.type, kv: event.kv, prevKv: undefined }
  recentBare[slot] = bare
  return bare
}
