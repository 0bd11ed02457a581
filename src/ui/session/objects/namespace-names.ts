import { PODS } from '#engine/api/resources'
import { type Derived, derive } from '../sources/derive'
import type { ClusterStore } from './cluster-store'
import { accessTo } from './kind-access'

/**
 * The namespaces whose pods the page lists, for the filter and the tree. If the user may not
 * list Namespaces, their names come from the pods.
 */
export function namespaceNames(cluster: ClusterStore): Derived<readonly string[]> {
  const { access, namespaces, pods } = cluster
  return derive([access, namespaces, pods], () => {
    const podAccess = accessTo(access.get(), PODS)
    if (podAccess.state === 'partial') return podAccess.namespaces
    const names = namespaces.all().map(({ metadata }) => metadata.name)
    return [...new Set([...names, ...pods.all().map(({ metadata }) => metadata.namespace ?? '')])]
  })
}
