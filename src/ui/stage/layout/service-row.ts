import type { Rect } from '../../base/rect'
import { DISK_HEIGHT, GAP, MARGIN, type RowGeometry } from './sizes'

export interface TrafficInput {
  /** The key of the cluster DNS Service. Its card is narrower than the others and comes first. */
  readonly dns?: string
  /** The keys of the Services, in display order. */
  readonly services: readonly string[]
  /** The API paths of the Ingresses and Gateways. */
  readonly gates?: readonly string[]
  /** The number of columns that the disks without a worker need. */
  readonly diskColumns?: number
}

const HEIGHT = 34
const WIDTH_MIN = 158
const WIDTH_MAX = 300
const DISK_COLUMN_MAX = 230
const DNS_WIDTH = 84
const ROW_GAP = 8

/** Returns the x coordinate at which the Service row continues after the DNS card. */
function startOf({ dns }: TrafficInput, m: number): number {
  return MARGIN + (!dns ? 0 : DNS_WIDTH * m + GAP)
}

function columnsOf(input: TrafficInput, width: number, m: number): number {
  const available = width - MARGIN - startOf(input, m)
  return Math.max(1, Math.floor((available + GAP) / (WIDTH_MIN * m + GAP)))
}

export function serviceRowHeight(input: TrafficInput, { width, m }: RowGeometry): number {
  return gridOf(input, width, m).rows * (HEIGHT * m + ROW_GAP) - ROW_GAP
}

/** Disks take the free columns of the last line, and start a line only if there are none. */
function gridOf(input: TrafficInput, width: number, m: number) {
  const { services, gates = [], diskColumns = 0 } = input
  const count = services.length + gates.length
  const columns = columnsOf(input, width, m)
  const disks = Math.min(diskColumns, columns - (count % columns))
  const used = Math.min(columns, Math.max(1, count + disks))
  const cardWidth = Math.min(WIDTH_MAX * m, (width - MARGIN - startOf(input, m) + GAP) / used - GAP)
  return { columns, rows: Math.max(1, Math.ceil((count + disks) / columns)), disks, cardWidth }
}

/** Returns the room for the disks that no single worker has. Undefined if there are none. */
export function unattachedDisksArea(
  input: TrafficInput,
  { width, y, m }: RowGeometry,
): Rect | undefined {
  const { rows, disks, cardWidth } = gridOf(input, width, m)
  if (disks === 0) return undefined
  const length = disks * (Math.min(cardWidth, DISK_COLUMN_MAX * m) + GAP) - GAP
  const top = y + (rows - 1) * (HEIGHT * m + ROW_GAP) - (DISK_HEIGHT - HEIGHT - 2) * m
  return { x: width - MARGIN - length, y: top, width: length, height: DISK_HEIGHT * m }
}

/**
 * Lays out the Service row. The result is keyed by Service key, or by the API path of an Ingress or
 * Gateway.
 */
export function placeServices(
  input: TrafficInput,
  { width, y, m }: RowGeometry,
): ReadonlyMap<string, Rect> {
  const { dns, services, gates = [] } = input
  const keys = [...services, ...gates]
  const { columns, cardWidth } = gridOf(input, width, m)
  const start = startOf(input, m)
  const height = HEIGHT * m
  const rects = new Map<string, Rect>()
  if (dns) rects.set(dns, { x: MARGIN, y, width: DNS_WIDTH * m, height })
  keys.forEach((key, index) => {
    const x = start + (index % columns) * (cardWidth + GAP)
    const top = y + Math.floor(index / columns) * (height + ROW_GAP)
    rects.set(key, { x, y: top, width: cardWidth, height })
  })
  return rects
}
