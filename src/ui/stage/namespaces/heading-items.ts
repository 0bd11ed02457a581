// The objects in a namespace's heading, for the layouts. The heading itself is loaded lazily.
import type { KubeObject } from '#engine/api/object'
import type { Rect } from '../../base/rect'
import type { ClusterTables } from '../../session/objects/cluster-store'
import { subjectOf } from '../../session/objects/object-path'
import { subjectId } from '../surface/surface-geometry'

/** The room that a heading needs at the top of its frame, in stage pixels. */
export const HEADING_HEIGHT = 20

const ITEM_WIDTH = 100

export const isIn =
  (namespace: string) =>
  ({ metadata }: KubeObject): boolean =>
    metadata.namespace === namespace

/**
 * Returns the approximate rectangles of a heading's items, by `subjectId`, for the arrow keys. The
 * Namespace is at the left of `frame`, and its LimitRanges and ResourceQuotas are at the right.
 */
export function headingRects(cluster: ClusterTables, name: string, frame: Rect): [string, Rect][] {
  const namespace = cluster.namespaces.all().filter(({ metadata }) => metadata.name === name)
  const limits = [...cluster.limitRanges.all(), ...cluster.resourceQuotas.all()].filter(isIn(name))
  const width = Math.min(ITEM_WIDTH, frame.width / (limits.length + 1))
  const entry = (object: KubeObject, left: number): [string, Rect] => [
    subjectId(subjectOf(object)),
    { x: frame.x + left, y: frame.y, width, height: HEADING_HEIGHT },
  ]
  return [
    ...namespace.map((object) => entry(object, 0)),
    ...limits.map((object, index) => entry(object, frame.width - (limits.length - index) * width)),
  ]
}
