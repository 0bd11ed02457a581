// Lays out the inside of a workload's card in a compact map. Rectangles are relative to the card.
import type { Rect } from '../../../base/rect'
import type { Size } from '../layout/map'

/** The card heights to choose from, each with its least width. The tallest has an extra line for the kind and icons. */
export const CARD_SIZES = [
  { width: 146, height: 66 },
  { width: 128, height: 46 },
  { width: 128, height: 42 },
] as const
/** The width of the strip at the card's left end, which shows the workload's Services. */
const SERVICE_WIDTH = 22
const PADDING = 7
const END_PADDING = 4
const ITEM = 18
const TILE_PITCH = 20
/** The width kept for the status text, such as a pod count, if not all pods fit as tiles. */
const COUNT_WIDTH = 54
const MENU_ROW = 22

export interface CardContent {
  readonly services: number
  readonly marks: number
  readonly pods: number
  readonly isStandIn: boolean
}

export interface CardLayout {
  readonly services: readonly Rect[]
  readonly name: Rect
  /** Where the kind's name goes. Undefined unless the card has the tallest size. */
  readonly kind: Rect | undefined
  readonly standIn: Rect | undefined
  /** The icons of the objects that the workload uses. Those from index `shownMarks` on are in a list below the card. */
  readonly marks: readonly Rect[]
  readonly shownMarks: number
  /** Where the `+3` button goes, which opens the list of icons that don't fit. Undefined if all fit. */
  readonly more: Rect | undefined
  /** One small square for each pod that fits. */
  readonly tiles: readonly Rect[]
  /** Where the status text goes, to the right of the pods' tiles. */
  readonly state: Rect
}

/** Returns the width of a card that has room for a name. */
export const widthFor = (nameWidth: number, hasService: boolean): number =>
  Math.ceil(nameWidth) + PADDING + END_PADDING + (hasService ? SERVICE_WIDTH : 2)

export function layOutCard(content: CardContent, { width, height }: Size): CardLayout {
  const times = (length: number, rect: (index: number) => Rect) =>
    Array.from({ length }, (_, index) => rect(index))
  const isTall = height === CARD_SIZES[0].height
  const left = PADDING + (content.services > 0 ? SERVICE_WIDTH : 2)
  const line = (y: number, end: number, x = left) => ({ x, y, width: end - x, height: ITEM })
  const lastY = height - ITEM - (height > CARD_SIZES[2].height ? 5 : 3)
  const markY = isTall ? 4 : lastY
  const right = width - END_PADDING
  const standIns = Number(content.isStandIn)
  const slots = Math.max(2, Math.floor((right - left - 70) / ITEM) - standIns + Number(!isTall))
  const shownMarks = content.marks > slots ? slots - 1 : content.marks
  const count = standIns + Math.min(slots, content.marks)
  const marksX = right - count * ITEM
  const slot = (index: number) => line(markY, marksX + (index + 1) * ITEM, marksX + index * ITEM)
  const end = isTall ? right : marksX
  const fitting = (room: number) => Math.max(1, Math.floor(room / TILE_PITCH))
  const tiles =
    content.pods > fitting(end - left) ? fitting(end - left - COUNT_WIDTH) : content.pods
  const serviceHeight = height / content.services
  return {
    services: times(content.services, (index) => ({
      x: 0,
      y: index * serviceHeight,
      width: SERVICE_WIDTH,
      height: serviceHeight,
    })),
    name: line(lastY - ITEM - Number(isTall) * 2, right),
    kind: isTall ? line(markY, marksX) : undefined,
    standIn: content.isStandIn ? slot(count - 1) : undefined,
    marks: times(content.marks, (index) =>
      index < shownMarks
        ? slot(index)
        : { x: 0, y: height + (index - shownMarks) * MENU_ROW, width, height: MENU_ROW },
    ),
    shownMarks,
    more: shownMarks < content.marks ? slot(shownMarks) : undefined,
    tiles: times(tiles, (i) => line(lastY, left + i * TILE_PITCH + ITEM, left + i * TILE_PITCH)),
    state: line(lastY, end, left + tiles * TILE_PITCH + (tiles > 0 ? 2 : 0)),
  }
}
