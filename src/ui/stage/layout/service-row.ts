import type { Rect } from '../../base/rect'
import { GAP, MARGIN, type RowGeometry } from './sizes'

interface Input {
  /** The key of the cluster DNS Service. Its card is narrower than the others and comes first. */
  readonly dns?: string
  /** The keys of the Services, in display order. */
  readonly services: readonly string[]
  /** The API paths of the Ingresses and Gateways. */
  readonly gates?: readonly string[]
}

const HEIGHT = 34
const WIDTH_MIN = 158
const WIDTH_MAX = 300
const DNS_WIDTH = 84
const ROW_GAP = 8

/** Returns the x coordinate at which the Service row continues after the DNS card. */
function startOf({ dns }: Input, m: number): number {
  return MARGIN + (!dns ? 0 : DNS_WIDTH * m + GAP)
}

function columnsOf(input: Input, width: number, m: number): number {
  const available = width - MARGIN - startOf(input, m)
  return Math.max(1, Math.floor((available + GAP) / (WIDTH_MIN * m + GAP)))
}

export function serviceRowHeight(input: Input, width: number, m: number): number {
  const count = input.services.length + (input.gates?.length ?? 0)
  const rows = Math.max(1, Math.ceil(count / columnsOf(input, width, m)))
  return rows * (HEIGHT * m + ROW_GAP) - ROW_GAP
}

/**
 * Lays out the Service row. The result is keyed by Service key, or by the API path of an Ingress or
 * Gateway.
 */
export function placeServices(
  input: Input,
  { width, y, m }: RowGeometry,
): ReadonlyMap<string, Rect> {
  const { dns, services, gates = [] } = input
  const keys = [...services, ...gates]
  const columns = columnsOf(input, width, m)
  const used = Math.min(columns, Math.max(1, keys.length))
  const start = startOf(input, m)
  const cardWidth = Math.min(WIDTH_MAX * m, (width - MARGIN - start + GAP) / used - GAP)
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
