// Computes the positions of all cards in the machines arrangement.
import type { Rect } from '../../base/rect'
import { type CardSize, chooseShape, type GridShape } from './card-grid'
import { placeServices, serviceRowHeight } from './service-row'
import { GAP, LINE_CARD, MARGIN, type RowGeometry, rowWidth } from './sizes'
import { placeTopRow } from './top-row'

export interface StageInput {
  /** The size of the viewport that the stage may fill, in screen pixels. */
  readonly width: number
  readonly height: number
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly masters: readonly string[]
  /** The dedicated etcd machines, drawn below the masters. */
  readonly etcd?: readonly string[]
  readonly workers: readonly string[]
  /** The zone of each worker, or '' for none. Lanes are sorted by zone name. */
  readonly zones: ReadonlyMap<string, string>
  /** The keys of the Services, in display order. */
  readonly services: readonly string[]
  /** The key of the cluster DNS Service. */
  readonly dns?: string
  /** The API paths of the Ingresses and Gateways. */
  readonly gates?: readonly string[]
  /** The number of pod rows to reserve on each master card. */
  readonly masterLines: number
  /** True to collapse the waiting area and give its space to the workers. */
  readonly isWaitingFolded?: boolean
  /** True in presenter mode, where text is larger but cards keep their size. */
  readonly isPresented?: boolean
  /** True if the cluster runs in a cloud, which adds the provider's card. */
  readonly hasProvider?: boolean
  /**
   * True if a provider hosts the masters. A one-line card (the curtain) then represents them, and
   * their own cards may be hidden.
   */
  readonly hasCurtain?: boolean
}

/** The edges of the rows and columns of worker cards, used to route wires between them. */
export interface WorkerGrid {
  /** The left edge of each column of worker cards. */
  readonly lefts: readonly number[]
  /** The bottom edge of each row of worker cards, from top to bottom. */
  readonly bottoms: readonly number[]
}

export interface Lane {
  readonly zone: string
  readonly rect: Rect
}

/**
 * The positions of everything on the stage except pods, in stage pixels. The layout depends on
 * machines, Services and the viewport, so that adding or deleting a pod on a worker moves no card.
 */
export interface StageLayout {
  /** The size of the whole stage, in stage pixels. At zoom `scale` it fits the viewport. */
  readonly width: number
  readonly height: number
  readonly scale: number
  /**
   * The factor by which all cards except workers are enlarged, so that they stay visible next to
   * very many workers.
   */
  readonly magnification: number
  /**
   * The size of the smallest text in presenter mode, in stage pixels. Undefined outside presenter
   * mode.
   */
  readonly minTextSize?: number
  readonly machines: ReadonlyMap<string, Rect>
  /** One lane per zone. Empty unless zones are drawn side by side. */
  readonly lanes: readonly Lane[]
  /** The cloud provider's card, at the right end of the top row. Undefined without a cloud. */
  readonly provider?: Rect
  /**
   * The card that represents provider-hosted masters. Undefined unless the control plane is hosted.
   */
  readonly curtain?: Rect
  /** The area for the Deployment chips, next to the load balancers. */
  readonly workloads: Rect
  readonly waiting: Rect
  /** True if the waiting area is collapsed to a gap because no pod is pending. */
  readonly isWaitingFolded: boolean
  /**
   * The cards of the Service row, keyed by Service key or by the API path of an Ingress or Gateway.
   */
  readonly services: ReadonlyMap<string, Rect>
  readonly workerGrid: WorkerGrid
  /** The top edge of the horizontal channel that carries wires to the Services. */
  readonly channelTop: number
}

export const MASTER_HEAD = 104
export const WORKER_HEAD = 62
export const CARD_PADDING = 12
export const WIRE_ROW = 26
export const LINE_HEIGHT = 34
/** The width reserved for the waiting area's label. */
export const WAITING_LABEL = 150
const WAITING_HEIGHT = 44
/**
 * The height of the collapsed waiting area, which leaves space for wires between masters and
 * workers.
 */
const WAITING_HEIGHT_FOLDED = 6
const ETCD_WIDTH_MAX = 286
/** The extra gap between masters and etcd machines, which holds the wires between them. */
export const ETCD_WIRES = 10
const MASTER_WIDTH_MIN = 188
/**
 * Minimum worker card sizes: COMPACT for a cluster that fits the viewport, ROOMY for one so large
 * that it is viewed in part or as an overview.
 */
const COMPACT: CardSize = { width: 196, height: 138 }
const ROOMY: CardSize = { width: 232, height: 246 }
const CARD_WIDTH_MAX = 520
const CHANNEL = 36
export const LANE_HEAD = 32
const LANE_PADDING = 8
const SCALE_MAX = 1.4
const COMFORT_WIDTH = 900
const COMFORT_HEIGHT = 640
/**
 * Below this scale the whole stage is not readable at once. Workers then get roomy cards for
 * zooming in, and the other cards are magnified to stay visible.
 */
const READABLE_SCALE = 0.7
const READABLE_SCALE_PRESENTED = 0.6
const MAGNIFICATION_MAX = 4
const LANES_MAX = 6
/**
 * Zones get lanes only if the stage keeps at least this fraction of the scale it has without them.
 */
const LANES_MIN_SCALE_RATIO = 0.85

/** Computes the stage layout. The result is deterministic, and no two cards overlap. */
export function layOutStage(input: StageInput): StageLayout {
  const comfortScale = Math.min(input.width / COMFORT_WIDTH, input.height / COMFORT_HEIGHT)
  const scaleMax = Math.min(SCALE_MAX, Math.max(1, comfortScale))
  let plan = planFor(input, { card: COMPACT, magnification: 1, scaleMax })
  if (plan.scale < (input.isPresented ? READABLE_SCALE_PRESENTED : READABLE_SCALE)) {
    const magnification = Math.min(MAGNIFICATION_MAX, Math.max(1, 0.5 / plan.scale))
    plan = planFor(input, { card: ROOMY, magnification, scaleMax })
  }
  return applyPlan(input, plan)
}

interface Settings {
  readonly card: CardSize
  readonly magnification: number
  readonly scaleMax: number
}

interface Plan extends Settings {
  readonly masterColumns: number
  readonly workers: GridShape
  readonly lanes: readonly LaneInput[]
  readonly scale: number
}

interface LaneInput {
  readonly zone: string
  readonly workers: readonly string[]
}

/**
 * Chooses the column counts that show the stage at the largest scale, with zone lanes if they cost
 * little scale.
 */
function planFor(input: StageInput, settings: Settings): Plan {
  const plain = planWith(input, settings, [{ zone: '', workers: input.workers }])
  const zones = lanesOf(input)
  const canUseLanes =
    zones.length > 1 && zones.length <= LANES_MAX && input.workers.length > zones.length
  if (!canUseLanes) return plain
  const inLanes = planWith(input, settings, zones)
  return inLanes.scale >= plain.scale * LANES_MIN_SCALE_RATIO ? inLanes : plain
}

function lanesOf({ workers, zones }: StageInput): readonly LaneInput[] {
  const byZone = new Map<string, string[]>()
  for (const worker of workers) {
    const zone = zones.get(worker) ?? ''
    const lane = byZone.get(zone)
    if (lane) lane.push(worker)
    else byZone.set(zone, [worker])
  }
  return [...byZone]
    .map(([zone, members]) => ({ zone, workers: members }))
    .sort((a, b) => (a.zone < b.zone ? -1 : 1))
}

function planWith(input: StageInput, settings: Settings, lanes: readonly LaneInput[]): Plan {
  const { card, magnification: m, scaleMax } = settings
  const masters = Math.max(1, input.masters.length)
  const isHidden = input.hasCurtain && input.masters.length === 0
  const inLanes = lanes.length > 1
  const largestLane = Math.max(1, ...lanes.map((lane) => lane.workers.length))
  const masterHeight = (MASTER_HEAD + input.masterLines * LINE_HEIGHT + GAP) * m
  return chooseShape(masters, largestLane, (masterColumns, workers) => {
    const laneWidth = rowWidth(workers.columns, card.width) + (inLanes ? 2 * LANE_PADDING : 0)
    const width = Math.max(
      rowWidth(masterColumns, MASTER_WIDTH_MIN * m) + 2 * MARGIN,
      rowWidth(lanes.length, laneWidth) + 2 * MARGIN,
    )
    const stageWidth = Math.max(width, input.width / scaleMax)
    const height =
      headHeight(m) +
      curtainHeight(input) * m +
      (isHidden ? 0 : Math.ceil(masters / masterColumns) * masterHeight) +
      etcdHeight(input) * m +
      (waitingHeight(input) + GAP) * m +
      (inLanes ? LANE_HEAD + LANE_PADDING : 0) +
      workers.rows * (card.height + GAP) +
      CHANNEL -
      GAP +
      serviceRowHeight(input, stageWidth, m)
    const scale = Math.min(scaleMax, input.width / width, input.height / height)
    return { ...settings, masterColumns, workers, lanes, scale }
  })
}

function curtainHeight({ hasCurtain }: StageInput): number {
  return hasCurtain ? LINE_CARD + GAP : 0
}

/**
 * Returns the height of the etcd row, including the wires above it and the gap below. 0 without
 * dedicated etcd machines.
 */
function etcdHeight({ etcd = [] }: StageInput): number {
  return etcd.length > 0 ? ETCD_WIRES + LINE_CARD + GAP : 0
}

function waitingHeight({ isWaitingFolded }: StageInput): number {
  return isWaitingFolded ? WAITING_HEIGHT_FOLDED : WAITING_HEIGHT
}

function headHeight(magnification: number): number {
  return MARGIN + (LINE_CARD + WIRE_ROW) * magnification
}

function applyPlan(input: StageInput, plan: Plan): StageLayout {
  const { magnification: m, scale } = plan
  const width = input.width / scale
  const top = placeTopRow(input, { width, y: MARGIN, m })
  const machines = new Map(top.machines)
  const head = headHeight(m)
  const curtain = { x: MARGIN, y: head, width: width - 2 * MARGIN, height: LINE_CARD * m }
  const mastersTop = head + curtainHeight(input) * m
  const masterHeight = (MASTER_HEAD + input.masterLines * LINE_HEIGHT) * m
  const mastersEnd = placeMasters(
    input.masters,
    plan,
    { width, y: mastersTop },
    masterHeight,
    machines,
  )
  placeEtcd(input, { width, y: mastersEnd + ETCD_WIRES * m, m }, machines)
  const waiting = {
    x: MARGIN,
    y: mastersEnd + etcdHeight(input) * m,
    width: width - 2 * MARGIN,
    height: waitingHeight(input) * m,
  }
  const workersTop = waiting.y + waiting.height + GAP
  const below = CHANNEL + serviceRowHeight(input, width, m)
  const bottom = input.height / scale - below
  const { lanes, grid } = placeWorkers(
    plan,
    { x: MARGIN, y: workersTop, width: width - 2 * MARGIN, height: bottom - workersTop },
    machines,
  )
  const channelTop = Math.max(
    bottom,
    (grid.bottoms.at(-1) ?? workersTop) + (lanes.length > 0 ? LANE_PADDING : 0),
  )
  return {
    width,
    height: channelTop + below,
    scale,
    magnification: m,
    machines,
    lanes,
    workloads: top.workloads,
    ...(top.provider ? { provider: top.provider } : {}),
    ...(input.hasCurtain ? { curtain } : {}),
    waiting,
    isWaitingFolded: input.isWaitingFolded ?? false,
    services: placeServices(input, { width, y: channelTop + CHANNEL, m }),
    workerGrid: grid,
    channelTop,
  }
}

function placeEtcd(
  { etcd = [] }: StageInput,
  { width, y, m }: RowGeometry,
  machines: Map<string, Rect>,
) {
  const available = (width - 2 * MARGIN + GAP) / Math.max(1, etcd.length) - GAP
  const cardWidth = Math.min(ETCD_WIDTH_MAX * m, available)
  const left = (width - rowWidth(etcd.length, cardWidth)) / 2
  etcd.forEach((id, index) => {
    const x = left + index * (cardWidth + GAP)
    machines.set(id, { x, y, width: cardWidth, height: LINE_CARD * m })
  })
}

/** Adds the rectangles of the masters to `machines`, and returns the y coordinate below them. */
function placeMasters(
  ids: readonly string[],
  plan: Plan,
  { width, y }: Pick<RowGeometry, 'width' | 'y'>,
  height: number,
  machines: Map<string, Rect>,
): number {
  const columns = plan.masterColumns
  const maxWidth = CARD_WIDTH_MAX * plan.magnification
  const cardWidth = Math.min(maxWidth, (width - 2 * MARGIN + GAP) / columns - GAP)
  const left = (width - rowWidth(columns, cardWidth)) / 2
  ids.forEach((id, index) => {
    const row = Math.floor(index / columns)
    const x = left + (index % columns) * (cardWidth + GAP)
    machines.set(id, { x, y: y + row * (height + GAP), width: cardWidth, height })
  })
  return y + Math.ceil(ids.length / columns) * (height + GAP)
}

function placeWorkers(
  plan: Plan,
  area: Rect,
  machines: Map<string, Rect>,
): { readonly lanes: readonly Lane[]; readonly grid: WorkerGrid } {
  const { columns, rows } = plan.workers
  const inLanes = plan.lanes.length > 1
  const padding = inLanes ? LANE_PADDING : 0
  const laneWidth = (area.width + GAP) / plan.lanes.length - GAP
  const available = (laneWidth - 2 * padding + GAP) / columns - GAP
  const cardWidth = inLanes ? available : Math.min(CARD_WIDTH_MAX, available)
  const inset = inLanes ? padding : (laneWidth - rowWidth(columns, cardWidth)) / 2
  const top = area.y + (inLanes ? LANE_HEAD : 0)
  const availableHeight = area.y + area.height - padding - top
  const height = Math.max(
    plan.card.height,
    Math.floor((availableHeight + GAP) / Math.max(1, rows) - GAP),
  )
  const lefts: number[] = []
  const lanes: Lane[] = []
  plan.lanes.forEach(({ zone, workers }, lane) => {
    const x = area.x + lane * (laneWidth + GAP)
    for (let column = 0; column < columns; column += 1)
      lefts.push(x + inset + column * (cardWidth + GAP))
    workers.forEach((id, index) => {
      const left = x + inset + (index % columns) * (cardWidth + GAP)
      const y = top + Math.floor(index / columns) * (height + GAP)
      machines.set(id, { x: left, y, width: cardWidth, height })
    })
    const laneHeight = LANE_HEAD + rows * (height + GAP) - GAP + padding
    if (inLanes) lanes.push({ zone, rect: { x, y: area.y, width: laneWidth, height: laneHeight } })
  })
  const hasWorkers = plan.lanes.some((lane) => lane.workers.length > 0)
  const bottoms = Array.from(
    { length: hasWorkers ? rows : 0 },
    (_, row) => top + height + row * (height + GAP),
  )
  return { lanes, grid: { lefts, bottoms } }
}
