/** The stage's outer margin and the gap between cards, in stage pixels. */
export const MARGIN = 14
export const GAP = 12
/** The height of a card with one line of text. */
export const LINE_CARD = 36

export function rowWidth(columns: number, cardWidth: number): number {
  return columns * (cardWidth + GAP) - GAP
}

/** How closely the stage is packed. A denser stage has less empty space, but the same text size. */
export type Density = 'roomy' | 'compact' | 'tight'

/** A narrower stage is laid out for a phone. */
export const PHONE_WIDTH = 560
/** The distance from the stage's edge to a plane. */
export const PLANE_MARGIN = 6
/** The room for a plane's name and the note below it. */
export const PLANE_LABEL = { width: 160, height: 34 }

/**
 * The geometry of one row of the stage: its width, its top edge `y`, and the magnification `m` of
 * its cards.
 */
export interface RowGeometry {
  readonly width: number
  readonly y: number
  readonly m: number
  readonly density: Density
}

/** The height of a disk's card, and its distance from the worker above it. */
export const DISK_HEIGHT = 42
export const DISK_CABLE = 8

export const CARD_PADDING = 12
/** The top edge of a machine card's first row of components, and the distance between rows. */
export const COMPONENTS_TOP = 38
export const COMPONENT_ROW = 30
/** The size of the smallest text outside presenter mode, in pixels. */
export const DEFAULT_TEXT_SIZE = 12
