// Places the cards. The column with the workloads is the spine, and the cards of the other columns
// are satellites, which line up with the cards that they relate to. Each workload gets a slot whose
// size doesn't depend on its pods, so scaling and rollouts move no other card.

import { groupBy } from '#engine/std/group-by'
import { centre, type Rect } from '../../../base/rect'
import { LOW_HEIGHT } from '../../layout/sizes'
import { BAND_GAP, bandInsets, splitIntoBands } from './bands'
import { clamp, MARGIN, planColumns, type RoleColumn, stack, sum } from './columns'
import {
  divideCards,
  FRAME_INSETS,
  FRAME_MARGIN,
  type MapSection,
  placeOuterCards,
  smallFrames,
} from './frames'
import type { AppMap, MapCard, MapLink, Placement, Size } from './map'
import { endsOf, type Neighbors, neighborsIn, orderCards } from './order'
import { BODY_PADDING, HEADER_HEIGHT, POD_PITCH_MIN } from './pod-rows'

interface Density {
  /** The height for a Deployment's ReplicaSets and pods. With 0, they still get one line. */
  readonly body: number
  /** The vertical gap between the cards in the workloads' column. */
  readonly gap: number
}

/** From the most detail to the least. The layout uses the first one that fits. */
const DENSITIES: readonly Density[] = [
  { body: 160, gap: 36 },
  { body: 132, gap: 32 },
  { body: 108, gap: 26 },
  { body: 96, gap: 26 },
  { body: 84, gap: 24 },
  { body: 68, gap: 22 },
  { body: 46, gap: 20 },
  { body: 24, gap: 18 },
  { body: 24, gap: 10 },
  { body: 0, gap: 6 },
]
const hasFenceTexts = ({ gap }: Density) => gap > 10
/** The card heights and gaps for a map that has to scroll anyway. */
const SCROLLING = DENSITIES[3]!
/** With more cards than this in the workloads' column, a map scrolls and uses the small sizes of `LONG`. */
const SHORT_SPINE_MAX = 24
const LONG = DENSITIES[6]!

const TOP = 8
/** The most space above a map that leaves room unused. */
const TOP_SPACE_MAX = 48
/** Leaves room for React Flow's attribution. */
const BOTTOM = 16
export const THREE_LINES = 58
export const TWO_LINES = 44
const ONE_LINE = 24
export const VISITORS_HEIGHT = 76
const FLAT_VISITORS_WIDTH_MIN = 250
const SIGN_HEIGHT = 20
/** The height of a NetworkPolicy's text below its workload, if the policy's name has a line of its own. */
export const TITLED_SIGN_HEIGHT = 35
export const SHELF_HEADING = 26
const GRID_GAP = 10
/** With more unconnected workloads than this, they move from the workloads' column to a grid below the map. */
const LONE_WORKLOADS_MAX = 3
/** At most how far below a workload's top edge its related cards, such as its Service, are centered. */
const ANCHOR_MAX = 48
/** The column to the left of the namespaces' frames, and where those then begin. */
const OUTER_COLUMN: RoleColumn = { x: MARGIN, width: 144, roles: ['visitors', 'user'] }
const OUTER_WIDTH = 174

/** The parts of the layout that don't depend on the choice of card heights and gaps. */
interface Plan {
  readonly columns: readonly RoleColumn[]
  readonly bands: readonly Band[]
  readonly groups: readonly MapCard[]
  /** The cards of `OUTER_COLUMN`, which is not among `columns`. */
  readonly outer: readonly MapCard[]
  readonly small: ReturnType<typeof smallFrames>
  readonly related: Neighbors
  readonly shelved: readonly MapCard[]
  /** By workload that NetworkPolicies select: the policy's link if it is the only one and selects nothing else. */
  readonly fenced: ReadonlyMap<string, MapLink | undefined>
  readonly called: ReadonlySet<string>
}

/** Cards that are placed together, above or below those of the other bands. */
interface Band extends Pick<Plan, 'fenced' | 'called'> {
  readonly columns: readonly (RoleColumn & { readonly cards: readonly MapCard[] })[]
  readonly spine: Band['columns'][number]
  readonly insets: ReturnType<typeof bandInsets>
  readonly namespace: MapSection['namespace']
  readonly neighbors: Neighbors
  /** The shortest chain of links from the workloads' column to each card. An unreachable card has no entry. */
  readonly paths: ReadonlyMap<string, readonly string[]>
}

interface Frame extends Size {
  /** The space above the map. */
  readonly margin?: number | undefined
}

/** Places every card. Each workload gets its full reserved height, which `shrinkCards` later fits to its pods. */
export function placeCards(map: AppMap, frame: Frame): Placement {
  const plan = planMap(map, frame.width)
  const unbounded = { width: frame.width, height: Number.POSITIVE_INFINITY }
  const spineLength = sum(plan.bands.map(({ spine }) => spine.cards.length))
  if (spineLength > SHORT_SPINE_MAX) return placeAt(plan, LONG, unbounded)
  // On a phone, scrolling is better than hiding the pods, unless the frame is low.
  const isStacked = plan.columns.some(
    ({ roles }) => roles.includes('workload') && roles.includes('entry'),
  )
  for (const density of DENSITIES) {
    if (isStacked && density === SCROLLING && frame.height >= LOW_HEIGHT) break
    const placement = placeAt(plan, density, frame)
    if (placement.height <= frame.height) return placement
  }
  return placeAt(plan, SCROLLING, unbounded)
}

function planMap(map: AppMap, width: number): Plan {
  const related = neighborsIn([...map.links.map(endsOf), ...map.calls])
  const bandOf = new Map(map.cards.map((card) => [card.id, `${card.namespace} ${card.release}`]))
  const canBeSign = ({ from, to }: MapLink) =>
    related(from).length === 1 && bandOf.get(from) === bandOf.get(to)
  const fenceLinks = map.links.filter(({ type }) => type === 'fence')
  const fenced = new Map(
    [...groupBy(fenceLinks, ({ to }) => to)].map(([id, links]) => [
      id,
      links.length === 1 && canBeSign(links[0]!) ? links[0] : undefined,
    ]),
  )
  const signs = new Set([...fenced.values()].map((sign) => sign?.from))
  const cards = orderCards(map).filter(({ id, role }) => role !== 'group' && !signs.has(id))
  const lone = cards.filter(
    ({ id, role, release, namespace }) =>
      role !== 'visitors' && !release && !namespace && related(id).length === 0,
  )
  const isCrowded = lone.filter(hasPods).length > LONE_WORKLOADS_MAX
  const shelved = new Set(lone.filter((card) => isCrowded || !hasPods(card)))
  const main = cards.filter((card) => !shelved.has(card))
  const isEntry = (id: string) => main.some((card) => card.id === id && card.role === 'entry')
  const hasRoutes = main.some(({ id, role }) => role === 'entry' && related(id).some(isEntry))
  const { outer, sections } = divideCards(map, main, width)
  const left = outer.length > 0 ? OUTER_WIDTH : 0
  const roles = new Set(sections.flatMap((section) => section.cards.map(({ role }) => role)))
  const columns = planColumns(roles, width - left, hasRoutes).map((one) => ({
    ...one,
    x: one.x + left,
  }))
  const groups = map.cards.filter(({ role }) => role === 'group')
  const called = new Set(map.calls.map(([, service]) => service))
  const small = smallFrames(map, width)
  const plan = { called, columns, groups, outer, small, related, shelved: [...shelved], fenced }
  return { ...plan, bands: sections.flatMap((section) => planBands(section, map.links, plan)) }
}

/** Splits a namespace into horizontal bands, one per Helm release. The first and last get padding for its frame. */
function planBands(
  { namespace, cards }: MapSection,
  links: readonly MapLink[],
  plan: Omit<Plan, 'bands'>,
): Band[] {
  return splitIntoBands(cards, links, plan.columns).map((members, index, all) => {
    const insets = bandInsets(members)
    if (namespace && index === 0) insets.top += FRAME_INSETS.top
    if (namespace && index === all.length - 1) insets.bottom += FRAME_INSETS.bottom
    return { ...planBand(members, links, plan), insets, namespace }
  })
}

function planBand(
  cards: readonly MapCard[],
  links: readonly MapLink[],
  { columns: allColumns, fenced, called }: Omit<Plan, 'bands'>,
): Omit<Band, 'insets' | 'namespace'> {
  const ids = new Set(cards.map(({ id }) => id))
  const inner = links.filter(
    ({ type, from, to }) => type !== 'call' && ids.has(from) && ids.has(to),
  )
  const neighbors = neighborsIn(inner.map(endsOf))
  const columns = allColumns
    .map((column) => ({
      ...column,
      cards: cards.filter(({ role }) => column.roles.includes(role)),
    }))
    .filter((column) => column.cards.length > 0)
  const spine = columns.find(({ roles }) => roles.includes('workload')) ?? columns.at(-1)!
  const paths = new Map(spine.cards.map(({ id }) => [id, [id]]))
  for (const [id, path] of paths) {
    for (const next of neighbors(id)) if (!paths.has(next)) paths.set(next, [...path, next])
  }
  return { fenced, called, columns, spine, neighbors, paths }
}

export const hasPods = (card: MapCard) => card.podShare !== undefined

function heightOf({ role, podShare, hasThirdLine }: MapCard, body: number): number {
  if (role === 'visitors') return VISITORS_HEIGHT
  const lines = hasThirdLine ? THREE_LINES : TWO_LINES
  if (podShare === undefined) return body > 0 ? lines : ONE_LINE
  return HEADER_HEIGHT + Math.max(POD_PITCH_MIN, Math.round(body * podShare)) + BODY_PADDING
}

function placeAt(plan: Plan, density: Density, { width, height, margin = TOP }: Frame): Placement {
  const groups = grid(plan.groups, width)
  const workloads = grid(plan.shelved.filter(hasPods), width, density)
  const others = grid(
    plan.shelved.filter((card) => !hasPods(card)),
    width,
    density,
  )
  const heading =
    plan.bands.length + plan.small.height > 0 && plan.shelved.length > 0 ? SHELF_HEADING : 0
  const top = margin + groups.height
  const below = plan.small.height + heading + workloads.height + others.height + BOTTOM
  const main = placeBands(plan.bands, density, height - top - below)
  const outer = placeOuterCards(
    plan.outer.map((card) => ({ id: card.id, height: heightOf(card, density.body) })),
    OUTER_COLUMN,
    { cards: new Map(main.cards), neighbors: plan.related, room: main.height },
  )
  const bottom = top + Math.max(main.height, outer.height)
  const shelfTop = bottom + plan.small.height + heading
  const x = FRAME_MARGIN + (plan.outer.length > 0 ? OUTER_WIDTH : 0)
  const frames = [...main.spans].map(
    ([name, span]) => [name, { ...span, x, width: width - FRAME_MARGIN - x }] as const,
  )
  return {
    width,
    height: bottom + below,
    columns: plan.outer.length > 0 ? [OUTER_COLUMN, ...plan.columns] : plan.columns,
    cards: new Map([
      ...moveDown(groups.cards, margin),
      ...moveDown([...outer.cards, ...main.cards], top),
      ...moveDown(workloads.cards, shelfTop),
      ...moveDown(others.cards, shelfTop + workloads.height),
    ]),
    frames: new Map([...moveDown(frames, top), ...moveDown(plan.small.frames, bottom)]),
    fences: new Map(moveDown(main.fences, top)),
    signs: [...plan.fenced.values()].filter((sign) => sign !== undefined),
    hasFenceTexts: hasFenceTexts(density),
    shelf:
      heading > 0
        ? { x: MARGIN, y: shelfTop - heading, width: width - 2 * MARGIN, height: heading }
        : undefined,
  }
}

export function moveDown(rects: Iterable<readonly [string, Rect]>, by: number) {
  return [...rects].map(([id, rect]) => [id, { ...rect, y: rect.y + by }] as const)
}

export function grid(items: readonly MapCard[], frameWidth: number, { body } = SCROLLING) {
  const room = frameWidth - 2 * MARGIN + GRID_GAP
  const count = Math.max(1, Math.floor(room / (items.some(hasPods) ? 280 : 210)))
  const pitchX = Math.floor(room / count)
  const height = Math.max(0, ...items.map((card) => heightOf(card, body)))
  const cards = items.map(({ id }, index) => {
    const x = MARGIN + (index % count) * pitchX
    const y = Math.floor(index / count) * (height + GRID_GAP)
    return [id, { x, y, width: pitchX - GRID_GAP, height }] as const
  })
  return { cards, height: Math.ceil(items.length / count) * (height + GRID_GAP) }
}

function placeBands(bands: readonly Band[], density: Density, room: number) {
  const cards: (readonly [string, Rect])[] = []
  const fences: (readonly [string, Rect])[] = []
  /** The vertical extent of each namespace's frame. */
  const spans = new Map<string, Pick<Rect, 'y' | 'height'>>()
  const spacing = sum(bands.map(({ insets }) => insets.top + insets.bottom + BAND_GAP)) - BAND_GAP
  const rooms = shareRoom(bands, density, room - spacing)
  let height = 0
  for (const [index, band] of bands.entries()) {
    const top = height + (index > 0 ? BAND_GAP : 0) + band.insets.top
    const placed = placeColumns(band, density, rooms[index]!)
    cards.push(...moveDown(placed.cards, top))
    fences.push(...moveDown(placed.fences, top))
    height = top + placed.height + band.insets.bottom
    if (!band.namespace) continue
    const y = spans.get(band.namespace)?.y ?? top - band.insets.top
    spans.set(band.namespace, { y, height: height - y })
  }
  return { cards, fences, spans, height }
}

/** Gives each band its least height, and the same share of the extra height that it could use. */
function shareRoom(bands: readonly Band[], density: Density, room: number): readonly number[] {
  if (bands.length === 1 || !Number.isFinite(room)) return bands.map(() => room)
  const heightsIn = (space: number) => bands.map((one) => placeColumns(one, density, space).height)
  const [least, most] = [heightsIn(0), heightsIn(Number.POSITIVE_INFINITY)]
  const share = clamp((room - sum(least)) / (sum(most) - sum(least) || 1), 0, 1)
  return least.map((height, index) => Math.floor(height + share * (most[index]! - height)))
}

function placeColumns(band: Band, density: Density, room: number) {
  const { cards, fences, anchors, bottom } = placeSpine(band, density, room)
  // Right to left, so that entries line up with where their Services ended up.
  for (const column of band.columns.toReversed()) {
    if (column === band.spine) continue
    const sorted = sortSatellites(band, column.cards, anchors, bottom)
    const measure = (body: number, gap: number, wiredGap: number) =>
      sorted.map(({ card, anchor }, index) => {
        const next = sorted[index + 1]?.card.id ?? ''
        const height = heightOf(card, body)
        // Calls enter a Service from above.
        const isWired = band.called.has(next) || band.neighbors(card.id).includes(next)
        const space = isWired ? wiredGap : gap
        return { id: card.id, y: anchor - height / 2, height, pitch: height + (next ? space : 0) }
      })
    const sizes = [measure(1, 12, 30), measure(1, 5, 14), measure(0, 8, 14), measure(0, 4, 5)]
    const items = sizes.find((all) => sum(all.map(({ pitch }) => pitch)) <= room) ?? sizes.at(-1)!
    for (const [index, y] of stack(items, room).entries()) {
      const { id, height } = items[index]!
      cards.set(id, { x: column.x, y, width: column.width, height })
      anchors.set(id, centre(cards.get(id)!).y)
    }
  }
  const height = Math.max(bottom, ...[...cards.values()].map((rect) => rect.y + rect.height))
  return { cards, fences, height }
}

function placeSpine(
  { spine, columns, fenced, paths, neighbors, namespace }: Band,
  { body, gap }: Density,
  room: number,
) {
  const cards = new Map<string, Rect>()
  const fences = new Map<string, Rect>()
  const anchors = new Map<string, number>()
  const { x, width } = spine
  const isShared = (id: string) =>
    neighbors(id).filter((other) => paths.get(other)?.length === 1).length > 1
  const satellites = columns
    .filter((column) => column !== spine)
    .map((column) =>
      groupBy(column.cards, ({ id }) => (isShared(id) ? undefined : paths.get(id)?.[0])),
    )
  const slots = spine.cards.map((card) => {
    const isFlat = card.role === 'visitors' && width >= FLAT_VISITORS_WIDTH_MIN
    const height = isFlat ? TWO_LINES : heightOf(card, body)
    const hasText = fenced.get(card.id) || (fenced.has(card.id) && hasFenceTexts({ body, gap }))
    const isTitled = fenced.get(card.id) && body > LONG.body
    const outer = height + (isTitled ? TITLED_SIGN_HEIGHT : hasText ? SIGN_HEIGHT : 0)
    const count = Math.max(0, ...satellites.map((bySpine) => bySpine.get(card.id)?.length ?? 0))
    // The extra height needed to keep the card's related cards, such as its ConfigMaps, level with it.
    const slack = Math.max(0, count * (TWO_LINES + 12) - outer - gap)
    return { id: card.id, height, outer, slack }
  })
  const spare = room + gap - sum(slots.map(({ outer }) => outer + gap))
  const allSlack = sum(slots.map(({ slack }) => slack))
  const spread = clamp(spare / (allSlack || 1), 0, 1)
  const pad = Math.min(6, Math.floor(gap / 3))
  const unused = Number.isFinite(room) ? Math.max(0, spare - allSlack) : 0
  let y = namespace ? 0 : Math.min(TOP_SPACE_MAX, Math.floor(unused / 4))
  if (hasPods(spine.cards.at(-1)!) && body > 0) {
    // The last workload can grow into the free space without moving another.
    const growth = Math.min(unused - y, body)
    slots.at(-1)!.height += growth
    slots.at(-1)!.outer += growth
  }
  for (const { id, height, outer, slack } of slots) {
    const margin = Math.floor((slack * spread) / 2)
    y += margin
    cards.set(id, { x, y, width, height })
    anchors.set(id, y + Math.min(ANCHOR_MAX, Math.floor(height / 2)))
    if (fenced.has(id)) {
      const below = outer > height ? 2 : pad
      fences.set(id, { x: x - 7, y: y - pad, width: width + 14, height: pad + outer + below })
    }
    const sign = fenced.get(id)
    if (sign) cards.set(sign.from, { x, y: y + height, width, height: outer - height })
    y += outer + margin + gap
  }
  return { cards, fences, anchors, bottom: y - gap }
}

/**
 * Sorts a column's cards by the mean y of their neighbors on the side of the workloads' column. Without such neighbors,
 * an attachment such as a ConfigMap goes to the bottom, and any other card to the top.
 */
function sortSatellites(
  { paths, neighbors }: Band,
  cards: readonly MapCard[],
  placed: ReadonlyMap<string, number>,
  bottom: number,
) {
  const anchors = new Map(placed)
  for (const [id, path] of paths) {
    if (anchors.has(id)) continue
    const nearer = neighbors(id).filter((other) => paths.get(other)!.length < path.length)
    anchors.set(id, sum(nearer.map((other) => anchors.get(other)!)) / nearer.length)
  }
  return cards
    .map((card) => ({
      card,
      anchor:
        card.role === 'visitors'
          ? 0
          : (anchors.get(card.id) ?? (card.role === 'attachment' ? bottom : 0)),
      // Keeps a chain together, such as a ServiceAccount, its binding and the Role.
      chain: card.role === 'attachment' ? (paths.get(card.id)?.join(' ') ?? '') : '',
    }))
    .sort((a, b) => a.anchor - b.anchor || a.chain.localeCompare(b.chain))
}

/** Shrinks workloads from their reserved heights to the given heights, along with their NetworkPolicy outlines. */
export function shrinkCards(
  placement: Placement,
  heights: { readonly [id: string]: number },
): Placement {
  const cards = new Map(placement.cards)
  const fences = new Map(placement.fences)
  const unused = (id: string) => {
    const { height } = placement.cards.get(id)!
    return height - Math.min(height, heights[id] ?? height)
  }
  for (const rects of [cards, fences]) {
    for (const [id, rect] of rects) rects.set(id, { ...rect, height: rect.height - unused(id) })
  }
  for (const { from, to } of placement.signs) {
    cards.set(from, { ...cards.get(from)!, y: cards.get(from)!.y - unused(to) })
  }
  return { ...placement, cards, fences }
}
