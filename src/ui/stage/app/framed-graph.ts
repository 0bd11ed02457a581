import type { AppGraph, GraphNode } from '../../kinds/graph/graph'

/** The kinds that a namespace's heading shows. */
const HEADING_TYPES = /^(Namespace|ResourceQuota|LimitRange) /

const namespaceOf = ({ id, name, namespace }: GraphNode) =>
  id.startsWith('Namespace ') ? name : namespace

/**
 * Chooses which `framed` namespaces get a frame, and removes the objects that the frames' headings show, such as
 * quotas, from the graph. If a lesson or a filter has narrowed the graph, namespaces without a node get no frame.
 */
export function framedGraph(whole: AppGraph, framed: readonly string[], isNarrowed: boolean) {
  if (framed.length === 0) return { graph: whole, frames: framed }
  const mentioned = new Set(whole.nodes.map(namespaceOf))
  // `framed` ignores objects that exist only in the editor. They have cards here, so `default` may need a frame too.
  const all = mentioned.has('default') ? [...new Set(['default', ...framed])] : framed
  const frames = all.filter((name) => !isNarrowed || mentioned.has(name))
  const isInHeading = (node: GraphNode) =>
    HEADING_TYPES.test(node.id) && node.presence === 'live' && frames.includes(namespaceOf(node))
  return { graph: { ...whole, nodes: whole.nodes.filter((node) => !isInHeading(node)) }, frames }
}
