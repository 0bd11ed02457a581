// Lays out the bottom of the stage: the Services, and below them the cards through which visitors enter.

import type { Rect } from '../../base/rect'
import type { RowGeometry, Span } from './sizes'
import { clamp, DISK_HEIGHT, fullSpan, GAP, middleOf, PHONE_WIDTH, SPACING } from './sizes'

export interface TrafficInput {
  /** True if the layout is reduced to a focus, and so keeps no room for labels and buttons. */
  readonly isBare?: boolean
  /** The key of the cluster DNS Service. Its card is narrower than the others and comes first. */
  readonly dns?: string
  /** The keys of the Services, in display order. */
  readonly services: readonly string[]
  /** The API paths of the Ingresses and Gateways. */
  readonly entryPoints?: readonly string[]
  /** The keys of the Services that have a cloud load balancer. The Service that visitors use comes first. */
  readonly cloudBalancers?: readonly string[]
  readonly hasVisitors?: boolean
  /** True if the visitors come from outside the cluster. */
  readonly areVisitorsOutside?: boolean
  /** True if the card of the visitors should have room for the slider of their rate. */
  readonly hasSlider?: boolean
  /** True if the layout draws the cluster's outline. Only a layout that is reduced to a focus can lack it. */
  readonly hasEdge?: boolean
  /** The number of columns that the disks without a worker need. */
  readonly diskColumns?: number
}

export interface TrafficLayout {
  /** The cards of API objects, keyed by Service key or by the path of an Ingress or Gateway. */
  readonly services: ReadonlyMap<string, Rect>
  /** All cards that requests pass, from top to bottom, including Visitors and cloud load balancers. */
  readonly trafficCards: ReadonlyMap<string, Rect>
  /** The room for the disks that aren't attached to one worker. Undefined if there are none. */
  readonly unattachedDisks: Rect | undefined
}

export const VISITORS = 'visitors'
export const balancerKey = (service: string): string => `balancer:${service}`
const DISKS = 'disks'

export const DNS_WIDTH = 74
export const ADD_WORKER_WIDTH = 94
/** The height of the line with the label "Cluster", at the bottom of the cluster's outline. */
export const NAME_LINE = { roomy: 24, tight: 18 }
/** The gap between cards that a straight wire joins. */
const WIRE_GAP = 22

/** A card with its range of widths, before magnification. */
interface Item {
  readonly key: string
  readonly min: number
  readonly max: number
}

interface Row {
  readonly items: readonly Item[]
  readonly gap: number
  readonly span: Span
  /** True for the row below the cluster's edge. */
  readonly isOutside?: boolean
}

const widthOf = ({ items, gap }: Pick<Row, 'items' | 'gap'>, size: 'min' | 'max') =>
  items.reduce((sum, item) => sum + item[size] + gap, -gap)
const sized = (keys: readonly string[], min: number, max: number): readonly Item[] =>
  keys.map((key) => ({ key, min, max }))

/** Wraps cards into rows. The first row is narrower, because it shares its line with DNS and the Add worker button. */
function wrap(items: readonly Item[], row: RowGeometry, first: Span = row): Row[] {
  const rows: { items: Item[]; gap: number; span: Span }[] = []
  let free = 0
  for (const item of items) {
    if (item.min > free) {
      const span = rows[0] ? row : first
      rows.push({ items: [], gap: GAP, span })
      free = (span.right - span.left) / row.m
    }
    rows.at(-1)!.items.push(item)
    free -= item.min + GAP
  }
  return rows
}

/** Returns the range of the first Service row. It leaves room for Add worker, and for DNS even while that is hidden. */
function firstSpanOf({ isBare, dns }: TrafficInput, { left, right, m, width }: RowGeometry): Span {
  const hasButton = !isBare && width >= PHONE_WIDTH
  return {
    left: left + (dns || !isBare ? DNS_WIDTH + GAP : 0) * m,
    right: right - (hasButton ? ADD_WORKER_WIDTH + GAP : 0) * m,
  }
}

function rowsOf(input: TrafficInput, row: RowGeometry): readonly Row[] {
  const { services, diskColumns = 0, cloudBalancers = [], isBare } = input
  const disks = sized(diskColumns ? [DISKS] : [], 170, 230 * diskColumns)
  const first = firstSpanOf(input, row)
  const upper = wrap([...sized(services, 148, isBare ? 340 : 260), ...disks], row, first)
  if (!upper[0] && (input.dns || !isBare)) upper.push({ items: [], gap: GAP, span: first })

  const entryPoints = sized(input.entryPoints ?? [], 124, 260)
  const balancers = sized(cloudBalancers.map(balancerKey), 124, 240)
  const visitors = sized(input.hasVisitors ? [VISITORS] : [], 190, input.hasSlider ? 420 : 260)
  const outside = input.hasEdge ? [...(input.areVisitorsOutside ? visitors : []), ...balancers] : []
  const groups = [entryPoints, balancers, visitors].map((items) =>
    items.filter((item) => !outside.includes(item)),
  )
  const line = { items: groups.toReversed().flat(), gap: WIRE_GAP, span: row }
  const isOneLine = line.items[0] && widthOf(line, 'min') * row.m <= row.right - row.left
  const rows = [...upper, ...(isOneLine ? [line] : groups.flatMap((one) => wrap(one, row)))]
  if (!outside[0]) return rows
  // Load balancers that don't fit get no card. The cloud provider's details still list them.
  const span = fullSpan(row.width)
  const fits = (_: Item, index: number) =>
    widthOf({ items: outside.slice(0, index + 1), gap: WIRE_GAP }, 'min') * row.m <=
    span.right - span.left
  return [...rows, { items: outside.filter(fits), gap: WIRE_GAP, span, isOutside: true }]
}

interface PlacedTraffic extends TrafficLayout {
  /** The y coordinate of the bottom of the cluster's outline. */
  readonly insideBottom: number
  readonly bottom: number
}

/** Places the cards. Each row is centered below the workers, except for DNS, which stays at the left. */
export function placeTraffic(input: TrafficInput, geometry: RowGeometry): PlacedTraffic {
  const { m, density } = geometry
  const { service, serviceGap, edgePort, padding } = SPACING[density]
  const rows = rowsOf(input, geometry)
  const cards = new Map<string, Rect>()
  if (input.dns)
    cards.set(input.dns, {
      x: geometry.left,
      y: geometry.y,
      width: DNS_WIDTH * m,
      height: service * m,
    })
  let bottom = geometry.y
  const placeRow = (row: Row, y: number) => {
    const { span, items, gap } = row
    const [least, most] = [widthOf(row, 'min'), widthOf(row, 'max')]
    const growth = Math.min(1, ((span.right - span.left) / m - least) / (most - least))
    const total = (least + growth * (most - least)) * m
    const height = (items.some(({ key }) => key === DISKS) ? DISK_HEIGHT : service) * m
    // The visitors' load balancer stands below the Services, so that its wire is straight.
    const last = items.at(-1)!
    const centered =
      row.isOutside && items.length === 2
        ? total - ((last.min + growth * (last.max - last.min)) * m) / 2
        : total / 2
    let x = clamp(middleOf(geometry) - centered, { min: span.left, max: span.right - total })
    for (const { key, min, max } of items) {
      const width = (min + growth * (max - min)) * m
      cards.set(key, { x, y, width, height: key === DISKS ? height : service * m })
      x += width + gap * m
    }
    bottom = y + height
  }
  const inside = rows.filter(({ isOutside }) => !isOutside)
  for (const row of inside) placeRow(row, row === inside[0] ? bottom : bottom + serviceGap * m)

  const outside = rows.find(({ isOutside }) => isOutside)
  const aboveEdgePort = outside ? padding + edgePort / 2 + 2 : input.hasEdge ? padding : 0
  const insideBottom = bottom + Math.max(aboveEdgePort, input.isBare ? 0 : NAME_LINE[density]) * m
  if (outside) placeRow(outside, insideBottom + (edgePort / 2 + padding) * m)
  const objects = new Set([input.dns, ...input.services, ...(input.entryPoints ?? [])])
  return {
    services: new Map([...cards].filter(([key]) => objects.has(key))),
    trafficCards: cards,
    unattachedDisks: cards.get(DISKS),
    insideBottom,
    bottom: Math.max(bottom, insideBottom),
  }
}
