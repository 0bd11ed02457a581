// The cluster's edge is its rectangular outline. Wires from outside cross it only at labeled openings, the edge ports.

import type { Point, Rect } from '../../base/rect'
import { centre } from '../../base/rect'
import { EDGE_MARGIN, estimateWidth, SPACING, TOP_PORT_WIDTH } from './sizes'
import type { StageLayout } from './stage-layout'

type Layout = Pick<StageLayout, 'width' | 'edge' | 'density' | 'rows' | 'magnification'>

/** The left plus right padding of an edge port, a label on the cluster's outline. It must match edge.css. */
const PORT_PADDING = 14
/** An edge port's label is no wider than the card that it belongs to, or than this width if that is larger. */
const PORT_WIDTH_MIN = 110

export function edgeRect(width: number, top: number, bottom: number): Rect {
  return { x: EDGE_MARGIN, y: top, width: width - 2 * EDGE_MARGIN, height: bottom - top }
}

/** Whether a card lies wholly above or below the cluster's outline. False if the layout has no outline. */
export function isOutside({ edge }: Layout, card: Rect): boolean {
  return !!edge && (card.y + card.height < edge.y || card.y > edge.y + edge.height)
}

/** Returns where the wires of the Visitors card or of a cloud load balancer cross the cluster's outline. */
export function edgePortOf({ edge, rows }: Layout, card: Rect): Point {
  const { y, height } = edge!
  return rows ? { x: rows.entryX, y } : { x: centre(card).x, y: y + height }
}

/** Returns the rectangle of the label with `text` where an outside card's wire crosses the cluster's outline. */
export function edgePortRect(layout: Layout, card: Rect, text: string): Rect {
  const { x, y } = edgePortOf(layout, card)
  const m = layout.magnification
  const widthMax = layout.rows ? TOP_PORT_WIDTH : Math.max(card.width, PORT_WIDTH_MIN * m)
  const width = Math.min((estimateWidth(text) + PORT_PADDING) * m, widthMax)
  const height = SPACING[layout.density].edgePort * m
  const left = Math.min(x - width / 2, layout.width - EDGE_MARGIN - width)
  return { x: left, y: y - height / 2, width, height }
}
