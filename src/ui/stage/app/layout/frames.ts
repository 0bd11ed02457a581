// What the full and the compact layout share about the frames of namespaces. Each frame is a band
// across the columns, so that a wire can pass through the gutters from one frame to another.
import { groupBy } from '#engine/std/group-by'
import { centre, type Rect } from '../../../base/rect'
import { HEADING_HEIGHT } from '../../namespaces/heading-items'
import { stack, sum } from './columns'
import type { AppMap, MapCard, MapColumn } from './map'
import type { Neighbors } from './order'

/** The space inside a frame, above and below its cards. */
export const FRAME_INSETS = { top: HEADING_HEIGHT + 6, bottom: 8 }
export const FRAME_GAP = 8
/** The space between the frames and the stage's sides. It is less than a release's frame leaves. */
export const FRAME_MARGIN = 2
/** The stage width needed for a Visitors column beside the frames, and the extra for attachments such as Secrets. */
const OUTER_COLUMN_NEEDS = { width: 640, attachments: 154 }
/** The parts of a heading that usually have text, at its left and right end. */
const HEADING_TEXT = { left: 280, right: 180 }
const SMALL = { widthMin: 300, widthMax: 460, height: 44, tallCountMax: 6 }

/** The cards of one frame, or some that are outside all frames. */
export interface MapSection {
  readonly namespace: string | undefined
  readonly cards: readonly MapCard[]
}

const isOutsider = ({ role }: MapCard) => role === 'visitors' || role === 'user'

/**
 * Divides the cards into sections, from top to bottom. Visitors and users are in an `outer` column
 * to the left of the frames, or else above them. Other cards without a namespace are below.
 */
export function divideCards({ namespaces = [] }: AppMap, cards: readonly MapCard[], width: number) {
  if (namespaces.length === 0) return { outer: [], sections: [{ namespace: undefined, cards }] }
  const outsiders = cards.filter(isOutsider)
  const hasAttachments = cards.some(({ role }) => role === 'attachment')
  const hasColumn =
    width >= OUTER_COLUMN_NEEDS.width + (hasAttachments ? OUTER_COLUMN_NEEDS.attachments : 0)
  const others = cards.filter((card) => !isOutsider(card))
  const byNamespace = groupBy(others, ({ namespace }) => namespace)
  const sections: MapSection[] = [
    { namespace: undefined, cards: hasColumn ? [] : outsiders },
    ...[...namespaces, undefined].map((namespace) => ({
      namespace,
      cards: byNamespace.get(namespace) ?? [],
    })),
  ]
  return {
    outer: hasColumn ? outsiders : [],
    sections: sections.filter((section) => section.cards.length > 0),
  }
}

/** Places the outer column's cards level with the cards that they lead to, within `room` if possible. */
export function placeOuterCards(
  cards: readonly { readonly id: string; readonly height: number }[],
  column: MapColumn,
  inner: { readonly cards: ReadonlyMap<string, Rect>; neighbors: Neighbors; readonly room: number },
) {
  const items = cards
    .map(({ id, height }) => {
      const targets = inner.neighbors(id).flatMap((other) => inner.cards.get(other) ?? [])
      const ys = targets.map((target) => centre(target).y)
      return { id, height, y: sum(ys) / (ys.length || 1) - height / 2, pitch: height + FRAME_GAP }
    })
    .sort((a, b) => a.y - b.y)
  const length = Math.max(inner.room + FRAME_GAP, sum(items.map(({ pitch }) => pitch)))
  const placed = stack(items, length).map((y, index) => {
    const { id, height } = items[index]!
    return [id, { x: column.x, y, width: column.width, height }] as const
  })
  return { cards: placed, height: length - FRAME_GAP }
}

/** Places the frames that have no cards, because they are empty or folded, in a grid. */
export function smallFrames({ namespaces = [], cards }: AppMap, stageWidth: number) {
  const occupied = new Set(cards.map(({ namespace }) => namespace))
  const names = namespaces.filter((name) => !occupied.has(name))
  const room = stageWidth - 2 * FRAME_MARGIN + FRAME_GAP
  const count = Math.max(1, Math.min(names.length, Math.floor(room / SMALL.widthMin)))
  const pitch = Math.min(SMALL.widthMax, Math.floor(room / count))
  const height = names.length > SMALL.tallCountMax ? HEADING_HEIGHT : SMALL.height
  const frames = names.map((name, index) => {
    const x = FRAME_MARGIN + (index % count) * pitch
    const y = FRAME_GAP + Math.floor(index / count) * (height + FRAME_GAP)
    return [name, { x, y, width: pitch - FRAME_GAP, height }] as const
  })
  return { frames, height: Math.ceil(names.length / count) * (height + FRAME_GAP) }
}

/** Returns the places of the headings' texts, which a wire's label must leave free. */
export function headingTexts(frames: ReadonlyMap<string, Rect>): readonly Rect[] {
  const { left, right } = HEADING_TEXT
  return [...frames.values()].flatMap(({ x, y, width }) => [
    { x, y, width: left, height: HEADING_HEIGHT },
    { x: x + width - right, y, width: right, height: HEADING_HEIGHT },
  ])
}
