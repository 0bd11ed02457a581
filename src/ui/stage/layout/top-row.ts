import type { Rect } from '../../base/rect'
import { GAP, LINE_CARD, MARGIN, type RowGeometry, rowWidth } from './sizes'

interface Input {
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly hasProvider?: boolean
  readonly isPresented?: boolean
}

interface TopRow {
  readonly machines: ReadonlyMap<string, Rect>
  /** The area for the Deployment chips. */
  readonly workloads: Rect
  readonly provider?: Rect
}

const CLIENT_WIDTH = 104
/** The length of the wire from the client to the first load balancer. */
const WIRE_LENGTH = 28
/**
 * Widths of a load balancer card: with the API server count, the same in presenter mode, and with
 * the name only.
 */
const BALANCER_WIDTH = 286
const BALANCER_WIDTH_PRESENTED = 330
const BALANCER_WIDTH_MIN = 142
/** Widths of the provider's card: with resource counts, and with name and price only. */
const PROVIDER_WIDTH = 286
const PROVIDER_WIDTH_MIN = 140
/** The width needed for two Deployment chips with typical names, plus the "+N" button. */
const WORKLOADS_WIDTH = 252

/**
 * Lays out the top row: client, load balancers, Deployments and provider. The load balancers are
 * centered above the masters while the Deployments have enough space. Otherwise they shift left,
 * and finally shrink.
 */
export function placeTopRow(input: Input, { width, y, m }: RowGeometry): TopRow {
  const { clients, balancers, hasProvider = false, isPresented = false } = input
  const machines = new Map<string, Rect>()
  const height = LINE_CARD * m
  clients.forEach((id, index) => {
    machines.set(id, {
      x: MARGIN + index * (CLIENT_WIDTH * m + GAP),
      y,
      width: CLIENT_WIDTH * m,
      height,
    })
  })
  const first = MARGIN + rowWidth(Math.max(1, clients.length), CLIENT_WIDTH * m) + WIRE_LENGTH * m
  const end = width - MARGIN
  const needed = (WORKLOADS_WIDTH + (hasProvider ? PROVIDER_WIDTH_MIN + GAP : 0)) * m + 2 * GAP
  const count = Math.max(1, balancers.length)
  const preferredWidth = (isPresented ? BALANCER_WIDTH_PRESENTED : BALANCER_WIDTH) * m
  const minWidth = Math.min(BALANCER_WIDTH_MIN * m, (end - first + GAP) / count - GAP)
  const cardWidth = Math.min(
    preferredWidth,
    Math.max(minWidth, (end - needed - first + GAP) / count - GAP),
  )
  const totalWidth = rowWidth(count, cardWidth)
  const left = Math.max(first, Math.min((width - totalWidth) / 2, end - needed - totalWidth))
  balancers.forEach((id, index) => {
    machines.set(id, { x: left + index * (cardWidth + GAP), y, width: cardWidth, height })
  })
  const x = Math.min(end, balancers.length > 0 ? left + totalWidth + 2 * GAP : width / 2)
  const remaining = { x, y, width: end - x, height }
  if (!hasProvider) return { machines, workloads: remaining }
  const size = remaining.width / 2 > PROVIDER_WIDTH * m ? PROVIDER_WIDTH : PROVIDER_WIDTH_MIN
  const providerWidth = Math.min(remaining.width, size * m)
  const provider = { ...remaining, x: end - providerWidth, width: providerWidth }
  const workloadsWidth = Math.max(0, remaining.width - providerWidth - GAP * m)
  return { machines, provider, workloads: { ...remaining, width: workloadsWidth } }
}
