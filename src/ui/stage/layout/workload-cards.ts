// Places the workload cards and the waiting area, which shows the pods without a node. They go in a column left of the
// workers or, on a phone and in a layout that is reduced to a focus, in a strip above them.

import type { Rect } from '../../base/rect'
import type { RowGeometry } from './sizes'
import { clamp, heightOfLines, PHONE_WIDTH } from './sizes'

/** What the layout needs to know about a workload or another object. It omits replica counts, which change often. */
export interface ChainOutline {
  /** The subject id of the object. */
  readonly id: string
  /** The text that the overview paints in place of the card. */
  readonly label: string
  /** The width of the object's name or kind, whichever is longer. */
  readonly textWidth: number
  /** True if the object is a CronJob, has replicas or owns other objects, so that its card can use more room. */
  readonly hasBody: boolean
  /** The card's priority. Lower ranks move into the overflow menu first, and rank 0 only fills spare room. */
  readonly rank: number
  /** True if the object is changing, has a problem or is autoscaled. Its card moves into the overflow menu last. */
  readonly isActive: boolean
  /** True if this is the workload that the user changed last. Its card gets the highest priority. */
  readonly isActedOn?: boolean
}

export interface PlacedChip {
  readonly label: string
  readonly rect: Rect
}

export interface WorkloadCards {
  /** The cards that fit, keyed by subject id. */
  readonly chips: ReadonlyMap<string, PlacedChip>
  /** The button that lists the objects without a card. Undefined if all have one. */
  readonly moreChips: Rect | undefined
  /** The cards between the control plane and the workers, which the heartbeat lines avoid. */
  readonly chipSlots: readonly Rect[]
  readonly waiting: Rect
}

/** The card priority of a long-running workload, such as a Deployment. Jobs and other objects rank lower. */
export const WORKLOAD_RANK = 3
/** The id of the button that lists the objects without a card. */
export const MORE_BUTTON = 'more-workloads'
/** The minimum height of each form of a workload card, from the most to the least detailed. */
export const CARD_HEIGHTS = { full: 136, stacked: 90, twoLines: 36, line: 24 }
/** From this width, a two-line workload card has the − and + buttons that scale the workload. */
export const WIDE_CARD = 300
export const HEADING_LINE = 22

const COLUMN_WIDTH = { min: 108, usual: 144, max: 200, share: 0.145 }
const TEXT_PADDING = 24
const CARD_GAP = 6
const MORE_WIDTH = 36
/** More cards than this never fit, so the layout doesn't try. */
const CARDS_MAX = 24

/** Returns the width of the left column, which grows for a long name. */
export function columnWidthOf(chains: readonly ChainOutline[], stageWidth: number): number {
  const { min, usual, max, share } = COLUMN_WIDTH
  const names = chains.filter(({ rank }) => rank === WORKLOAD_RANK).map((one) => one.textWidth)
  const wanted = Math.max(
    Math.min(usual, share * stageWidth),
    ...names.map((one) => one + TEXT_PADDING),
  )
  return clamp(wanted, { min, max })
}

/** Returns the objects that may get a card, sorted by priority, with the highest first. */
function byUrgency(chains: readonly ChainOutline[]): readonly ChainOutline[] {
  const urgency = ({ isActedOn, isActive, rank }: ChainOutline) =>
    rank === 0 ? 0 : rank + (isActedOn ? 8 : isActive ? 4 : 0)
  return chains
    .toReversed()
    .sort((a, b) => urgency(b) - urgency(a))
    .slice(0, CARDS_MAX)
}

/** Returns the highest-priority objects whose card sizes add up to at most `room`, with the workloads first. */
function takeFitting(
  chains: readonly ChainOutline[],
  room: number,
  sizeOf: (chain: ChainOutline) => number,
): readonly ChainOutline[] {
  let used = 0
  const taken = byUrgency(chains).filter((chain) => {
    used += sizeOf(chain)
    return used <= room
  })
  return chains.filter((chain) => taken.includes(chain)).sort((a, b) => b.rank - a.rank)
}

const holdsAll = (shown: readonly ChainOutline[], chains: readonly ChainOutline[]) =>
  chains.every((chain) => chain.rank === 0 || shown.includes(chain))

/** Places the heading, the cards in the largest form in which all fit, and the waiting area. */
export function placeColumn(chains: readonly ChainOutline[], area: Rect, m: number): WorkloadCards {
  const { full, stacked, twoLines, line } = CARD_HEIGHTS
  const room = area.height / m - HEADING_LINE - heightOfLines(1)
  const forms = [
    [full, twoLines],
    [stacked, twoLines],
    [twoLines + CARD_GAP, twoLines],
    [twoLines, line],
    [line, line],
  ].map(([large = 0, small = 0]) => {
    const heightOf = ({ hasBody }: ChainOutline) => (hasBody ? large : small)
    return { heightOf, shown: takeFitting(chains, room, (one) => heightOf(one) + CARD_GAP) }
  })
  const { heightOf, shown } = forms.find((one) => holdsAll(one.shown, chains)) ?? forms.at(-1)!
  const chips = new Map<string, PlacedChip>()
  let y = area.y + HEADING_LINE * m
  for (const chain of shown) {
    chips.set(chain.id, { label: chain.label, rect: { ...area, y, height: heightOf(chain) * m } })
    y += (heightOf(chain) + CARD_GAP) * m
  }
  const more = { width: MORE_WIDTH * m, height: (HEADING_LINE - 2) * m }
  return {
    chips,
    moreChips:
      shown.length < chains.length
        ? { ...more, x: area.x + area.width - more.width, y: area.y }
        : undefined,
    chipSlots: [],
    waiting: { ...area, y, height: area.y + area.height - y },
  }
}

/** The widths to try beside a card's name in the strip: for all its content, a few replica icons, or only padding. */
const BESIDE_TEXT = [260, 90, TEXT_PADDING]
const WAITING_WIDTH_MIN = 96
/** The width that the waiting area needs to show why a pod is Pending, and its height on a line of its own. */
const REASON = { width: 520, height: 30 }
/** The gap between two workload cards, through which a worker's heartbeat line can pass. */
export const STRIP_GAP = 12

interface StripInput {
  readonly chains?: readonly ChainOutline[] | undefined
  readonly hasWaitingReason?: boolean
  /** True to wrap the cards onto a second line before making them too narrow for their buttons. */
  readonly hasFullChains?: boolean
}

/** Places the cards side by side, in the widest form in which all fit, and then the waiting area. */
export function placeStrip(
  input: StripInput,
  row: RowGeometry,
): WorkloadCards & { bottom: number } {
  const { chains = [], hasWaitingReason, hasFullChains } = input
  const { left, right, m } = row
  const inner = (right - left) / m
  const height = (row.density === 'roomy' ? 48 : CARD_HEIGHTS.twoLines) * m
  const attempts = BESIDE_TEXT.flatMap((beside) =>
    (hasFullChains || (inner < PHONE_WIDTH && row.density === 'roomy') ? [1, 2] : [1]).map(
      (lines) => {
        const widthOf = ({ textWidth, hasBody }: ChainOutline) =>
          Math.min(inner, textWidth + (hasBody ? beside : TEXT_PADDING))
        const room = lines * inner - WAITING_WIDTH_MIN - (chains[1] ? MORE_WIDTH + STRIP_GAP : 0)
        return { widthOf, shown: takeFitting(chains, room, (one) => widthOf(one) + STRIP_GAP) }
      },
    ),
  )
  const { widthOf, shown } = attempts.find((one) => holdsAll(one.shown, chains)) ?? attempts.at(-1)!
  const hasMore = shown.length < chains.length
  const widths = [...shown.map(widthOf), ...(hasMore ? [MORE_WIDTH] : [])]

  // Cards that leave room are centered, like the other rows.
  const total = widths.reduce((sum, width) => sum + width + STRIP_GAP, 0)
  const indent = Math.min((inner - total) / 2, inner - total - WAITING_WIDTH_MIN)
  let [x, y] = [widths[0] ? Math.max(0, indent) : 0, row.y]
  const chipSlots = [...widths, WAITING_WIDTH_MIN].map((width) => {
    if (x > 0 && x + width > inner + 0.5) [x, y] = [0, y + height + CARD_GAP * m]
    const slot = { x: left + x * m, y, width: width * m, height }
    x += width + STRIP_GAP
    return slot
  })
  const last = chipSlots.pop()!
  const beside = {
    ...last,
    width: right - last.x,
    height: last.x === left && chipSlots[0] ? REASON.height * m : height,
  }
  const needsLine = hasWaitingReason && last.x > left && beside.width < REASON.width * m
  const waiting = needsLine
    ? { x: left, y: y + height + CARD_GAP * m, width: right - left, height: REASON.height * m }
    : beside
  return {
    chips: new Map(shown.map(({ id, label }, index) => [id, { label, rect: chipSlots[index]! }])),
    moreChips: chipSlots[shown.length],
    chipSlots,
    waiting,
    bottom: waiting.y + waiting.height,
  }
}
