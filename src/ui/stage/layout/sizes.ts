/** The stage's outer margin and the gap between cards, in stage pixels. */
export const MARGIN = 14
export const GAP = 12

export function rowWidth(columns: number, cardWidth: number): number {
  return columns * (cardWidth + GAP) - GAP
}

/** How closely the stage is packed. A denser stage has less empty space, but the same text size. */
export type Density = 'roomy' | 'compact' | 'tight'

/** The vertical sizes of the stage at one density, in stage pixels. */
interface Spacing {
  /** The padding of a plane, and at the bottom of a card. */
  readonly padding: number
  /** The height of a card with one line of text. */
  readonly line: number
  /** The gap between the load balancer and the masters. */
  readonly wireRow: number
  /** The height of the line with a machine's name. */
  readonly head: number
  /** The distance from one row of components to the next. */
  readonly componentRow: number
  readonly chip: number
  /** The height of a workload's card, which has two lines. */
  readonly workload: number
  /** The gap above the workers, which holds the labels of their heartbeats. */
  readonly aboveWorkers: number
  /** The height of a disk's card below a worker, and its distance from the worker. */
  readonly disk: number
  readonly diskCable: number
  /** The gap above the traffic plane, which holds the wires of the Services. */
  readonly channel: number
}

// biome-ignore format: one row per density
export const SPACING: { readonly [density in Density]: Spacing } = {
  roomy: { padding: 10, line: 32, wireRow: 22, head: 34, componentRow: 26, chip: 28, workload: 48, aboveWorkers: 22, disk: 40, diskCable: 8, channel: 30 },
  compact: { padding: 8, line: 28, wireRow: 16, head: 30, componentRow: 24, chip: 26, workload: 40, aboveWorkers: 18, disk: 24, diskCable: 6, channel: 24 },
  tight: { padding: 4, line: 24, wireRow: 8, head: 25, componentRow: 21, chip: 22, workload: 32, aboveWorkers: 15, disk: 20, diskCable: 3, channel: 16 },
}

/** A narrower stage is laid out for a phone. */
export const PHONE_WIDTH = 560
/** A lower stage drops whole rows before it scrolls. */
export const LOW_HEIGHT = 360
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

/** The height of a disk's card in the traffic plane. */
export const DISK_HEIGHT = 42

export const CARD_PADDING = 12
export const CARD_WIDTH_MAX = 520
/** Below these widths, a machine's card has no room beside its name for a fault, or for any badge. */
export const SLIM_CARD = 274
export const NARROW_CARD = 170

/** Returns the room left of a worker's pods and disks, through which the Services' wires run. */
export const gutterOf = (cardWidth: number): number => (cardWidth < NARROW_CARD ? CARD_PADDING : 18)

/** The distance from one row of pods on a master's card to the next. */
export const MASTER_LINE = 30
/** The height of a line of meters or notes at the bottom of a worker's card. */
export const NOTE_LINE = 16
/** The height of a line with a focused machine's taints, labels and size. */
export const TRAIT_LINE = 18
/** The size of the smallest text outside presenter mode, in pixels. */
export const DEFAULT_TEXT_SIZE = 12

/** Estimates a text's width in pixels, without a canvas. All digits are equally wide. */
export function estimateWidth(text: string): number {
  const count = (pattern: RegExp) => [...text].filter((letter) => pattern.test(letter)).length
  const extra = 0.3 * count(/[mwMW]/) + 0.1 * count(/[A-Z]/) - 0.24 * count(/[fijlrt ,.:']/)
  return Math.ceil((0.62 * text.length + extra) * DEFAULT_TEXT_SIZE)
}
