import { NAMESPACES, PODS } from '../../api/resources'
import type { ClusterStore } from './cluster-store'
import { accessTo } from './kind-access'

/**
 * Returns the sorted names of the visible namespaces. A user may be allowed to list a namespace's
 * pods, but not to read its Namespace object.
 */
export function namespaceNames({ namespaces, pods, access }: ClusterStore): readonly string[] {
  const names = namespaces.all().map(({ metadata }) => metadata.name)
  if (accessTo(access.get(), NAMESPACES).state === 'listed') return names
  const toPods = accessTo(access.get(), PODS)
  const withPods =
    toPods.state === 'partial'
      ? toPods.namespaces
      : pods.all().flatMap(({ metadata }) => metadata.namespace ?? [])
  return [...new Set([...names, ...withPods])].sort()
}
