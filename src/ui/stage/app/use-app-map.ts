import { useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import type { StageTarget } from '#engine/lab/lessons/stage-direction'
import { resolveResource, objectMatcher as targetMatcher } from '#engine/lab/lessons/stage-targets'
import { objectMatcher, podMatcher } from '../../kinds/cluster/matcher'
import { framedNamespacesOf } from '../../kinds/cluster/namespaces'
import { viewsOf } from '../../kinds/cluster/views'
import type { AppGraph, GraphNode } from '../../kinds/graph/graph'
import { graphOf } from '../../kinds/graph/source'
import { podView } from '../../kinds/pod/state'
import { useVisitors } from '../../kinds/traffic/visitors'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { directionStore } from '../../session/view/direction-state'
import { type FilterValues, filterStore, isFiltering } from '../../session/view/filter-state'
import { viewStore } from '../../session/view/view-settings'
import { appMap, isDefined } from './app-map'
import { framedGraph } from './framed-graph'
import { groupsOf, openGroupsStore, unfoldedNodes } from './groups'
import { endsOf, type Pair } from './layout/order'

/** The calls seen in traffic so far that no manifest declares. Keeping them stops cards moving when calls end. */
const pastCallsOf = perSession((session) => {
  const { graph } = graphOf(session)
  return derive<readonly Pair[]>([graph], (previous = []) => {
    const { nodes, edges } = graph.get()
    const ids = new Set(nodes.map(({ id }) => id))
    const calls = edges.filter(({ relation, call }) => relation === 'calls' && !call).map(endsOf)
    const pairs = [...previous, ...calls].filter((pair) => pair.every((id) => ids.has(id)))
    return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()]
  })
})

/**
 * Derives the part of the graph that a lesson focuses on, including unapplied objects and missing reference targets.
 * Returns the whole graph if the lesson's focus names no API objects.
 */
function focusedGraph(session: Session, targets: readonly StageTarget[]): Derived<AppGraph> {
  const { graph, focused } = graphOf(session)
  const ofObjects = targets.filter((target) => target.type === 'objects')
  if (ofObjects.length === 0) return graph
  const isNamed = ({ kind, name, namespace }: GraphNode) =>
    ofObjects.some(
      (one) =>
        resolveResource(one.resource)?.kind === kind &&
        targetMatcher(one)({ metadata: { name, namespace } }),
    )
  return derive([graph, focused], () => {
    const { nodes, edges } = graph.get()
    const drafts = nodes.filter((node) => node.presence === 'draft' && isNamed(node))
    const ids = new Set([...focused.get().all, ...drafts.map(({ id }) => id)])
    // Also show the bindings of a shown ServiceAccount, and the subjects and the role of a shown binding.
    const grants = edges.filter(({ relation }) => relation === 'grants')
    for (const { from, to } of grants)
      if (to.startsWith('ServiceAccount ') && ids.has(to)) ids.add(from)
    for (const { from, to } of grants) if (ids.has(from)) ids.add(to)
    return narrowed(graph.get(), ({ id }) => ids.has(id))
  })
}

function narrowed(graph: AppGraph, matches: (node: GraphNode) => boolean | undefined): AppGraph {
  const ids = new Set(graph.nodes.filter(matches).map(({ id }) => id))
  const ends = new Set(graph.edges.filter(({ from }) => ids.has(from)).map(({ to }) => to))
  const isKept = (node: GraphNode) => ids.has(node.id) || (!isDefined(node) && ends.has(node.id))
  return { ...graph, nodes: graph.nodes.filter(isKept) }
}

/** Derives the nodes that match a filter or have a pod that does, plus the missing objects that they refer to. */
function filteredGraph(session: Session, filter: FilterValues): Derived<AppGraph> {
  const { graph, rows, objectOf } = graphOf(session)
  const { pods } = session.cluster
  const { nodeReady } = viewsOf(session)
  const [matchesObject, matchesView] = [objectMatcher(filter), podMatcher(filter)]
  const matchesPod = (pod: Pod | undefined) =>
    pod && matchesView(pod, podView(pod, { nodeReady: nodeReady.get()[pod.spec?.nodeName ?? ''] }))
  const matches = ({ id, kind, name, namespace }: GraphNode) =>
    (filter.states.length === 0 &&
      matchesObject(objectOf(id).get() ?? { metadata: { name, namespace } }, kind)) ||
    rows.get()[id]?.some((row) => row.pods.some((key) => matchesPod(pods.get(key))))
  return derive([graph, pods, nodeReady], () =>
    narrowed(graph.get(), (node) => isDefined(node) && matches(node)),
  )
}

/** Returns the map of what passes the filter and isn't folded, and the groups of a large app. */
export function useAppMap() {
  const session = useSession()
  const filter = filterStore.use()
  const targets = directionStore.use(({ shown }) => shown.focus)
  const showSystem = viewStore.use((view) => view.showSystem)
  const framed = useValue(framedNamespacesOf(session, showSystem))
  const shown = useValue(
    useMemo(
      () => (isFiltering(filter) ? filteredGraph(session, filter) : focusedGraph(session, targets)),
      [session, filter, targets],
    ),
  )
  const has = (type: StageTarget['type']) => targets.some((target) => target.type === type)
  const hasVisitors = has('visitors') || !has('objects')
  const isNarrowed = isFiltering(filter) || has('objects')
  const pastCalls = useValue(pastCallsOf(session))
  const visitors = useVisitors()
  const isOpen = openGroupsStore.use()
  return useMemo(() => {
    const { graph, frames } = framedGraph(shown, framed, isNarrowed)
    const groups = groupsOf(graph, frames)
    const open = groups.filter(({ id }) => isOpen[id])
    const nodes = groups.length > 0 ? unfoldedNodes(graph, open) : graph.nodes
    const visited = hasVisitors ? visitors?.entrances : undefined
    // A namespace that is split into several collapsible groups gets no frame while none of its objects is shown.
    const namespaces = frames.filter(
      (name) =>
        groups.every(({ namespace, isFrame }) => isFrame || namespace !== name) ||
        nodes.some(({ namespace }) => namespace === name),
    )
    const options = { groups, namespaces, pastCalls, visited }
    return { groups, map: appMap({ nodes, edges: graph.edges }, options) }
  }, [shown, framed, isNarrowed, pastCalls, visitors, hasVisitors, isOpen])
}
