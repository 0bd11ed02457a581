import type { EtcdEvent, KeyValue } from '../rpc'

const recentMax = 1_024
/**
 * Recent put events, keyed by revision modulo `recentMax`, so that all members share one object per
 * event.
 */
const putEventCache: (EtcdEvent | undefined)[] = new Array(recentMax).fill(undefined)
/** Recent events without `prevKv`, keyed by revision modulo `recentMax`. */
const bareEventCache: (EtcdEvent | undefined)[] = new Array(recentMax).fill(undefined)

/**
 * Returns the event for a put at a revision. All members apply the same puts in quick succession,
 * so later members reuse the first member's event, and each version of a key is in memory only
 * once.
 */
export function putEvent(
  put: Pick<KeyValue, 'key' | 'value' | 'lease' | 'modRevision'>,
  before: KeyValue | undefined,
): EtcdEvent {
  const { key, value, lease, modRevision } = put
  const slot = modRevision & (recentMax - 1)
  const cached = putEventCache[slot]
  if (cached !== undefined && cached.prevKv === before && matchesPut(cached.kv, put)) return cached
  const kv: KeyValue = {
    key,
    value,
    createRevision: before ? before.createRevision : modRevision,
    modRevision,
    version: before ? before.version + 1 : 1,
    lease,
  }
  const event: EtcdEvent = { type: 'put', kv, prevKv: before }
  putEventCache[slot] = event
  return event
}

function matchesPut(kv: KeyValue, put: Pick<KeyValue, 'key' | 'value' | 'lease' | 'modRevision'>) {
  return (
    kv.modRevision === put.modRevision &&
    kv.value === put.value &&
    kv.key === put.key &&
    kv.lease === put.lease
  )
}

/** Returns the event without `prevKv`, for watchers that didn't request the previous version. */
export function withoutPrevious(event: EtcdEvent): EtcdEvent {
  const slot = event.kv.modRevision & (recentMax - 1)
  const cached = bareEventCache[slot]
  if (cached?.kv === event.kv) return cached
  const bare: EtcdEvent = { type: event.type, kv: event.kv, prevKv: undefined }
  bareEventCache[slot] = bare
  return bare
}
