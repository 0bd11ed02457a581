import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { revisionOf } from '../../kinds/workloads/revisions'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'

/** The badge that shows a pod's revision during a rollout. */
export interface RevisionMark {
  /**
   * The badge's text: `rev 2` for a Deployment, or `new` or `old` for workloads whose revision numbers
   * the page doesn't have.
   */
  readonly text: string
  /** True for the revision that the workload is rolling out to. */
  readonly latest: boolean
}

/**
 * Revision badges, keyed by `templateOf(pod)`. Contains only workloads that have pods of several
 * revisions.
 */
export type RevisionMarks = ReadonlyMap<string, RevisionMark>

/**
 * Returns an id shared by all pods created from the same template: the controller's UID and the
 * `controller-revision-hash` label. '' for a bare pod.
 */
export function templateOf(pod: Pod): string {
  const owner = controllerOf(pod)
  return owner ? `${owner.uid} ${pod.metadata.labels?.['controller-revision-hash'] ?? ''}` : ''
}

/** Derives the revision badges of a session's pods. Empty unless a rollout is in progress. */
export const revisionMarks = perSession(trackTemplates)

interface Template {
  count: number
  /** The creation timestamp of the newest pod created from this pod template. */
  newest: string
}

/**
 * Counts pods per template and derives their revision badges. Each update processes only the pods
 * that changed.
 */
function trackTemplates({ cluster }: Session): Derived<RevisionMarks> {
  const { pods, replicaSets, statefulSets } = cluster
  const byPod = new Map<string, string>()
  const templates = new Map<string, Template>()
  let lastVersion = -1
  const untrack = (key: string) => {
    const id = byPod.get(key)
    const template = id === undefined ? undefined : templates.get(id)
    if (id === undefined || !template) return
    byPod.delete(key)
    template.count -= 1
    if (template.count === 0) templates.delete(id)
  }
  const track = (key: string, pod: Pod) => {
    const id = templateOf(pod)
    if (id === '' || byPod.get(key) === id) return
    untrack(key)
    const template = templates.get(id) ?? { count: 0, newest: '' }
    template.count += 1
    const created = pod.metadata.creationTimestamp ?? ''
    if (created > template.newest) template.newest = created
    templates.set(id, template)
    byPod.set(key, id)
  }
  return derive([pods, replicaSets, statefulSets], (before) => {
    const changed = lastVersion < 0 ? undefined : pods.changedSince(lastVersion)
    lastVersion = pods.version
    if (!changed) for (const key of [...byPod.keys()]) if (!pods.get(key)) untrack(key)
    for (const key of changed ?? pods.all().map(keyOf)) {
      const pod = pods.get(key)
      if (pod) track(key, pod)
      else untrack(key)
    }
    const marks: RevisionMarks = new Map([
      ...marksOfReplicaSets(replicaSets.all(), templates),
      ...marksOfHashes(statefulSets.all(), templates),
    ])
    return before && sameMarks(before, marks) ? before : marks
  })
}

function sameMarks(a: RevisionMarks, b: RevisionMarks): boolean {
  return (
    a.size === b.size &&
    [...a].every(([id, { text, latest }]) => {
      const other = b.get(id)
      return other?.text === text && other.latest === latest
    })
  )
}

type MarkEntries = readonly (readonly [template: string, mark: RevisionMark])[]

/** Builds the revision badges of Deployments, where each ReplicaSet is one revision. */
function marksOfReplicaSets(
  sets: readonly ReplicaSet[],
  templates: ReadonlyMap<string, Template>,
): MarkEntries {
  const byDeployment = new Map<string, { readonly id: string; readonly revision: number }[]>()
  for (const set of sets) {
    const id = `${set.metadata.uid} `
    const owner = controllerOf(set)
    // A ReplicaSet that wants pods counts even if it can't create any, so that the running pods are marked as old.
    if (!owner || !(templates.has(id) || set.spec?.replicas)) continue
    const revisions = byDeployment.get(owner.uid) ?? []
    revisions.push({ id, revision: revisionOf(set) })
    byDeployment.set(owner.uid, revisions)
  }
  return [...byDeployment.values()].flatMap((revisions) => {
    if (revisions.length < 2) return []
    const latest = Math.max(...revisions.map(({ revision }) => revision))
    return revisions.map(({ id, revision }) => {
      return [id, { text: `rev ${revision}`, latest: revision === latest }] as const
    })
  })
}

/**
 * Builds the revision badges of StatefulSets and DaemonSets from their pods'
 * `controller-revision-hash`. The latest revision is a StatefulSet's `status.updateRevision`, or
 * else the revision with the newest pod.
 */
function marksOfHashes(
  statefulSets: readonly {
    metadata: KubeObject['metadata']
    status?: { updateRevision?: string }
  }[],
  templates: ReadonlyMap<string, Template>,
): MarkEntries {
  const byOwner = new Map<string, string[]>()
  for (const id of templates.keys()) {
    const [owner = '', hash] = id.split(' ')
    if (hash) byOwner.set(owner, [...(byOwner.get(owner) ?? []), id])
  }
  return [...byOwner].flatMap(([owner, ids]) => {
    if (ids.length < 2) return []
    const set = statefulSets.find(({ metadata }) => metadata.uid === owner)
    const newest = [...ids].sort().sort((a, b) => {
      return templates.get(a)!.newest < templates.get(b)!.newest ? 1 : -1
    })[0]
    const update = set?.status?.updateRevision
    const latest = update ? `${owner} ${update}` : newest
    return ids.map((id) => {
      return [id, { text: id === latest ? 'new' : 'old', latest: id === latest }] as const
    })
  })
}
