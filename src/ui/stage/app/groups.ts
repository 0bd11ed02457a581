import { groupBy } from '#engine/std/group-by'
import type { AppGraph, GraphNode } from '../../kinds/graph/graph'
import { runStore } from '../../session/owners/stores'
import { endsOf, neighborsIn } from './layout/order'

/** A graph with more workloads than this starts folded. */
const UNFOLDED_WORKLOADS_MAX = 60
/** A graph with objects in more namespace frames than this also starts folded. */
const UNFOLDED_FRAMES_MAX = 6

/** The objects of a namespace, or of one app in it, which are shown and hidden together. */
export interface Group {
  readonly id: string
  readonly namespace: string
  /** The release, or the `instance` or `part-of` label. Undefined for the rest of the namespace. */
  readonly app: string | undefined
  readonly nodes: readonly GraphNode[]
  /** Whether the group is a whole namespace with a frame. It then has a button in the frame's heading, and no card. */
  readonly isFrame: boolean
}

/** The open groups, by id. */
export const openGroupsStore = runStore<{ readonly [id: string]: boolean }>(() => ({}))

export const isWorkload = ({ role }: GraphNode): boolean => role === 'workload'

/** Divides a large graph into groups. A small graph has none. */
export function groupsOf({ nodes }: AppGraph, framed: readonly string[] = []): readonly Group[] {
  const workloads = nodes.filter(isWorkload)
  const byNamespace = groupBy(nodes, ({ namespace }) => namespace)
  const isLarge = workloads.length > UNFOLDED_WORKLOADS_MAX
  if (!isLarge && framed.filter((name) => byNamespace.has(name)).length <= UNFOLDED_FRAMES_MAX)
    return []
  const appKey = ({ namespace, group }: GraphNode) => `${namespace}/${group}`
  const byApp = groupBy(workloads, appKey)
  // Folding an app with one workload would save no room.
  const appOf = (node: GraphNode) =>
    isLarge && (byApp.get(appKey(node))?.length ?? 0) > 1 ? node.group : undefined
  return [...groupBy(nodes, (node) => `group ${node.namespace}/${appOf(node) ?? ''}`)]
    .map(([id, all]) => {
      const { namespace } = all[0]!
      const isFrame =
        framed.includes(namespace) && all.length === byNamespace.get(namespace)!.length
      return { id, namespace, app: appOf(all[0]!), nodes: all, isFrame }
    })
    .sort((a, b) => a.id.localeCompare(b.id))
}

/** Returns the nodes of the open groups, and the nodes that those relate to directly. */
export function unfoldedNodes(graph: AppGraph, open: readonly Group[]): readonly GraphNode[] {
  const neighbors = neighborsIn(graph.edges.map(endsOf))
  const ids = new Set(
    open.flatMap(({ nodes }) => nodes.flatMap(({ id }) => [id, ...neighbors(id)])),
  )
  return graph.nodes.filter(({ id }) => ids.has(id))
}
