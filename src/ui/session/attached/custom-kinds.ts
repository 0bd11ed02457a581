// Chooses the custom kinds of a real cluster that are watched without the user's asking. A cluster
// can have hundreds of CRDs, whose objects mostly have nothing to do with the stage.
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { ClusterTables } from '../objects/cluster-store'
import { groupKindOf } from '../objects/object-path'
import type { TableChange } from '../objects/table'
import type { AttachedReflectorFactory } from './reflector-factory'

/** In a cluster with at most this many CRDs, every custom kind is watched. */
export const EAGER_DEFINITIONS_MAX = 15

/** Loads the kinds that control workloads, and all kinds if there are few. */
export function loadCustomKinds(cluster: ClusterTables, factory: AttachedReflectorFactory): void {
  const { definitions } = cluster
  const loadOwners = (changes: readonly TableChange<KubeObject>[]) => {
    for (const { before, now } of changes) {
      const owner = now && !before ? controllerOf(now) : undefined
      const [group = '', kind = ''] = owner ? groupKindOf(owner).split('/') : []
      if (group.includes('.')) factory.load({ group, kind })
    }
  }
  const { pods, replicaSets, deployments, statefulSets, daemonSets, jobs, cronJobs } = cluster
  const workloads = [pods, replicaSets, deployments, statefulSets, daemonSets, jobs, cronJobs]
  for (const table of [...workloads, cluster.customObjects]) table.subscribeChanges(loadOwners)
  definitions.subscribe(() => {
    factory.retryNotServed(({ resource, group }) => !!definitions.get(`${resource}.${group}`))
    if (definitions.all().length > EAGER_DEFINITIONS_MAX) return
    for (const { spec } of definitions.all()) factory.load({ ...spec.names, group: spec.group })
  })
}
