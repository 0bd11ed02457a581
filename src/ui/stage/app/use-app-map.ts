import { useMemo } from 'react'
import type { Pod } from '../../../api/generated/core-v1'
import { viewsOf } from '../../kinds/cluster/views'
import type { AppGraph, GraphNode } from '../../kinds/graph/graph'
import { graphOf } from '../../kinds/graph/source'
import { objectMatcher, podMatcher } from '../../kinds/matcher'
import { podView } from '../../kinds/pod/state'
import { useVisitors } from '../../kinds/visitors'
import { type Derived, derive } from '../../session/derive'
import { type FilterValues, isFiltering, useFilter } from '../../session/filter-state'
import { useValue } from '../../session/hooks'
import { perSession } from '../../session/per-session'
import { type Session, useSession } from '../../session/session'
import { appMap, isDefined } from './app-map'
import { groupsOf, unfoldedNodes, useOpenGroups } from './groups'
import { endsOf } from './layout/order'

/** The graph's hints and every call so far, so that cards stay in place when requests stop. */
const hintsOf = perSession((session) => {
  const { graph } = graphOf(session)
  return derive<AppGraph['hints']>([graph], (previous = []) => {
    const { nodes, edges, hints } = graph.get()
    const ids = new Set(nodes.map(({ id }) => id))
    const calls = edges.filter(({ relation }) => relation === 'calls').map(endsOf)
    const pairs = [...previous, ...hints, ...calls].filter((pair) =>
      pair.every((id) => ids.has(id)),
    )
    return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()]
  })
})

/** Derives the nodes that match a filter or have a pod that does, with their loose ends. */
function filteredGraph(session: Session, filter: FilterValues): Derived<AppGraph> {
  const { graph, rows, objectOf } = graphOf(session)
  if (!isFiltering(filter)) return graph
  const { pods } = session.cluster
  const { nodeReady } = viewsOf(session)
  const [matchesObject, matchesView] = [objectMatcher(filter), podMatcher(filter)]
  const matchesPod = (pod: Pod | undefined) =>
    pod && matchesView(pod, podView(pod, { nodeReady: nodeReady.get()[pod.spec?.nodeName ?? ''] }))
  const matches = ({ id, kind, name, namespace }: GraphNode) =>
    (filter.states.length === 0 &&
      matchesObject(objectOf(id).get() ?? { metadata: { name, namespace } }, kind)) ||
    rows.get()[id]?.some((row) => row.pods.some((key) => matchesPod(pods.get(key))))
  return derive([graph, pods, nodeReady], () => {
    const { nodes, edges } = graph.get()
    const ids = new Set(nodes.filter(matches).map(({ id }) => id))
    const targets = new Set(edges.filter(({ from }) => ids.has(from)).map(({ to }) => to))
    const shown = nodes.filter((node) => (isDefined(node) ? ids : targets).has(node.id))
    return { ...graph.get(), nodes: shown }
  })
}

/** Returns the map of what passes the filter and isn't folded, and the groups of a large app. */
export function useAppMap() {
  const session = useSession()
  const filter = useFilter()
  const graph = useValue(useMemo(() => filteredGraph(session, filter), [session, filter]))
  const hints = useValue(hintsOf(session))
  const visitors = useVisitors()
  const isOpen = useOpenGroups()
  return useMemo(() => {
    const groups = groupsOf(graph)
    const open = groups.filter(({ id }) => isOpen[id])
    const nodes = groups.length > 0 ? unfoldedNodes(graph, open) : graph.nodes
    const visited = visitors?.entrances.map(({ id }) => id)
    return { groups, map: appMap({ nodes, edges: graph.edges }, { groups, hints, visited }) }
  }, [graph, hints, visitors, isOpen])
}
