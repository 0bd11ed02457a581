import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { compareText } from '#engine/std/go-text'
import { groupBy } from '#engine/std/group-by'
import { subjectOf } from '../../session/objects/object-path'
import { createdAt } from '../objects/created-at'
import { revisionOf } from '../workloads/revisions'
import type { WorkloadRow } from './graph'
import { idOf, nodeId } from './node-id'
import { hostOf, type ObjectsByUid, podController, rowOwnerOf } from './workloads'

export type RowsByWorkload = { readonly [id: string]: readonly WorkloadRow[] | undefined }

const oldestFirst = (a: KubeObject, b: KubeObject) => compareText(createdAt(a), createdAt(b))

/** Keeps the previous order. A new pod takes the place of a deleted one, which moves to the end. */
function steadyOrder(members: Pod[], previous: readonly string[] = []): readonly string[] {
  const pods = new Map(members.sort(oldestFirst).map((pod) => [keyOf(pod), pod]))
  const known = new Set(previous)
  const added = [...pods.keys()].filter((key) => !known.has(key))
  const isLive = (key: string) => pods.has(key) && !pods.get(key)!.metadata.deletionTimestamp
  const placed = previous.map((key) => (isLive(key) ? key : (added.shift() ?? key)))
  return [...new Set([...placed, ...added, ...previous])].filter((key) => pods.has(key))
}

/** Groups pods into each workload's rows, oldest first. Old ReplicaSets without pods have none. */
export function workloadRows(
  pods: readonly Pod[],
  byUid: ObjectsByUid,
  { previous, isNotable }: { previous?: RowsByWorkload | undefined; isNotable(pod: Pod): boolean },
): RowsByWorkload {
  const podsByOwner = groupBy(pods, (pod) => podController(pod)?.uid ?? keyOf(pod))
  const rows: { [id: string]: WorkloadRow[] } = {}
  const add = (id: string, members: Pod[], row: Omit<WorkloadRow, 'pods'> = {}) => {
    const before = previous?.[id]?.find(({ owner }) => owner?.id === row.owner?.id)
    const notable = members.filter(isNotable).map(keyOf)
    rows[id] ??= []
    rows[id].push({ ...row, pods: steadyOrder(members, before?.pods), notable })
  }
  const sets = [...byUid.values()].filter((object) => rowOwnerOf(object, byUid)).sort(oldestFirst)
  for (const [workload, owned] of groupBy(sets, (set) => rowOwnerOf(set, byUid)!)) {
    const newest = owned.reduce((a, b) => (revisionOf(a) > revisionOf(b) ? a : b))
    for (const set of owned) {
      const { uid = '', name } = set.metadata
      const members = podsByOwner.get(uid) ?? []
      podsByOwner.delete(uid)
      const wanted = (set as ReplicaSet).spec?.replicas
      if (members.length === 0 && wanted === 0 && set !== newest) continue
      const owner = { id: idOf(set), kind: set.kind ?? '', name, subject: subjectOf(set) }
      add(idOf(workload), members, { owner, wanted })
    }
  }
  for (const members of podsByOwner.values()) add(nodeId(hostOf(members[0]!, byUid)), members)
  return rows
}

/** Returns the first `count` pods. Notable pods beyond those take the places of the last others. */
export function shownPods({ pods, notable = [] }: WorkloadRow, count: number): readonly string[] {
  const hidden = pods.slice(count).filter((key) => notable.includes(key))
  const shown = pods.slice(0, count).reverse()
  return shown.map((key) => (notable.includes(key) ? key : (hidden.shift() ?? key))).reverse()
}

export const mergeRows = (rows: readonly WorkloadRow[]): WorkloadRow => ({
  pods: rows.flatMap(({ pods }) => pods),
  notable: rows.flatMap(({ notable = [] }) => notable),
})
