// Lays out a compact map in columns along its calls. Nothing here depends on pods or requests.
import { compareText } from '#engine/std/go-text'
import type { Rect } from '../../../base/rect'
import { bandInsets } from '../layout/bands'
import { clamp, MARGIN, stack, sum } from '../layout/columns'
import {
  divideCards,
  FRAME_GAP,
  FRAME_INSETS,
  FRAME_MARGIN,
  type MapSection,
  placeOuterCards,
  smallFrames,
} from '../layout/frames'
import type { AppLayout, AppMap, MapCard, MapColumn, Size } from '../layout/map'
import { endsOf, neighborsIn, type Pair } from '../layout/order'
import {
  grid,
  hasPods,
  moveDown,
  SHELF_HEADING,
  THREE_LINES,
  TWO_LINES,
  VISITORS_HEIGHT,
} from '../layout/place-cards'
import { CARD_SIZES } from './card-layout'
import {
  type Columns,
  columnHeights,
  columnIndexes,
  fillUp,
  GAP_MIN,
  LANE_HEIGHT,
  layersOf,
  mergeLayers,
  type Stacking,
  spill,
  WIRED_GAP,
} from './layers'
import { stepsOf, type Untangled, untangle } from './untangle'
import { drawWires } from './wires'

/** The space above the map, which a card's badge needs, and below it. */
const EDGE = 8
const GUTTER = { min: 30, good: 64, max: 110 }
const CARD_WIDTH_MIN = CARD_SIZES[2].width
const GAP_MAX = 40
const SHELF_GAP = 16
/** Cards grow to this width if the gutters are wide enough. */
const ROOMY_WIDTH = 190
const ALIGNING_SWEEPS = 9
/** At most this much height is taken from the cards to make room for the frames of namespaces without cards. */
const SMALL_FRAMES_HEIGHT_MAX = 60
/** The space between a namespace's frame and its leftmost column. */
const FRAME_PADDING = 14

/** A horizontal strip of the map, such as one namespace: its cards' ids, and the padding for the frames around them. */
interface Band extends MapSection {
  readonly ids: ReadonlySet<string>
  readonly insets: ReturnType<typeof bandInsets>
}

/** The cards to place. `outer` has Visitors and RBAC users, in a first column outside the namespaces' frames. */
interface Parts {
  readonly bands: readonly Band[]
  readonly outer: readonly MapCard[]
  readonly hasFrames: boolean
}

/** One way to divide the cards among columns. */
interface Plan extends Stacking {
  readonly columns: Columns
  readonly slots: readonly MapColumn[]
  /** The workloads without wires that are in a grid below the columns. */
  readonly shelf: ReturnType<typeof shelfOf>
  /** The height that each band's columns need. */
  readonly heights: readonly number[]
  /** The height that the columns need, with the bands' insets. */
  readonly height: number
  /** A penalty for overflow, cut names, small cards and long wires. The layout uses the plan with the lowest. */
  readonly cost: number
}

export function layOutCompact(map: AppMap, frame: Size): AppLayout {
  const ends = [...map.links.map(endsOf), ...map.calls].map((pair) => [pair.join(), pair] as const)
  const pairs = [...new Map(ends)].sort(([a], [b]) => compareText(a, b)).map(([, pair]) => pair)
  const wired = new Set(pairs.flat())
  const isMain = (card: MapCard) =>
    wired.has(card.id) || hasPods(card) || card.role === 'visitors' || card.namespace
  const [main, rest] = [map.cards.filter(isMain), map.cards.filter((card) => !isMain(card))]
  const groups = grid(
    rest.filter(({ role }) => role === 'group'),
    frame.width,
  )
  const others = grid(
    rest.filter(({ role }) => role !== 'group'),
    frame.width,
  )
  const parts = partsOf(map, main, frame.width)
  const small = smallFrames(map, frame.width)
  const insets = bandInsets(parts.hasFrames ? [] : main)
  const top = EDGE + groups.height + insets.top
  const room =
    frame.height - top - insets.bottom - EDGE - Math.min(small.height, SMALL_FRAMES_HEIGHT_MAX)
  const plan = bestPlan(parts, pairs, { width: frame.width, height: room })
  // Objects without wires or pods get the height that the workloads don't need, or else are reached by scrolling.
  const heading = others.height > 0 ? SHELF_HEADING : 0
  const available = Math.max(plan.height, room - plan.shelf.height - heading - others.height)
  const order = untangle(plan.columns, pairs, main.find(({ role }) => role === 'visitors')?.id)
  const { stops, frames, used } = placeBands(
    order,
    { ...plan, ...parts },
    { ...frame, height: available },
  )
  const isCentered = groups.height === 0 && !parts.hasFrames
  const start = top + (isCentered ? Math.max(0, Math.floor((available - used) / 2)) : 0)
  const placed = new Map(moveDown(stops, start))
  const bottom = start + used + plan.shelf.height + insets.bottom + small.height
  const placement = {
    width: frame.width,
    height: bottom + heading + others.height + EDGE,
    columns: plan.slots,
    cards: new Map([
      ...moveDown(groups.cards, EDGE),
      ...plan.columns.flat().map((id) => [id, placed.get(id)!] as const),
      ...moveDown(plan.shelf.cards, start + used),
      ...moveDown(others.cards, bottom + heading),
    ]),
    frames: new Map([...moveDown(frames, start), ...moveDown(small.frames, bottom - small.height)]),
    fences: new Map(),
    signs: [],
    hasFenceTexts: false,
    shelf: heading
      ? { x: MARGIN, y: bottom, width: frame.width - 2 * MARGIN, height: heading }
      : undefined,
  }
  return { ...placement, wires: drawWires(placement, map.links, { ...order, stops: placed }) }
}

function partsOf(map: AppMap, cards: readonly MapCard[], width: number): Parts {
  const hasFrames = !!map.namespaces?.length
  const { outer, sections } = divideCards(map, cards, width)
  const bands = sections.map((section) => {
    const insets = bandInsets(hasFrames ? section.cards : [])
    if (section.namespace) insets.top += FRAME_INSETS.top
    if (section.namespace) insets.bottom += FRAME_INSETS.bottom
    return { ...section, insets, ids: new Set(section.cards.map(({ id }) => id)) }
  })
  return { bands, outer, hasFrames }
}

const only = (ids: ReadonlySet<string>, columns: Columns): Columns =>
  columns.map((column) => column.filter((id) => ids.has(id)))

/** Tries each card height and column count, with the unconnected workloads in the columns or in a grid below them. */
function bestPlan({ bands, outer, hasFrames }: Parts, pairs: readonly Pair[], room: Size): Plan {
  const inner = bands.flatMap(({ cards }) => cards)
  const byId = new Map([...outer, ...inner].map((card) => [card.id, card]))
  const wired = new Set(pairs.flat())
  const isLone = ({ id, role }: MapCard) => !wired.has(id) && role !== 'visitors'
  const idsOf = (cards: readonly MapCard[]) => cards.map(({ id }) => id)
  const lone = idsOf(inner.filter(isLone))
  // With namespace frames, unconnected workloads stay in the columns, because the grid below is outside the frames.
  const shelves = hasFrames ? [[]] : lone.length > 0 ? [lone, []] : [lone]
  const layers = layersOf(idsOf(inner.filter((card) => !isLone(card))), pairs)
  const spacing = sum(bands.map(({ insets }) => insets.top + insets.bottom + FRAME_GAP)) - FRAME_GAP
  const countMax = (room.width - 2 * MARGIN + GUTTER.min) / (CARD_WIDTH_MIN + GUTTER.min)
  const starts = Array.from(
    { length: Math.max(1, countMax - Math.sign(outer.length)) },
    (_, index) => mergeLayers(layers, index + 1, pairs),
  ).flat()
  const plans: Plan[] = []
  for (const [level, { width: widthMin, height: cardHeight }] of CARD_SIZES.entries()) {
    const widthOf = (some: readonly string[]) =>
      Math.max(widthMin, ...some.map((id) => byId.get(id)!.width ?? 0))
    const stacking = { pairs, heightOf: (id: string) => heightOf(byId.get(id)!, cardHeight) }
    for (const merged of starts) {
      const spilled = bands.map(({ ids }) => {
        const own = only(ids, merged)
        const share = (room.height - spacing) * (ids.size / inner.length || 1)
        // A map that has to scroll anyway gets columns of about the same height.
        const even = sum(columnHeights(own, stacking)) / own.length + cardHeight
        return spill(own, stacking, Math.max(share, even))
      })
      for (const shelved of shelves) {
        const filled = bands.map(({ cards }, index) =>
          fillUp(spilled[index]!, shelved === lone ? [] : idsOf(cards.filter(isLone)), stacking),
        )
        const joined = merged.map((_, index) => filled.flatMap((own) => own[index]!))
        const columns = [idsOf(outer), ...joined].filter((column) => column.length > 0)
        const { slots, crowding } = spreadColumns(columns.map(widthOf), room.width)
        const shelf = shelfOf(shelved, { width: widthOf(shelved), height: cardHeight }, room.width)
        const heights = bands.map(({ ids }) =>
          Math.max(0, ...columnHeights(only(ids, columns), stacking)),
        )
        const height = sum(heights) + spacing
        const overflow = Math.max(0, height + shelf.height - room.height)
        // Tall cards are worth their height only if there is air between them.
        const isCramped = level === 0 && 1.15 * height + shelf.height > room.height
        const detail = (isCramped ? 50 : 20 * level) + (shelved === lone ? 0 : 45)
        const cost = (overflow && 300 + overflow) + crowding + detail + wireCost(columns, pairs)
        plans.push({ ...stacking, columns, slots, shelf, heights, height, cost })
      }
    }
  }
  return plans.reduce((best, plan) => (plan.cost < best.cost ? plan : best))
}

function heightOf(card: MapCard, workloadHeight: number): number {
  if (card.role === 'visitors') return VISITORS_HEIGHT
  return hasPods(card) ? workloadHeight : card.hasThirdLine ? THREE_LINES : TWO_LINES
}

/** A wire is best if it leads to the next column, and worst if it leads back. */
function wireCost(columns: Columns, pairs: readonly Pair[]): number {
  const indexes = columnIndexes(columns)
  const spans = pairs.map(([from, to]) => indexes.get(to)! - indexes.get(from)!)
  return sum(spans.map((span) => (span > 0 ? 3 * (span - 1) : 18 - 70 * span)))
}

/** Centers columns that need the given widths. If they don't fit, the widest ones shrink. */
function spreadColumns(needs: readonly number[], frameWidth: number) {
  const room = frameWidth - 2 * MARGIN
  const gutters = Math.max(0, needs.length - 1)
  const fits = (widths: readonly number[], gutter: number) => sum(widths) + gutters * gutter <= room
  let widths = needs
  for (let least = CARD_WIDTH_MIN; least <= ROOMY_WIDTH; least += 2) {
    const grown = needs.map((need) => Math.max(need, least))
    if (fits(grown, GUTTER.good + (least - CARD_WIDTH_MIN) / 3)) widths = grown
  }
  for (let most = Math.max(...needs); most > 0 && !fits(widths, GUTTER.min); most -= 2) {
    widths = needs.map((need) => Math.min(need, most))
  }
  const gutter = Math.min(GUTTER.max, Math.floor((room - sum(widths)) / (gutters || 1)))
  const left = Math.floor((frameWidth - sum(widths) - gutters * gutter) / 2)
  const cut = Math.max(0, sum(needs) - sum(widths))
  return {
    slots: widths.map((width, i) => ({ x: left + sum(widths.slice(0, i)) + i * gutter, width })),
    crowding: 2 * cut + (gutters > 0 ? 2 * Math.max(0, GUTTER.good - gutter) : 0),
  }
}

/** Places cards of at least the given size in a centered grid with rows of about equal length. */
function shelfOf(ids: readonly string[], { width: need, height }: Size, frameWidth: number) {
  const room = frameWidth - 2 * MARGIN + SHELF_GAP
  const rows = Math.ceil(ids.length / Math.max(1, Math.floor(room / (need + SHELF_GAP))))
  const count = Math.ceil(ids.length / rows)
  const pitch = Math.min(Math.floor(room / count), Math.max(need, ROOMY_WIDTH) + SHELF_GAP)
  const left = MARGIN + Math.floor((room - count * pitch) / 2)
  const cards = ids.map((id, index) => {
    const x = left + (index % count) * pitch
    const y = SHELF_GAP + Math.floor(index / count) * (height + SHELF_GAP)
    return [id, { x, y, width: pitch - SHELF_GAP, height }] as const
  })
  return { cards, height: rows * (height + SHELF_GAP) }
}

/** Stacks the map's horizontal strips, such as namespaces. A wire crosses columns within the strip of its target. */
function placeBands({ columns, routes }: Untangled, plan: Plan & Parts, room: Size) {
  const { bands, outer, slots } = plan
  const stops = new Map<string, Rect>()
  const frames = new Map<string, Rect>()
  const x = outer.length > 0 && slots[1] ? slots[1].x - FRAME_PADDING : FRAME_MARGIN
  const spare = Math.floor((room.height - plan.height) / bands.length)
  let y = 0
  for (const [index, { ids, insets, namespace }] of bands.entries()) {
    const lanes = routes.flatMap((route) => (ids.has(route.at(-1)!) ? route.slice(1, -1) : []))
    const order = { columns: only(new Set([...ids, ...lanes]), columns), routes }
    const own = { ...plan, columns: only(ids, plan.columns) }
    const placed = placeStops(order, own, plan.heights[index]! + spare)
    for (const [id, rect] of moveDown(placed, y + insets.top)) stops.set(id, rect)
    const length = Math.max(0, ...[...placed.values()].map((rect) => rect.y + rect.height))
    const height = insets.top + length + insets.bottom
    if (namespace) frames.set(namespace, { x, y, width: room.width - FRAME_MARGIN - x, height })
    y += height + FRAME_GAP
  }
  const outside = placeOuterCards(
    outer.map(({ id }) => ({ id, height: plan.heightOf(id) })),
    slots[0]!,
    { cards: stops, neighbors: neighborsIn(plan.pairs), room: Math.max(0, y - FRAME_GAP) },
  )
  return { stops: new Map([...stops, ...outside.cards]), frames, used: outside.height }
}

/** Moves each card and passing wire vertically toward its neighbors in other columns. The topmost ends at y = 0. */
function placeStops({ columns, routes }: Untangled, plan: Plan, room: number) {
  const cards = columnIndexes(plan.columns)
  const indexes = columnIndexes(columns)
  const neighbors = neighborsIn(routes.flatMap(stepsOf))
  const needs = columnHeights(plan.columns, plan)
  const stops = new Map<string, Rect>()
  const centers = new Map<string, number>()
  const align = (index: number, side: number) => {
    const column = columns[index]!
    const own = plan.columns[index]!
    const spare = Math.floor((room - needs[index]!) / own.length)
    const gap = clamp(GAP_MIN + spare, GAP_MIN, GAP_MAX)
    const anchorOf = (id: string) => {
      const across = neighbors(id).filter((one) => centers.has(one) && indexes.get(one) !== index)
      const near = across.filter((one) => indexes.get(one) === index + side)
      const ys = (near.length > 0 ? near : across).map((one) => centers.get(one)!)
      return ys.length > 0 ? sum(ys) / ys.length : (centers.get(id) ?? room / 2)
    }
    const items = column.map((id, rank) => {
      const height = cards.has(id) ? plan.heightOf(id) : 0
      const padding = cards.has(id) ? gap : LANE_HEIGHT
      const isWired = cards.has(id) && neighbors(id).includes(column[rank + 1]!)
      const pitch = height + padding + (isWired ? Math.max(0, WIRED_GAP - gap) : 0)
      return { id, height, padding, pitch, y: anchorOf(id) - (height + padding) / 2 }
    })
    const length = Math.max(room, sum(items.map(({ pitch }) => pitch)))
    for (const [rank, top] of stack(items, length).entries()) {
      const { id, height, padding } = items[rank]!
      const y = top + Math.floor(padding / 2)
      stops.set(id, { ...plan.slots[index]!, y, height })
      centers.set(id, y + height / 2)
    }
  }
  for (let sweep = 0; sweep < ALIGNING_SWEEPS; sweep += 1) {
    const order = [...columns.keys()]
    if (sweep % 2 === 0) for (const index of order) align(index, -1)
    else for (const index of order.reverse()) align(index, 1)
  }
  return new Map(moveDown(stops, -Math.min(...[...stops.values()].map(({ y }) => y))))
}
