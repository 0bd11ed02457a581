// Lays out the top of the stage: the cards outside the cluster, such as "You" (the user's computer), and the edge port,
// which is the opening in the cluster's outline through which API requests enter.

import type { Point, Rect } from '../../base/rect'
import { centre } from '../../base/rect'
import type { TrafficInput } from './service-row'
import type { RowGeometry } from './sizes'
import {
  clamp,
  EDGE_MARGIN,
  GAP,
  MARGIN,
  middleOf,
  PHONE_WIDTH,
  rowWidth,
  SPACING,
  TOP_PORT_WIDTH,
} from './sizes'

interface Input extends Pick<TrafficInput, 'hasEdge' | 'isBare' | 'hasSlider'> {
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly hasProvider?: boolean
  readonly hasTopVisitors?: boolean
  /** Defined only for a real cluster, where one card for the control plane replaces the API's load balancers. */
  readonly components?: object | undefined
}

export interface TopRow {
  /** The cards of the user's computer ("You") and of the API's load balancers. */
  readonly machines: ReadonlyMap<string, Rect>
  /**
   * The card on the cluster's outline where API requests enter: the first load balancer, a real cluster's control
   * plane, or the label "API address". Undefined if the wires to the masters begin at the user's computer.
   */
  readonly apiEndpoint: Rect | undefined
  /** The wire from the user's computer to `apiEndpoint`. Empty if either is absent. */
  readonly clientWire: readonly Point[]
  readonly provider: Rect | undefined
  /** The Visitors card. Undefined unless it is in the top row. */
  readonly visitors: Rect | undefined
  /** The y coordinate of the top of the cluster's outline. */
  readonly insideTop: number
  readonly bottom: number
}

/** The width left free in the top left corner for the Machines/App switch, which is drawn over the stage. */
const SWITCH_WIDTH = 186
const CLIENT_WIDTH = { min: 62, max: 118 }
const PROVIDER_WIDTH = { min: 92, max: 300 }
const VISITORS_WIDTH = { min: 176, max: 230 }
const BALANCER_WIDTH = { min: 156, max: 250 }
const WITH_SLIDER_WIDTH = 400
const PLANE_NAME_WIDTH = 96
const API_LABEL_WIDTH = 92
/** The length of the wire from the user's computer to the API endpoint's card, if the row has room. */
const WIRE_LENGTH = 130
/** A wire needs this much room to turn. */
const TURN = 12

export function placeTopRow(input: Input, row: RowGeometry): TopRow {
  const { m, density } = row
  const { line, edgePort } = SPACING[density]
  const y = row.y + (density === 'roomy' ? 4 : 2) * m
  const height = line * m
  const start = input.isBare || row.width / m < PHONE_WIDTH ? MARGIN : SWITCH_WIDTH * m
  const edgePortLevel = input.hasEdge ? { y: y + height + m, height: edgePort * m } : { y, height }
  const edgePorts = placeEdgePorts(input, row, edgePortLevel)
  const [apiEndpoint] = edgePorts
  const [client] = input.clients

  // The cards at the right end leave room for the "You" card, and for the API endpoint's card if it is in their row.
  const edgePortsEnd = input.hasEdge
    ? 0
    : Math.max(0, ...edgePorts.map(({ x, width }) => x + width))
  const floor = Math.max(start + CLIENT_WIDTH.min * m, edgePortsEnd) + GAP
  let end = row.width - EDGE_MARGIN
  const takeFromEnd = ({ min, max }: typeof CLIENT_WIDTH, reserved = 0): Rect => {
    const room = end - Math.max(floor + reserved, middleOf(row) + 2 * TURN)
    const width = clamp(room, { min: min * m, max: max * m })
    end -= width + GAP
    return { x: end + GAP, y, width, height }
  }
  const visitorsWidth =
    input.hasSlider && !input.hasProvider
      ? { ...VISITORS_WIDTH, max: WITH_SLIDER_WIDTH }
      : VISITORS_WIDTH
  const providerRoom = input.hasProvider ? PROVIDER_WIDTH.min + GAP : 0
  const visitors = input.hasTopVisitors ? takeFromEnd(visitorsWidth, providerRoom) : undefined
  const provider = input.hasProvider ? takeFromEnd(PROVIDER_WIDTH) : undefined

  const clientEnd = apiEndpoint && !input.hasEdge ? apiEndpoint.x - 2 * TURN : end
  const width =
    (clientEnd - start >= CLIENT_WIDTH.max * m ? CLIENT_WIDTH.max : CLIENT_WIDTH.min) * m
  const wanted = middleOf(row) - (apiEndpoint ? WIRE_LENGTH * m + width : width / 2)
  const you = { x: Math.min(clientEnd - width, Math.max(start, wanted)), y, width, height }
  const isEmpty = !client && !apiEndpoint && !provider
  const bottom = apiEndpoint ? apiEndpoint.y + apiEndpoint.height : isEmpty ? y : y + height + GAP
  return {
    machines: new Map([
      ...(client ? [[client, you] as const] : []),
      ...input.balancers.map((id, index) => [id, edgePorts[index]!] as const),
    ]),
    apiEndpoint,
    clientWire: client && apiEndpoint ? routeToEdgePort(you, apiEndpoint, end) : [],
    provider,
    visitors,
    insideTop: apiEndpoint || visitors ? edgePortLevel.y + edgePortLevel.height / 2 : bottom,
    bottom: visitors ? edgePortLevel.y + edgePortLevel.height : bottom,
  }
}

/** Places the API endpoint cards on the cluster's outline, centered above the masters if the row has room. */
function placeEdgePorts(input: Input, row: RowGeometry, level: Pick<Rect, 'y' | 'height'>): Rect[] {
  const { balancers, clients, components, hasEdge, hasProvider, hasTopVisitors } = input
  const count = Math.max(balancers.length, Number(!!(components || (hasEdge && clients[0]))))
  const besideClient = hasEdge ? 0 : CLIENT_WIDTH.min + 2 * TURN
  const besideProvider = !hasEdge && hasProvider ? PROVIDER_WIDTH.min : 0
  const left = MARGIN + besideClient
  const right = row.width - MARGIN - (hasTopVisitors ? TOP_PORT_WIDTH + GAP : besideProvider)
  // The control plane's name may need the room beside the load balancer.
  const balancerWidth = clamp(
    (row.width - 2 * MARGIN) / row.m - 2 * PLANE_NAME_WIDTH,
    BALANCER_WIDTH,
  )
  const usual = components ? (row.right - row.left) / row.m : balancers[0] ? balancerWidth : 0
  const width = Math.min((usual || API_LABEL_WIDTH) * row.m, (right - left + GAP) / count - GAP)
  const total = rowWidth(count, width)
  const x = clamp(middleOf(row) - total / 2, { min: left, max: right - total })
  return Array.from({ length: count }, (_, index) => ({
    ...level,
    x: x + index * (width + GAP),
    width,
  }))
}

/** Routes the wire from the "You" card to the API endpoint's card. It stays left of `end`, where other cards begin. */
function routeToEdgePort(you: Rect, edgePort: Rect, end: number): readonly Point[] {
  const start = { x: you.x + you.width, y: centre(you).y }
  if (edgePort.y === you.y) return [start, centre(edgePort)]
  const { x } = centre(edgePort)
  if (start.x + TURN <= x && x <= end) return [start, { ...start, x }, { x, y: edgePort.y }]
  const below = clamp(x, { min: you.x + TURN, max: start.x - TURN })
  const y = edgePort.y + edgePort.height / 4
  return [
    { x: below, y: you.y + you.height },
    { x: below, y },
    { x, y },
  ]
}
