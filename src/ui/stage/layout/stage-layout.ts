// Computes the positions of all cards in the machines arrangement.
import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import { type CardSize, chooseShape, type GridShape } from './card-grid'
import {
  placeTraffic,
  serviceRowHeight,
  type TrafficInput,
  type TrafficLayout,
} from './service-row'
import {
  CARD_PADDING,
  COMPONENT_ROW,
  COMPONENTS_TOP,
  DEFAULT_TEXT_SIZE,
  type Density,
  DISK_CABLE,
  DISK_HEIGHT,
  GAP,
  LINE_CARD,
  MARGIN,
  PLANE_MARGIN,
  type RowGeometry,
  rowWidth,
} from './sizes'
import { placeTopRow, type TextSizes } from './top-row'
import { type ChainOutline, type PlacedChip, placeWorkloads, WORKLOAD_LINE } from './workload-row'

export interface StageInput extends TrafficInput {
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
  /** The chains of the workload row, oldest first. */
  readonly chains?: readonly ChainOutline[]
  /** True if the waiting area needs room for the reason why a pod can't be scheduled. */
  readonly hasWaitingReason?: boolean
  /** True if any worker needs a line for the badges of a fault. */
  readonly hasWorkerNotes?: boolean
  /** True if the workers show their meters, which take two lines. */
  readonly hasMeters?: boolean
  /** True if there are many workers with many pods each, which only roomy cards can show. */
  readonly isCrowded?: boolean
  /** True if the cluster has claims or volumes. Each worker then has room for disks below it. */
  readonly hasDisks?: boolean
  /** The number of columns of the Service row that the disks without a worker need. */
  readonly diskColumns?: number
  /** True while the network is split. Each side's votes are then written below the masters. */
  readonly isSplit?: boolean
  /** True in presenter mode, where text is larger but cards keep their size. */
  readonly isPresented?: boolean
  /** True if the cluster runs in a cloud, which adds the provider's card. */
  readonly hasProvider?: boolean
  /**
   * True if a provider hosts the masters. A one-line card (the curtain) then represents them, and
   * their own cards may be hidden.
   */
  readonly hasCurtain?: boolean
  /** The visible components of each master of a real cluster. Undefined in the simulator. */
  readonly components?: { readonly [master: string]: readonly ComponentId[] } | undefined
}

/** The edges of the rows and columns of worker cards, used to route wires between them. */
export interface WorkerGrid {
  /** The left edge of each column of worker cards. */
  readonly lefts: readonly number[]
  /** The bottom edge of each row of worker cards and their disks, from top to bottom. */
  readonly bottoms: readonly number[]
}

export interface Lane {
  readonly zone: string
  readonly rect: Rect
}

/**
 * The positions of everything on the stage except pods, in stage pixels. The layout depends on
 * machines, workloads, Services and the viewport, so that a pod on a worker moves no card.
 */
export interface StageLayout extends TrafficLayout {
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
  /** The font size of machine names, in stage pixels. */
  readonly nameSize: number
  readonly machines: ReadonlyMap<string, Rect>
  /** The number of rows that a worker's components take. 0 if the cards are too small for them. */
  readonly workerComponentRows: 0 | 1 | 2
  /** As in `StageInput`. A real cluster's workers show no components, unless they are masters too. */
  readonly components: StageInput['components']
  /** The height above the pods of a worker card that shows no components. */
  readonly plainWorkerHead: number
  /** The heights of a worker card's parts above and below its pods. */
  readonly workerHead: number
  readonly workerFoot: number
  /** One lane per zone. Empty unless zones are drawn side by side. */
  readonly lanes: readonly Lane[]
  /** The cloud provider's card, at the right end of the top row. Undefined without a cloud. */
  readonly provider?: Rect
  /**
   * The card that represents provider-hosted masters. Undefined unless the control plane is hosted.
   */
  readonly curtain?: Rect
  /** The card of a real cluster's control plane, in the top row. Undefined in the simulator. */
  readonly controlPlane?: Rect
  /** The chips of the workload row that fit, keyed by subject id. */
  readonly chips: ReadonlyMap<string, PlacedChip>
  /** The button that lists the workloads that don't fit. Undefined if all fit. */
  readonly moreChips?: Rect
  readonly waiting: Rect
  readonly hasWaitingReason: boolean
  readonly hasDisks: boolean
  readonly density: Density
  readonly traffic: Rect
  readonly workerGrid: WorkerGrid
  /** The top edge of the horizontal channel that carries wires to the Services. */
  readonly channelTop: number
}

const density: Density = 'compact'
export const MASTER_HEAD = 104
/** The height of the name and the line of notes of a worker card that shows no components. */
export const WORKER_HEAD = 62
/** The height of the line of notes at the bottom of a worker card that shows components. */
const WORKER_NOTES = 20
/** The height of the two lines of meters, which take the place of the notes. */
const WORKER_METERS = 34
const WORKER_HEAD_WITH_METERS = 70
export const WIRE_ROW = 26
export const LINE_HEIGHT = 34
/** The extra gap below the masters while the network is split. */
const SPLIT_GAP = 20
const ETCD_WIDTH_MAX = 286
/** The extra gap between masters and etcd machines, which holds the wires between them. */
const ETCD_WIRES = 10
const MASTER_WIDTH_MIN = 188
/**
 * Minimum worker card sizes. WIDE has one row of components and NARROW has two. COMPACT has none,
 * and neither has ROOMY, for a cluster so large that it is viewed in part or as an overview.
 */
const WIDE: CardSize = { width: 244, height: 148 }
const WIDE_PRESENTED: CardSize = { ...WIDE, width: 300 }
const NARROW: CardSize = { width: 196, height: WIDE.height + COMPONENT_ROW }
const COMPACT: CardSize = { width: 196, height: 138 }
/** Has one row of pods, so that the disks fit above an open terminal in a 720-pixel window. */
const COMPACT_WITH_DISKS: CardSize = { ...COMPACT, height: 108 }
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
const READABLE_SCALE_PRESENTED = 0.485
/** Below this scale, workers drop their components, so that their names and pods stay readable. */
const COMPONENTS_SCALE = 0.73
const COMPONENTS_SCALE_PRESENTED = 0.54
/** A cluster with more workers shows no components on them, and gives the room to their pods. */
const COMPONENTS_WORKERS_MAX = 12
const NAME_SIZE = 14
const CHIP_TEXT_SIZE = 12.5
/** The largest font sizes that cards can hold, in stage pixels. */
const NAME_SIZE_MAX = 25
const TEXT_SIZE_MAX = 17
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
  let plan =
    planWithComponents(input, scaleMax) ??
    planFor(input, {
      card: input.hasDisks ? COMPACT_WITH_DISKS : COMPACT,
      magnification: 1,
      scaleMax,
    })
  const readableScale = input.isPresented ? READABLE_SCALE_PRESENTED : READABLE_SCALE
  if (input.isCrowded || plan.scale < readableScale) {
    const magnification = Math.min(MAGNIFICATION_MAX, Math.max(1, 0.5 / plan.scale))
    plan = planFor(input, { card: ROOMY, magnification, scaleMax })
  }
  return applyPlan(input, plan)
}

/** Plans workers with one or two rows of components. Undefined if they would be too small. */
function planWithComponents(input: StageInput, scaleMax: number): Plan | undefined {
  if (input.workers.length > COMPONENTS_WORKERS_MAX) return undefined
  const planOf = (card: CardSize) => planFor(input, { card, magnification: 1, scaleMax })
  const { components, workers } = input
  if (components && !workers.some((id) => components[id]?.length)) return undefined
  const [wide, narrow] = [planOf(wideCard(input)), planOf(NARROW)]
  const plan = components || narrow.scale > wide.scale ? narrow : wide
  const scaleMin = input.isPresented ? COMPONENTS_SCALE_PRESENTED : COMPONENTS_SCALE
  return plan.scale < scaleMin ? undefined : plan
}

function wideCard({ isPresented }: StageInput): CardSize {
  return isPresented ? WIDE_PRESENTED : WIDE
}

/**
 * Returns the font sizes for a scale. Presenter mode enlarges the stage by its type scale, so text
 * that compensates for a scale below 1 has at least 18 screen pixels, if the cards allow it.
 */
function textSizes({ isPresented }: StageInput, scale: number): TextSizes {
  const least = isPresented ? Math.ceil((DEFAULT_TEXT_SIZE / scale) * 10) / 10 : 0
  return {
    nameSize: Math.min(NAME_SIZE_MAX, Math.max(NAME_SIZE, least)),
    textSize: Math.min(TEXT_SIZE_MAX, Math.max(CHIP_TEXT_SIZE, least)),
  }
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
  // On a projector, the size of the names matters more than the zones.
  const ratioMin = input.isPresented ? 1 : LANES_MIN_SCALE_RATIO
  return inLanes.scale >= plain.scale * ratioMin ? inLanes : plain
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
  const isHidden = (input.hasCurtain || input.components) && input.masters.length === 0
  const inLanes = lanes.length > 1
  const largestLane = Math.max(1, ...lanes.map((lane) => lane.workers.length))
  const masterHeight = (MASTER_HEAD + input.masterLines * LINE_HEIGHT + GAP) * m
  const scaleOf = (masterColumns: number, workers: GridShape, rowHeight: number) => {
    const laneWidth = rowWidth(workers.columns, card.width) + (inLanes ? 2 * LANE_PADDING : 0)
    const width = Math.max(
      rowWidth(masterColumns, MASTER_WIDTH_MIN * m) + 2 * MARGIN,
      rowWidth(lanes.length, laneWidth) + 2 * MARGIN,
    )
    const stageWidth = Math.max(width, input.width / scaleMax)
    const fixedHeight =
      headHeight(m) +
      curtainHeight(input) * m +
      (isHidden ? 0 : Math.ceil(masters / masterColumns) * masterHeight) +
      (splitHeight(input) + etcdHeight(input)) * m +
      GAP * m +
      (inLanes ? LANE_HEAD * m + LANE_PADDING : 0) +
      workers.rows * (card.height + diskRowHeight(input) + GAP) +
      CHANNEL -
      GAP +
      serviceRowHeight(input, { width: stageWidth, y: 0, m, density })
    return Math.min(scaleMax, input.width / width, input.height / (fixedHeight + rowHeight))
  }
  let rowHeight = WORKLOAD_LINE * m
  for (;;) {
    const plan = chooseShape(masters, largestLane, (masterColumns, workers) => {
      const scale = scaleOf(masterColumns, workers, rowHeight)
      return { ...settings, masterColumns, workers, lanes, scale }
    })
    // The scale decides how wide the workload row is, and so how many lines it needs.
    const needed = workloadRowAt(input, { scale: plan.scale, y: 0, m }).height
    if (needed <= rowHeight + 1) return plan
    rowHeight = needed
  }
}

function curtainHeight({ hasCurtain }: StageInput): number {
  return hasCurtain ? LINE_CARD + GAP : 0
}

/**
 * Returns the height of the etcd row, including the wires above it and the gap below. 0 without
 * dedicated etcd machines.
 */
function etcdHeight(input: StageInput): number {
  return input.etcd?.length ? ETCD_WIRES + LINE_CARD + GAP + splitHeight(input) : 0
}

function diskRowHeight({ hasDisks }: StageInput): number {
  return hasDisks ? DISK_CABLE + DISK_HEIGHT : 0
}

function splitHeight({ isSplit }: StageInput): number {
  return isSplit ? SPLIT_GAP : 0
}

function workloadRowAt(
  input: StageInput,
  { scale, y, m }: { readonly scale: number; readonly y: number; readonly m: number },
) {
  const row = { width: input.width / scale, y, m, density }
  return placeWorkloads(input, row, textSizes(input, scale).textSize)
}

function headHeight(magnification: number): number {
  return MARGIN + (LINE_CARD + WIRE_ROW) * magnification
}

function applyPlan(input: StageInput, plan: Plan): StageLayout {
  const { magnification: m, scale } = plan
  const width = input.width / scale
  const sizes = textSizes(input, scale)
  const top = placeTopRow(input, { width, y: MARGIN, m, density }, sizes)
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
  const etcdTop = mastersEnd + splitHeight(input) * m
  placeEtcd(input, { width, y: etcdTop + ETCD_WIRES * m, m, density }, machines)
  const workloads = workloadRowAt(input, { scale, y: etcdTop + etcdHeight(input) * m, m })
  const { waiting } = workloads
  const workersTop = waiting.y + waiting.height + GAP
  const below = CHANNEL + serviceRowHeight(input, { width, y: 0, m, density })
  const bottom = input.height / scale - below
  const { lanes, grid } = placeWorkers(
    { ...plan, diskRow: diskRowHeight(input) },
    { x: MARGIN, y: workersTop, width: width - 2 * MARGIN, height: bottom - workersTop },
    machines,
  )
  const channelTop = Math.max(
    bottom,
    (grid.bottoms.at(-1) ?? workersTop) + (lanes.length > 0 ? LANE_PADDING : 0),
  )
  const serviceRow = { width, y: channelTop + CHANNEL, m, density }
  return {
    width,
    height: channelTop + below,
    scale,
    magnification: m,
    machines,
    lanes,
    ...(input.isPresented ? { minTextSize: sizes.textSize } : {}),
    nameSize: sizes.nameSize,
    ...workerParts(input, plan, machines.get(input.workers[0] ?? '')),
    chips: workloads.chips,
    ...(workloads.more ? { moreChips: workloads.more } : {}),
    ...(top.provider ? { provider: top.provider } : {}),
    ...(input.hasCurtain ? { curtain } : {}),
    ...(top.controlPlane ? { controlPlane: top.controlPlane } : {}),
    components: input.components,
    plainWorkerHead: plainHeadOf(input),
    waiting,
    hasWaitingReason: input.hasWaitingReason ?? false,
    ...placeTraffic(input, serviceRow),
    hasDisks: input.hasDisks ?? false,
    density,
    traffic: {
      x: PLANE_MARGIN,
      y: serviceRow.y,
      width: width - 2 * PLANE_MARGIN,
      height: below - CHANNEL,
    },
    workerGrid: grid,
    channelTop,
  }
}

const plainHeadOf = ({ hasMeters }: StageInput): number =>
  hasMeters ? WORKER_HEAD_WITH_METERS : WORKER_HEAD

/** Divides a worker card's height among its components, its pods and its line of notes. */
function workerParts(
  input: StageInput,
  plan: Plan,
  card: Rect | undefined,
): Pick<StageLayout, 'workerComponentRows' | 'workerHead' | 'workerFoot'> {
  const head = plainHeadOf(input)
  const compact = { workerComponentRows: 0, workerHead: head, workerFoot: CARD_PADDING } as const
  if (!card || [COMPACT, COMPACT_WITH_DISKS, ROOMY].includes(plan.card)) return compact
  const isNarrow = plan.card === NARROW && card.width < wideCard(input).width
  const rows = isNarrow || input.components ? 2 : 1
  const notes = input.hasWorkerNotes ? WORKER_NOTES : 0
  const workerHead = COMPONENTS_TOP + rows * COMPONENT_ROW + 2
  const workerFoot = CARD_PADDING + (input.hasMeters ? WORKER_METERS : notes)
  // The components give way to the meters, unless the pods keep more rows than the components have.
  const hasRoom = card.height - workerHead - workerFoot >= (rows + 1) * COMPONENT_ROW
  // Two rows of components also give way to the disks below the card.
  if ((input.hasMeters || (input.hasDisks && rows === 2)) && !hasRoom) return compact
  return { workerComponentRows: rows, workerHead, workerFoot }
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
  plan: Plan & { readonly diskRow: number },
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
  const top = area.y + (inLanes ? LANE_HEAD * plan.magnification : 0)
  const availableHeight = area.y + area.height - padding - top
  const height = Math.max(
    plan.card.height + plan.diskRow,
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
      machines.set(id, { x: left, y, width: cardWidth, height: height - plan.diskRow })
    })
    const laneHeight = top - area.y + rows * (height + GAP) - GAP + padding
    if (inLanes) lanes.push({ zone, rect: { x, y: area.y, width: laneWidth, height: laneHeight } })
  })
  const hasWorkers = plan.lanes.some((lane) => lane.workers.length > 0)
  const bottoms = Array.from(
    { length: hasWorkers ? rows : 0 },
    (_, row) => top + height + row * (height + GAP),
  )
  return { lanes, grid: { lefts, bottoms } }
}
