/** The distance from the stage's sides to the cards, and the gap between cards, in stage pixels. */
export const MARGIN = 20
export const GAP = 10

export function rowWidth(columns: number, cardWidth: number): number {
  return columns * (cardWidth + GAP) - GAP
}

export const clamp = (value: number, { min, max }: Record<'min' | 'max', number>): number =>
  Math.min(max, Math.max(min, value))

/** How closely the stage is packed. A tight stage has less empty space, but the same text size. */
export type Density = 'roomy' | 'tight'

/** The vertical sizes of the stage at one density, in stage pixels. */
interface Spacing {
  /** The padding at the bottom of the control plane, and of a card. */
  readonly padding: number
  /** The height of a card with one line of text. */
  readonly line: number
  /** The height of an edge port: a card on the cluster's outline through which requests enter. */
  readonly edgePort: number
  /** The gap between the load balancer and the masters. */
  readonly wireRow: number
  /** The height of the line with a machine's name. */
  readonly head: number
  /** The distance from one row of components to the next. */
  readonly componentRow: number
  /** The gap above the workers, for the heartbeat lines and the label of a control plane decision. */
  readonly lane: number
  /** The height of a disk's card below a worker, and its distance from the worker. */
  readonly disk: number
  readonly diskCable: number
  /** The gap below the workers, which holds the wires of the Services. */
  readonly channel: number
  /** The height of a Service's card, and the gap between two rows of such cards. */
  readonly service: number
  readonly serviceGap: number
}

// biome-ignore format: one row per density
export const SPACING: { readonly [density in Density]: Spacing } = {
  roomy: { padding: 8, line: 28, edgePort: 24, wireRow: 14, head: 36, componentRow: 25, lane: 30, disk: 24, diskCable: 6, channel: 34, service: 32, serviceGap: 18 },
  tight: { padding: 4, line: 24, edgePort: 20, wireRow: 8, head: 26, componentRow: 21, lane: 19, disk: 20, diskCable: 3, channel: 20, service: 26, serviceGap: 10 },
}

/** A narrower stage is laid out for a phone. */
export const PHONE_WIDTH = 560
/** On a stage lower than this, layouts save height, such as by putting a master's status dots beside its name. */
export const LOW_HEIGHT = 360

/** A range of x coordinates. */
export interface Span {
  readonly left: number
  readonly right: number
}

/** One row of the stage. Its cards share the span from `left` to `right`. */
export interface RowGeometry extends Span {
  /** The width of the whole stage. */
  readonly width: number
  /** The row's top edge. */
  readonly y: number
  /** The magnification of the row's cards. */
  readonly m: number
  readonly density: Density
}

export const fullSpan = (width: number): Span => ({ left: MARGIN, right: width - MARGIN })
export const middleOf = ({ left, right }: Span): number => (left + right) / 2

/** The height of a disk's card among the Services. */
export const DISK_HEIGHT = 42

/** The room beside a machine's pods, through which wires run. */
export const CARD_PADDING = 8
export const CARD_WIDTH_MAX = 520
/** The minimum width of a machine's card, which is enough for its name and its power button. */
export const CARD_WIDTH_MIN = 98
/** The distance from one row of pods on a master's card to the next. */
export const MASTER_LINE = 28
/** The height of a line at the bottom of a worker's card. */
export const FOOT_LINE = 20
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

/** The distance from the stage's sides to the cluster's edge. */
export const EDGE_MARGIN = 10
/** The maximum width of the label at which visitors' requests cross the top of the cluster's outline. */
export const TOP_PORT_WIDTH = 132

/** The gap between two rows of pods. */
export const POD_ROW_GAP = 4
/** Returns the height of that many lines of pods. */
export const heightOfLines = (lines: number): number => lines * (24 + POD_ROW_GAP) - POD_ROW_GAP
