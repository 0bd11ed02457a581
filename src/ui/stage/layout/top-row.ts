import type { Rect } from '../../base/rect'
import { GAP, LINE_CARD, MARGIN, type RowGeometry, rowWidth } from './sizes'

interface Input {
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly hasProvider?: boolean
  /** Defined for a real cluster, whose control plane's card takes the load balancers' place. */
  readonly components?: object | undefined
}

interface TopRow {
  readonly machines: ReadonlyMap<string, Rect>
  readonly provider?: Rect
  readonly controlPlane?: Rect
}

/** The font sizes of machine names and of other text, in stage pixels. */
export interface TextSizes {
  readonly nameSize: number
  readonly textSize: number
}

/** The length of the wire from the client to the first load balancer. */
const WIRE_LENGTH = 28

/**
 * Returns the widths of the row's cards. A load balancer's card needs at least room for its name
 * and power button, and the provider's card for its price.
 */
function widthsOf({ nameSize, textSize }: TextSizes) {
  const balancerMin = 6.6 * nameSize + 52
  return {
    client: 7 * nameSize + 52,
    balancerMin,
    balancer: balancerMin + 7 * textSize + 40,
    providerMin: 5 * textSize + 48,
    provider: 24 * textSize,
  }
}

/**
 * Lays out the top row: client, load balancers and provider. The load balancers are centered above
 * the masters if the provider has enough space. Otherwise they shift left, and finally shrink.
 */
export function placeTopRow(input: Input, { width, y, m }: RowGeometry, sizes: TextSizes): TopRow {
  const { clients, balancers, hasProvider = false } = input
  const widths = widthsOf(sizes)
  const machines = new Map<string, Rect>()
  const height = LINE_CARD * m
  const clientWidth = widths.client * m
  clients.forEach((id, index) => {
    machines.set(id, { x: MARGIN + index * (clientWidth + GAP), y, width: clientWidth, height })
  })
  const first = MARGIN + rowWidth(Math.max(1, clients.length), clientWidth) + WIRE_LENGTH * m
  const end = width - MARGIN
  if (input.components) {
    return { machines, controlPlane: { x: first, y, width: end - first, height } }
  }
  const needed = hasProvider ? widths.providerMin * m + GAP : 0
  const count = Math.max(1, balancers.length)
  const minWidth = Math.min(widths.balancerMin * m, (end - first + GAP) / count - GAP)
  const cardWidth = Math.min(
    widths.balancer * m,
    Math.max(minWidth, (end - needed - first + GAP) / count - GAP),
  )
  const totalWidth = rowWidth(count, cardWidth)
  const left = Math.max(first, Math.min((width - totalWidth) / 2, end - needed - totalWidth))
  balancers.forEach((id, index) => {
    machines.set(id, { x: left + index * (cardWidth + GAP), y, width: cardWidth, height })
  })
  if (!hasProvider) return { machines }
  const providerWidth = Math.max(0, Math.min(widths.provider * m, end - left - totalWidth - GAP))
  return { machines, provider: { x: end - providerWidth, y, width: providerWidth, height } }
}
