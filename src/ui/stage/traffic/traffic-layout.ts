import type { Point, Rect } from '../../base/rect'
import type { Gate } from '../../kinds/gates'
import type { TrafficService } from '../../kinds/service/traffic-model'
import { roundedPath } from '../layout/wires'
import { boundsOf } from '../surface/bounds'

/** The layout of the traffic arrangement, in stage pixels. */
export interface TrafficLayout {
  readonly width: number
  readonly height: number
  readonly client: Rect
  /** The card that represents the clients inside the cluster: pods and nodes. */
  readonly entry: Rect
  /** The rectangles of the load balancers and masters, keyed by machine id. */
  readonly machines: ReadonlyMap<string, Rect>
  readonly services: ReadonlyMap<string, Rect>
  /** The rectangles of the Ingresses and Gateways, keyed by API path. */
  readonly gates: ReadonlyMap<string, Rect>
  /** The rows of endpoints, stacks and notes, keyed by `service key|row id`. */
  readonly rows: ReadonlyMap<string, Rect>
  readonly wires: readonly TrafficWire[]
  /** The y coordinates of the horizontal lines that separate the Services. */
  readonly rules: readonly number[]
  readonly columns: readonly [from: Rect, services: Rect, endpoints: Rect]
  /** The width of the pod chip within an endpoint row. */
  readonly chipWidth: number
}

export interface TrafficWire {
  /** The key of the wire's subject, used for selection. */
  readonly key: string
  /** The wire's line, as SVG path data. */
  readonly path: string
  readonly bounds: Rect
  readonly tag: Point
}

export interface TrafficLayoutInput {
  /** The id of the client machine. */
  readonly client: string
  readonly balancers: readonly string[]
  readonly masters: readonly string[]
  readonly services: readonly TrafficService[]
  readonly gates: readonly Gate[]
}

const MARGIN = 14
export const HEAD = 30
const FROM_WIDTH = 112
const SERVICE_MIN = 190
const SERVICE_MAX = 272
const SERVICE_HEIGHT = 108
const GAP_MIN = 34
const END_GAP_MIN = 96
const ROW = 30
const CELL = 26
const CHIP_MIN = 100
const MACHINE = 36
const ENDPOINTS_MIN = 188
const BAND_GAP = 24
const PORT = 22
const GATE = 44
/**
 * The distance from the top of the entry card to the first Ingress or Gateway. It allows for the
 * entry card growing by a few lines.
 */
const GATES_BELOW = SERVICE_HEIGHT + 56

const WIDTH_MIN = 2 * MARGIN + FROM_WIDTH + GAP_MIN + SERVICE_MIN + END_GAP_MIN + ENDPOINTS_MIN

/**
 * Lays out the traffic arrangement: clients on the left, Services in the middle and endpoints on
 * the right.
 */
export function layOutTraffic(
  { client: clientId, balancers, masters, services, gates }: TrafficLayoutInput,
  availableWidth: number,
): TrafficLayout {
  const width = Math.max(availableWidth, WIDTH_MIN)
  const spare = width - WIDTH_MIN
  const gap = Math.min(96, GAP_MIN + spare / 14)
  const endGap = Math.min(160, END_GAP_MIN + spare / 20)
  const serviceWidth = Math.min(SERVICE_MAX, SERVICE_MIN + spare / 8)
  const serviceX = MARGIN + FROM_WIDTH + gap
  const endX = serviceX + serviceWidth + endGap
  const endWidth = width - MARGIN - endX
  const machines = new Map<string, Rect>()
  const wires: TrafficWire[] = []
  const top = HEAD + 10
  const client = { x: MARGIN, y: top, width: FROM_WIDTH, height: MACHINE }
  balancers.forEach((id, index) => {
    const y = top + index * (MACHINE + 6)
    const rect = { x: serviceX, y, width: serviceWidth, height: MACHINE }
    machines.set(id, rect)
    wires.push(horizontalWire(`entrance:${clientId}>${id}`, client, rect))
  })
  const middle = endX - endGap * 0.7
  let below = top + Math.max(1, balancers.length) * (MACHINE + 6)
  masters.forEach((id, index) => {
    const y = top + MACHINE / 2 - CELL / 2 + index * ROW
    const rect = { x: endX, y, width: Math.min(176, endWidth), height: CELL }
    machines.set(id, rect)
    below = Math.max(below, y + ROW)
    for (const balancer of balancers) {
      wires.push(
        horizontalWire(`entrance:${balancer}>${id}`, machines.get(balancer)!, rect, middle),
      )
    }
  })
  const bands = new Bands({ serviceX, serviceWidth, endX, endWidth, gap, endGap }, wires)
  let y = below + BAND_GAP
  const rules = [y - BAND_GAP / 2 - 3]
  const entry = { x: MARGIN, y, width: FROM_WIDTH, height: SERVICE_HEIGHT }
  services.forEach((service, index) => {
    if (index > 0) rules.push(y - BAND_GAP / 2)
    y = bands.service(service, y, entry) + BAND_GAP
  })
  for (const { key, isExposed } of services) {
    const card = bands.services.get(key)
    if (isExposed && card) wires.push(exposedWire(`exposed:client>${key}`, { client, entry }, card))
  }
  const gateLayout = placeGates(gates, bands.services, { client, entry, gap }, wires)
  const column = (x: number, columnWidth: number) => ({ x, y: 0, width: columnWidth, height: HEAD })
  return {
    width,
    height: Math.max(y, entry.y + entry.height + MARGIN, gateLayout.below + MARGIN),
    client,
    entry,
    machines,
    services: bands.services,
    gates: gateLayout.rects,
    rows: bands.rows,
    wires,
    rules: services.length > 0 ? rules : [],
    columns: [column(MARGIN, FROM_WIDTH), column(serviceX, serviceWidth), column(endX, endWidth)],
    chipWidth: Math.max(CHIP_MIN, Math.min(164, endWidth - 94)),
  }
}

function wire(key: string, points: readonly Point[], tag: Point): TrafficWire {
  return { key, path: roundedPath(points), bounds: boundsOf(points), tag }
}

function horizontalWire(key: string, from: Rect, to: Rect, at?: number): TrafficWire {
  const start = { x: from.x + from.width, y: from.y + from.height / 2 }
  const end = { x: to.x, y: to.y + to.height / 2 }
  const trunk = at ?? (start.x + end.x) / 2
  const points = [start, { x: trunk, y: start.y }, { x: trunk, y: end.y }, end]
  return wire(key, points, { x: (trunk + end.x) / 2, y: end.y })
}

type Clients = Pick<TrafficLayout, 'client' | 'entry'>

/** Routes the wire from the user's computer, above the entry card, to an exposed Service. */
function exposedWire(key: string, { client, entry }: Clients, card: Rect): TrafficWire {
  const start = { x: client.x + client.width / 2, y: client.y + client.height }
  const level = entry.y - BAND_GAP
  const trunk = card.x - 7
  const above = card.y - BAND_GAP / 4
  const end = { x: card.x + PORT, y: card.y }
  const points = [
    start,
    { x: start.x, y: level },
    { x: trunk, y: level },
    { x: trunk, y: above },
    { x: end.x, y: above },
    end,
  ]
  return wire(key, points, { x: trunk, y: above })
}

/**
 * Lays out Ingresses and Gateways below the entry card, each as close to its first backend Service
 * as space allows.
 */
function placeGates(
  gates: readonly Gate[],
  services: ReadonlyMap<string, Rect>,
  { client, entry, gap }: Clients & { readonly gap: number },
  wires: TrafficWire[],
) {
  const rects = new Map<string, Rect>()
  const wiresPerService = new Map<string, number>()
  let below = entry.y + entry.height
  let y = entry.y + GATES_BELOW
  const sorted = (services.size > 0 ? gates : [])
    .map((gate) => {
      const cards = gate.backends.flatMap(({ service }) => services.get(service) ?? [])
      return { gate, first: Math.min(...cards.map((card) => card.y)) }
    })
    .sort((a, b) => a.first - b.first || 0)
  for (const { gate, first } of sorted) {
    if (Number.isFinite(first)) y = Math.max(y, first)
    const rect = { x: MARGIN, y, width: FROM_WIDTH, height: GATE }
    rects.set(gate.path, rect)
    wires.push(clientToGateWire(`gate:client>${gate.path}`, client, rect))
    below = y + GATE
    y = below + 10
    for (const { service } of gate.backends) {
      const card = services.get(service)
      if (!card) continue
      const line = wiresPerService.get(service) ?? 0
      wiresPerService.set(service, line + 1)
      wires.push(gateToServiceWire(`gate:${gate.path}>${service}`, rect, card, { gap, line }))
    }
  }
  return { rects, below }
}

/**
 * Routes the wire from the user's computer to an Ingress or Gateway along the stage's left edge,
 * bypassing those above it.
 */
function clientToGateWire(key: string, client: Rect, gate: Rect): TrafficWire {
  const x = client.x - MARGIN / 2
  const end = { x: gate.x, y: gate.y + gate.height / 2 }
  const start = { x: client.x, y: client.y + client.height / 2 }
  const points = [start, { x, y: start.y }, { x, y: end.y }, end]
  return wire(key, points, { x, y: gate.y - 4 })
}

/**
 * Routes the wire from an Ingress or Gateway to a Service. It ends below the wire for direct
 * requests to that Service.
 */
function gateToServiceWire(
  key: string,
  from: Rect,
  card: Rect,
  { gap, line }: { readonly gap: number; readonly line: number },
): TrafficWire {
  const start = { x: from.x + from.width, y: from.y + from.height / 2 }
  const trunk = start.x + gap * 0.55
  const end = { x: card.x, y: card.y + PORT + 18 * (1 + (line % 4)) }
  const points = [start, { x: trunk, y: start.y }, { x: trunk, y: end.y }, end]
  return wire(key, points, { x: (trunk + end.x) / 2, y: end.y })
}

interface Measures {
  readonly serviceX: number
  readonly serviceWidth: number
  readonly endX: number
  readonly endWidth: number
  readonly gap: number
  readonly endGap: number
}

class Bands {
  readonly services = new Map<string, Rect>()
  readonly rows = new Map<string, Rect>()
  readonly #wires: TrafficWire[]
  readonly #measures: Measures

  constructor(measures: Measures, wires: TrafficWire[]) {
    this.#measures = measures
    this.#wires = wires
  }

  /** Lays out a Service's card and endpoint rows, and returns the y coordinate below them. */
  service(service: TrafficService, top: number, entry: Rect): number {
    const { serviceX, serviceWidth } = this.#measures
    const { key } = service
    const card = { x: serviceX, y: top, width: serviceWidth, height: SERVICE_HEIGHT }
    this.services.set(key, card)
    this.#addEntryWire(key, entry, card)
    let line = 0
    const row = (id: string): Rect => {
      const { endX, endWidth } = this.#measures
      const y = top + PORT - CELL / 2 + line * ROW
      const rect = { x: endX, y, width: endWidth, height: CELL }
      this.rows.set(`${key}|${id}`, rect)
      line += 1
      return rect
    }
    for (const { id } of service.endpoints)
      this.#addEndpointWire(`endpoint:${key}>${id}`, card, row(id))
    for (const { state } of service.stacks) {
      this.#addEndpointWire(`endpoint:${key}>*${state}`, card, row(`*${state}`))
    }
    if (service.stackable) row('toggle')
    if (service.reason !== undefined) row('reason')
    if (service.hidden > 0) row('hidden')
    const end = top + PORT - CELL / 2 + line * ROW
    return Math.max(top + SERVICE_HEIGHT, end)
  }

  /** Adds the wire from the entry card to a Service, along a trunk that all Services share. */
  #addEntryWire(key: string, entry: Rect, card: Rect): void {
    const start = { x: entry.x + entry.width, y: entry.y + PORT }
    const trunk = start.x + this.#measures.gap * 0.35
    const end = { x: card.x, y: card.y + PORT }
    const points = [start, { x: trunk, y: start.y }, { x: trunk, y: end.y }, end]
    const tag = { x: (trunk + end.x) / 2, y: end.y }
    this.#wires.push(wire(`service:client>${key}`, points, tag))
  }

  #addEndpointWire(key: string, card: Rect, to: Rect): void {
    const start = { x: card.x + card.width, y: card.y + PORT }
    const trunk = start.x + this.#measures.endGap * 0.3
    const end = { x: to.x, y: to.y + to.height / 2 }
    const points = [start, { x: trunk, y: start.y }, { x: trunk, y: end.y }, end]
    this.#wires.push(wire(key, points, { x: (trunk + end.x) / 2, y: end.y }))
  }
}
