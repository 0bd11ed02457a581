// Lays out the row between masters and workers: the chips of the workloads, then the waiting area.
import type { Rect } from '../../base/rect'
import { MARGIN, type RowGeometry } from './sizes'

export interface ChipOutline {
  /** The subject id of the chip's object. */
  readonly id: string
  /** The text that the overview paints in place of the chip. */
  readonly label: string
  /** The width of the chip's longer line, in em. */
  readonly widthEm: number
}

export interface ChainOutline {
  readonly autoscaler?: ChipOutline
  readonly root: ChipOutline
  readonly owned: readonly ChipOutline[]
}

interface Input {
  readonly height: number
  /** The chains of the row, oldest first. */
  readonly chains?: readonly ChainOutline[]
  /** True if the waiting area needs room for the reason why a pod can't be scheduled. */
  readonly hasWaitingReason?: boolean
}

export interface PlacedChip {
  readonly label: string
  readonly rect: Rect
  /** True if an arrow leads to this chip from the one before it. */
  readonly hasArrow: boolean
}

export interface WorkloadRow {
  /** The chips that fit, keyed by subject id. */
  readonly chips: ReadonlyMap<string, PlacedChip>
  /** The button that lists the chains that don't fit. Undefined if all fit. */
  readonly more?: Rect
  readonly waiting: Rect
  readonly height: number
}

/** The id of the button that lists the chains that don't fit. */
export const MORE_BUTTON = 'more-workloads'
export const WORKLOAD_LINE = 44
/** The room for an arrow between two chips. */
export const ARROW_WIDTH = 22
const LINE_GAP = 6
const SIBLING_GAP = 6
const CHAIN_GAP = 14
const CHIP_PADDING = 20
/** Widths in em: the "+N" button and the waiting area. */
const MORE_EM = 3.6
const WAITING_MIN_EM = 9
const WAITING_WITH_REASON_EM = 48
/** A viewport at least this high gets a third line of chips, in stage pixels. */
const THREE_LINES_HEIGHT = 640
/** More chains than this never fit, so the layout doesn't try. */
export const CHAINS_MAX = 24

interface Span {
  readonly chip: ChipOutline
  readonly line: number
  readonly x: number
  readonly width: number
  readonly hasArrow: boolean
}

/**
 * Places the chains in lines. If they need too many, all chains but the newest drop their owned
 * objects, and then the oldest chains move into a menu.
 */
export function placeWorkloads(
  input: Input,
  { width, y, m }: RowGeometry,
  textSize: number,
): WorkloadRow {
  const { chains = [], hasWaitingReason = false } = input
  const inner = (width - 2 * MARGIN) / m
  const linesMax = input.height >= THREE_LINES_HEIGHT ? 3 : 2
  const fits = (spans: readonly Span[]) => (spans.at(-1)?.line ?? 0) < linesMax
  const moreWidth = MORE_EM * textSize
  let shown = chains.slice(-CHAINS_MAX)
  const flowShown = () => {
    const start = shown.length < chains.length ? moreWidth + CHAIN_GAP : 0
    return flow(shown, { start, width: inner, textSize })
  }
  let spans = flowShown()
  if (!fits(spans)) {
    shown = shown.map((chain, i) => (i < shown.length - 1 ? { ...chain, owned: [] } : chain))
    for (spans = flowShown(); !fits(spans); spans = flowShown()) shown = shown.slice(1)
  }
  const rectAt = (line: number, x: number, length: number): Rect => ({
    x: MARGIN + x * m,
    y: y + line * (WORKLOAD_LINE + LINE_GAP) * m,
    width: length * m,
    height: WORKLOAD_LINE * m,
  })
  const last = spans.at(-1)
  const end = last ? last.x + last.width + ARROW_WIDTH : 0
  const needsOwnLine = last && hasWaitingReason && inner - end < WAITING_WITH_REASON_EM * textSize
  const waiting = needsOwnLine
    ? rectAt(last.line + 1, 0, inner)
    : rectAt(last?.line ?? 0, end, inner - end)
  const placed = spans.map(({ chip: { id, label }, line, x, width: length, hasArrow }) => {
    return [id, { label, hasArrow, rect: rectAt(line, x, length) }] as const
  })
  return {
    chips: new Map(placed),
    ...(shown.length < chains.length ? { more: rectAt(0, 0, moreWidth) } : {}),
    waiting,
    height: waiting.y + waiting.height - y,
  }
}

interface FlowOptions {
  /** The x coordinate at which the first line starts. */
  readonly start: number
  readonly width: number
  readonly textSize: number
}

/**
 * Flows chains into lines like words, and leaves room for the waiting area after the last one. A
 * chain that is longer than a line gets narrower chips.
 */
function flow(chains: readonly ChainOutline[], { start, width, textSize }: FlowOptions): Span[] {
  const spans: Span[] = []
  let line = 0
  let x = start
  for (const chain of chains) {
    const right = width - (chain === chains.at(-1) ? ARROW_WIDTH + WAITING_MIN_EM * textSize : 0)
    const all = partsOf(chain, textSize)
    // An autoscaler's chart takes the room of the owned objects.
    const isTooLong = all.reduce((sum, part) => sum + part.gap + part.width, 0) > right
    const parts = chain.autoscaler && isTooLong ? all.slice(0, 2) : all
    const gaps = parts.reduce((sum, part) => sum + part.gap, 0)
    const widths = parts.reduce((sum, part) => sum + part.width, 0)
    if (spans.length > 0 && x + gaps + widths > right) [line, x] = [line + 1, 0]
    const squeeze = Math.min(1, (right - x - gaps) / widths)
    for (const { chip, gap, width: length } of parts) {
      spans.push({ chip, line, x: x + gap, width: length * squeeze, hasArrow: gap === ARROW_WIDTH })
      x += gap + length * squeeze
    }
    x += CHAIN_GAP
  }
  return spans
}

/** Returns a chain's chips from left to right, each with its width and the gap before it. */
function partsOf({ autoscaler, root, owned }: ChainOutline, textSize: number) {
  const part = (chip: ChipOutline, gap: number) => {
    return { chip, gap, width: CHIP_PADDING + chip.widthEm * textSize }
  }
  return [
    ...(autoscaler ? [part(autoscaler, 0)] : []),
    part(root, autoscaler ? ARROW_WIDTH : 0),
    ...owned.map((chip, index) => part(chip, index === 0 ? ARROW_WIDTH : SIBLING_GAP)),
  ]
}
