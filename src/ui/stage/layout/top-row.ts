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

const CLIENT = 104
/** The length of the wire from the client to the first load balancer. */
const WIRE = 28
/**
 * Widths of a load balancer card: with the API server count, the same in presenter mode, and with
 * the name only.
 */
const BALANCER = 286
const BALANCER_PRESENTED = 330
const BALANCER_MIN = 142
/** Widths of the provider's card: with resource counts, and with name and price only. */
const PROVIDER = 286
const PROVIDER_MIN = 140
/** The width needed for two Deployment chips with typical names, plus the "+N" button. */
const WORKLOADS = 252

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
    machines.set(id, { x: MARGIN + index * (CLIENT * m + GAP), y, width: CLIENT * m, height })
  })
  const first = MARGIN + rowWidth(Math.max(1, clients.length), CLIENT * m) + WIRE * m
  const end = width - MARGIN
  const needed = (WORKLOADS + (hasProvider ? PROVIDER_MIN + GAP : 0)) * m + 2 * GAP
  const count = Math.max(1, balancers.length)
  const wanted = (isPresented ? BALANCER_PRESENTED : BALANCER) * m
  const least = Math.min(BALANCER_MIN * m, (end - first + GAP) / count - GAP)
  const wide = Math.min(wanted, Math.max(least, (end - needed - first + GAP) / count - GAP))
  const all = rowWidth(count, wide)
  const left = Math.max(first, Math.min((width - all) / 2, end - needed - all))
  balancers.forEach((id, index) => {
    machines.set(id, { x: left + index * (wide + GAP), y, width: wide, height })
  })
  const x = Math.min(end, balancers.length > 0 ? left + all + 2 * GAP : width / 2)
  const room = { x, y, width: end - x, height }
  if (!hasProvider) return { machines, workloads: room }
  const size = room.width / 2 > PROVIDER * m ? PROVIDER : PROVIDER_MIN
  const own = Math.min(room.width, size * m)
  const provider = { ...room, x: end - own, width: own }
  const rest = Math.max(0, room.width - own - GAP * m)
  return { machines, provider, workloads: { ...room, width: rest } }
}
