import type { ReplicaSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../../api/object'
import { compareText } from '../../../std/go-text'
import { groupBy } from '../../../std/group-by'
import { subjectOf } from '../../session/objects/object-path'
import { createdAt } from '../objects/created-at'
import { revisionOf } from '../workloads/revisions'
import type { WorkloadRow } from './graph'
import { idOf, nodeId } from './node-id'
import { hostOf, type ObjectsByUid, podController, rowOwnerOf } from './workloads'

export type RowsByWorkload = { readonly [id: string]: readonly WorkloadRow[] | undefined }

const oldestFirst = (a: KubeObject, b: KubeObject) => compareText(createdAt(a), createdAt(b))

/** Groups pods into each workload's rows, oldest first. Old ReplicaSets without pods have none. */
export function workloadRows(pods: readonly Pod[], byUid: ObjectsByUid): RowsByWorkload {
  const podsByOwner = groupBy(pods, (pod) => podController(pod)?.uid ?? keyOf(pod))
  const rows: { [id: string]: WorkloadRow[] } = {}
  const add = (id: string, members: Pod[], owner?: WorkloadRow['owner']) => {
    rows[id] ??= []
    rows[id].push({ owner, pods: members.sort(oldestFirst).map(keyOf) })
  }
  const sets = [...byUid.values()].filter((object) => rowOwnerOf(object, byUid)).sort(oldestFirst)
  for (const [workload, owned] of groupBy(sets, (set) => rowOwnerOf(set, byUid)!)) {
    const newest = owned.reduce((a, b) => (revisionOf(a) > revisionOf(b) ? a : b))
    for (const set of owned) {
      const { uid = '', name } = set.metadata
      const members = podsByOwner.get(uid) ?? []
      podsByOwner.delete(uid)
      const isEmpty = members.length === 0 && (set as ReplicaSet).spec?.replicas === 0
      if (isEmpty && set !== newest) continue
      add(idOf(workload), members, {
        id: idOf(set),
        kind: set.kind ?? '',
        name,
        subject: subjectOf(set),
      })
    }
  }
  for (const members of podsByOwner.values()) add(nodeId(hostOf(members[0]!, byUid)), members)
  return rows
}
