import {
  type HelmRelease,
  managingRelease,
  storedRevision,
} from '#engine/lab/inspections/helm-release'
import type { GraphEdge, GraphNode } from './graph'
import type { LinkScope } from './links'

export const releaseKey = ({ namespace, name }: HelmRelease): string => `${namespace}/${name}`

/** Sets `release` on the nodes that Helm manages, on their dependents, and on their loose ends. */
export function assignReleases(
  nodes: Map<string, GraphNode>,
  edges: readonly GraphEdge[],
  { index: { entries }, isLoaded }: Pick<LinkScope, 'index' | 'isLoaded'>,
): void {
  const revisions = [...entries.values()]
    .flatMap(({ object }) => (object && storedRevision(object)) ?? [])
    .sort((a, b) => a.revision - b.revision)
  const latest = new Map(revisions.map((one) => [releaseKey(one), one]))
  const referrers = new Map(edges.map(({ from, to }) => [to, from]))
  const releaseOf = (id: string): GraphNode['release'] => {
    const object = entries.get(id)?.object
    const owner = nodes.get(id)?.owner
    const release = object && managingRelease(object)
    if (!release) return owner === undefined ? undefined : releaseOf(owner)
    // The annotations remain on an object that was kept or copied, although its release is gone.
    const mayExist = !isLoaded('Secret', release.namespace)
    return latest.get(releaseKey(release)) ?? (mayExist ? release : undefined)
  }
  for (const [id, node] of nodes) {
    const isAbsent = node.presence === 'missing' || node.presence === 'optional'
    const release = releaseOf((isAbsent && referrers.get(id)) || id)
    if (release) nodes.set(id, { ...node, release, group: release.name })
  }
}
