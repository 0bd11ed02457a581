// Chooses the columns of RBAC objects, so that a permission reads from left to right: subject, binding, role.
import type { GraphEdge, GraphNode } from '../../kinds/graph/graph'
import type { CardRole } from './layout/map'

interface Link {
  readonly source: GraphNode | undefined
  readonly target: GraphNode
  readonly edge?: GraphEdge
}

/**
 * Returns the column of each RBAC card, by id. A binding for a workload's ServiceAccount and its role are left out, and
 * stay beside that workload. A ClusterRole that is bound inside a namespace's frame goes in the users' column, because
 * a wire through other namespaces' frames would seem to grant something there.
 */
export function accessRoles(
  links: readonly Link[],
  framed: readonly string[],
): ReadonlyMap<string, CardRole> {
  const grants = links.filter(({ edge }) => edge?.relation === 'grants')
  const uses = links.filter(({ edge }) => edge?.relation === 'uses')
  const used = new Set(uses.map(({ target }) => target.id))
  const forPods = new Set(
    grants.flatMap(({ source, target }) => (used.has(target.id) ? source : [])),
  )
  const attached = new Set(
    grants.flatMap(({ source, target }) => (forPods.has(source) ? target : [])),
  )
  const outer = new Set(
    grants.flatMap(({ source, target }) =>
      target.kind === 'ClusterRole' && framed.includes(source!.namespace) && !attached.has(target)
        ? target
        : [],
    ),
  )
  const roles = new Map<string, CardRole>()
  for (const { source, target } of grants) {
    if (!forPods.has(source)) roles.set(source!.id, 'service')
    if (target.presence === 'external' || outer.has(target)) roles.set(target.id, 'user')
    else if (!attached.has(target))
      roles.set(target.id, target.kind === 'ServiceAccount' ? 'entry' : 'workload')
  }
  return roles
}
