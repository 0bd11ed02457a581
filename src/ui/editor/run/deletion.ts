import type { KubeObject } from '../../../api/object'
import type { ObjectOutcome } from '../../../client/connection'
import type { Session } from '../../session/session'

/**
 * One object of the manifest in a delete preview, with the objects that would be deleted along with
 * it.
 */
export interface DeletionTarget {
  readonly name: string
  readonly exists: boolean
  /** The object's dependents, counted by kind. For a Namespace, the objects in it. */
  readonly dependents: readonly { readonly kind: string; readonly count: number }[]
}

/** Fetches the live objects that a dry-run delete found, keyed by API path. */
export async function fetchLiveObjects(
  { engine }: Session,
  outcomes: readonly ObjectOutcome[],
): Promise<ReadonlyMap<string, KubeObject>> {
  const paths = outcomes.flatMap(({ path, operation }) => (path && operation ? [path] : []))
  const responses = await Promise.all(
    paths.map((path) => engine.transport.send<KubeObject>({ method: 'GET', path })),
  )
  return new Map(
    responses.flatMap(({ status, body }, index) =>
      status === 200 ? [[paths[index] as string, body as KubeObject] as const] : [],
    ),
  )
}

/**
 * Counts what a cascading delete of each object would remove. Only workloads, pods, Services and
 * EndpointSlices that the page watches are counted.
 */
export function previewDeletion(
  session: Session,
  outcomes: readonly ObjectOutcome[],
  found: ReadonlyMap<string, KubeObject>,
): readonly DeletionTarget[] {
  const watched = watchedObjects(session)
  return outcomes.map(({ name = '', path = '' }) => {
    const live = found.get(path)
    if (!live) return { name, exists: false, dependents: [] }
    const removed =
      live.kind === 'Namespace' ? objectsInNamespace(live, watched) : dependentsOf(live, watched)
    return { name, exists: true, dependents: countByKind(removed) }
  })
}

function watchedObjects({
  cluster,
}: Session): readonly { readonly kind: string; readonly object: KubeObject }[] {
  const tables = {
    Deployment: cluster.deployments,
    ReplicaSet: cluster.replicaSets,
    StatefulSet: cluster.statefulSets,
    DaemonSet: cluster.daemonSets,
    CronJob: cluster.cronJobs,
    Job: cluster.jobs,
    Pod: cluster.pods,
    Service: cluster.services,
    EndpointSlice: cluster.endpointSlices,
  }
  return Object.entries(tables).flatMap(([kind, table]) =>
    table.all().map((object) => ({ kind, object: object as unknown as KubeObject })),
  )
}

type WatchedObjects = ReturnType<typeof watchedObjects>

function dependentsOf(root: KubeObject, watched: WatchedObjects): WatchedObjects {
  const uids = new Set([root.metadata.uid])
  const found = new Set<WatchedObjects[number]>()
  for (let before = -1; before !== found.size; ) {
    before = found.size
    for (const entry of watched) {
      const owners = entry.object.metadata.ownerReferences ?? []
      if (found.has(entry) || !owners.some(({ uid }) => uids.has(uid))) continue
      found.add(entry)
      uids.add(entry.object.metadata.uid)
    }
  }
  return [...found]
}

function objectsInNamespace(namespace: KubeObject, watched: WatchedObjects): WatchedObjects {
  return watched.filter(({ object }) => object.metadata.namespace === namespace.metadata.name)
}

function countByKind(entries: WatchedObjects): DeletionTarget['dependents'] {
  const counts = new Map<string, number>()
  for (const { kind } of entries) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  return [...counts].map(([kind, count]) => ({ kind, count }))
}
