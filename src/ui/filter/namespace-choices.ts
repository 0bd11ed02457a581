import { PODS } from '../../api/resources'
import type { ClusterStore } from '../session/cluster-store'
import { type Derived, derive } from '../session/derive'
import { accessTo } from '../session/kind-access'

/**
 * The namespaces by which the user can filter: those whose pods the page lists. If the user may not
 * list Namespaces, their names come from the pods.
 */
export function namespaceChoices(cluster: ClusterStore): Derived<readonly string[]> {
  const { access, namespaces, pods } = cluster
  return derive([access, namespaces, pods], () => {
    const podAccess = accessTo(access.get(), PODS)
    if (podAccess.state === 'partial') return podAccess.namespaces
    const names = namespaces.all().map(({ metadata }) => metadata.name)
    return [...new Set([...names, ...pods.all().map(({ metadata }) => metadata.namespace ?? '')])]
  })
}
