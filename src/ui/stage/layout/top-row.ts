import type { Rect } from '../../base/rect'
import { GAP, MARGIN, PHONE_WIDTH, PLANE_LABEL, type RowGeometry, rowWidth, SPACING } from './sizes'

interface Input {
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly workerMasters?: readonly string[]
  readonly isBare?: boolean
  readonly hasProvider?: boolean
  /** Defined for a real cluster, whose control plane's card takes the load balancers' place. */
  readonly components?: object | undefined
}

export interface TopRow {
  readonly machines: ReadonlyMap<string, Rect>
  /** The room for the name of the control plane. */
  readonly controlLabel: Rect
  readonly provider?: Rect
  readonly controlPlane?: Rect
  readonly bottom: number
}

/** The length of the wire from the client to the first load balancer. */
export const WIRE_LENGTH = 22
const LABEL_WIDTH_MIN = 160
/** The height of the label on a phone, where it has its own line. */
const LABEL_LINE = 20
export const CLIENT_WIDTH = 122
/** The minimum widths hold the word "You", a name with a power button, and a price. */
const CLIENT_WIDTH_MIN = 62
const BALANCER_WIDTH_MIN = 172
const PROVIDER_WIDTH_MIN = 92
const BALANCER_WIDTH = 270
const PROVIDER_WIDTH = 300

/**
 * Lays out the top row: label, client, load balancers and provider. The load balancers are centered
 * above the masters if the others have enough space. Otherwise they shift, and finally shrink.
 * Without one, the client is centered.
 */
export function placeTopRow(input: Input, { width, y: top, m, density }: RowGeometry): TopRow {
  const { clients, balancers, hasProvider = false, isBare } = input
  const hasNoPlane = input.workerMasters !== undefined
  const isLabelAbove = !isBare && !hasNoPlane && width / m < PHONE_WIDTH
  const y = top + (isLabelAbove ? LABEL_LINE * m : 0)
  const height = SPACING[density].line * m
  const isDirect = balancers.length === 0 && !hasProvider
  const count = Math.max(1, balancers.length)
  const start = MARGIN + (isLabelAbove || isBare || hasNoPlane ? 0 : LABEL_WIDTH_MIN * m)
  const end = width - MARGIN
  const last = end - (hasProvider ? PROVIDER_WIDTH_MIN * m + GAP : 0)
  const spare = last - start - WIRE_LENGTH * m - rowWidth(count, BALANCER_WIDTH_MIN * m)
  const clientWidth = (spare >= CLIENT_WIDTH * m ? CLIENT_WIDTH : CLIENT_WIDTH_MIN) * m
  const lead = rowWidth(Math.max(1, clients.length), clientWidth) + WIRE_LENGTH * m
  const first = start + lead
  const cardWidth = Math.min(BALANCER_WIDTH * m, (last - first + GAP) / count - GAP)
  const total = rowWidth(count, cardWidth)
  const centered = isDirect
    ? (width - clientWidth) / 2 + lead
    : Math.min((width - total) / 2, last - total)
  const left = input.components ? first : Math.max(first, centered)
  const cards = (ids: readonly string[], x: number, length: number) =>
    ids.map((id, i) => [id, { x: x + i * (length + GAP), y, width: length, height }] as const)
  const isAlone = clients.length === 0
  const providerWidth = Math.min(PROVIDER_WIDTH * m, isAlone ? width : end - left - total - GAP)
  const providerX = isAlone ? (width - providerWidth) / 2 : end - providerWidth
  const labelHeight = isLabelAbove ? LABEL_LINE : Math.min(PLANE_LABEL.height, height / m + 6)
  return {
    machines: new Map([
      ...cards(clients, left - lead, clientWidth),
      ...cards(balancers, left, cardWidth),
    ]),
    controlLabel: {
      x: MARGIN,
      y: top - 2 * m,
      width: (isLabelAbove ? end : left - lead) - MARGIN,
      height: labelHeight * m,
    },
    provider: hasProvider ? { x: providerX, y, width: providerWidth, height } : undefined,
    controlPlane: input.components && { x: left, y, width: end - left, height },
    bottom: y + height,
  }
}
