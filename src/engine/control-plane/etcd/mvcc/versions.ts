// Converts a store to and from a flat list of versions, like the `key` bucket of etcd's database.
import type { EtcdEvent, KeyValue } from '../rpc'
import { EventHistory } from './history'
import { isLive } from './key-index'
import type { StoreSnapshot } from './store'

export interface StoreVersions extends Omit<StoreSnapshot, 'live' | 'history'> {
  /** The oldest revision whose events are retained. */
  readonly firstRevision: number
  /** The versions that were current before `firstRevision`, then those of each revision in order. */
  readonly versions: readonly KeyValue[]
}

export const liveVersionsOf = ({ live }: StoreSnapshot): KeyValue[] => [
  ...live.blocks.flat(),
  ...live.unsorted,
]

export function toVersions(store: StoreSnapshot): StoreVersions {
  const { revision, compactRevision, digest, history } = store
  const events = history.chunks.flat(2)
  const base = [...liveVersionsOf(store), ...events.flatMap(({ prevKv }) => prevKv ?? [])]
    .filter(({ modRevision }) => modRevision < history.first)
    .sort((a, b) => a.modRevision - b.modRevision || (a.key < b.key ? -1 : 1))
  const versions = [...base, ...events.map(({ kv }) => kv)]
  return { revision, compactRevision, digest, firstRevision: history.first, versions }
}

export function fromVersions({ firstRevision, versions, ...fields }: StoreVersions): StoreSnapshot {
  const live = new Map<string, KeyValue>()
  const revisions: EtcdEvent[][] = []
  for (const kv of versions) {
    const slot = kv.modRevision - firstRevision
    if (slot >= 0) {
      revisions[slot] ??= []
      revisions[slot].push({ type: isLive(kv) ? 'put' : 'delete', kv, prevKv: live.get(kv.key) })
    }
    if (isLive(kv)) live.set(kv.key, kv)
    else live.delete(kv.key)
  }
  const history = new EventHistory(firstRevision)
  for (const events of revisions) history.append(events)
  const index = { blocks: [], unsorted: [...live.values()] }
  return { ...fields, live: index, history: history.snapshot() }
}

/** Raises a store's revision and compacts it there: `--bump-revision` with `--mark-compacted`. */
export function bumpRevision(store: StoreSnapshot, amount: number): StoreSnapshot {
  const revision = store.revision + amount
  const history = new EventHistory(revision + 1).snapshot()
  return { ...store, revision, compactRevision: revision, history }
}
