import type { Pod } from '../../../api/generated/core-v1'
import { ownedDirectly, relatedSources } from '../../kinds/cluster/related'
import { viewsOf } from '../../kinds/cluster/views'
import { objectMatcher, podMatcher } from '../../kinds/matcher'
import { type PodState, podView } from '../../kinds/pod/state'
import { isSystemNamespace } from '../../kinds/system-namespaces'
import { type Derived, derive } from '../../session/derive'
import { type FilterValues, isFiltering } from '../../session/filter-state'
import type { Session } from '../../session/session'
import { type OwnerTree, ownerTrees } from './owner-trees'

export interface OwnershipOptions {
  readonly showSystem: boolean
  readonly filter: FilterValues
  readonly toggled: ReadonlySet<string>
}

/**
 * Returns a memoized function that computes a pod's state. The state is recomputed when the pod or
 * its node's Ready condition changes.
 */
export function podStates(session: Session): (pod: Pod) => PodState {
  const stateCache = new WeakMap<Pod, { readonly ready?: string; readonly state: PodState }>()
  return (pod) => {
    const ready = viewsOf(session).nodeReady.get()[pod.spec?.nodeName ?? '']
    const before = stateCache.get(pod)
    if (before && before.ready === ready) return before.state
    const { state } = podView(pod, { nodeReady: ready })
    stateCache.set(pod, { ready, state })
    return state
  }
}

export function ownershipTrees(
  session: Session,
  { showSystem, filter, toggled }: OwnershipOptions,
): Derived<readonly OwnerTree[]> {
  const { cluster, lab } = session
  const views = viewsOf(session)
  const stateOf = podStates(session)
  const matches = podMatcher(filter)
  const matcher = isFiltering(filter)
    ? { pod: (pod: Pod) => matches(pod, { state: stateOf(pod) }), object: objectMatcher(filter) }
    : undefined
  const visible = <T extends { readonly metadata: { readonly namespace?: string } }>(
    all: readonly T[],
  ) => (showSystem ? all : all.filter((object) => !isSystemNamespace(object.metadata.namespace)))
  const sources = relatedSources(session).filter((source) => source !== cluster.leases)
  return derive([...sources, views.nodeReady], () =>
    ownerTrees({
      deployments: visible(cluster.deployments.all()),
      replicaSets: visible(cluster.replicaSets.all()),
      statefulSets: visible(cluster.statefulSets.all()),
      daemonSets: visible(cluster.daemonSets.all()),
      jobs: visible(cluster.jobs.all()),
      cronJobs: visible(cluster.cronJobs.all()),
      pods: visible(cluster.pods.all()),
      services: visible(cluster.services.all()),
      customObjects: visible(cluster.customObjects.all()),
      dependentsOf: (owner) => ownedDirectly(session, owner),
      epochMs: lab.get()?.epochMs ?? 0,
      stateOf,
      matcher,
      toggled,
    }),
  )
}
