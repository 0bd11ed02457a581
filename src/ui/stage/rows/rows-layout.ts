// The row layout of the Machines view. Each row has a workload's card, its pods on each worker, and its Services.
import type { Rect } from '../../base/rect'
import { placeControlPlane } from '../layout/control-plane'
import { edgeRect } from '../layout/edge'
import { ADD_WORKER_WIDTH, balancerKey, DNS_WIDTH, VISITORS } from '../layout/service-row'
import {
  CARD_WIDTH_MIN,
  clamp,
  type Density,
  EDGE_MARGIN,
  FOOT_LINE,
  MARGIN,
  PHONE_WIDTH,
  SPACING,
  TOP_PORT_WIDTH,
} from '../layout/sizes'
import type { StageInput, StageLayout } from '../layout/stage-layout'
import { componentRowCount } from '../layout/stage-plan'
import { HEADING_HEIGHT } from '../namespaces/heading-items'
import { isProxyNamespace, nameEnd, type PlacedRow, type PlacedRows, type StageRow } from './row'

export interface RowsContent extends Pick<PlacedRows, 'rowOf'> {
  readonly rows: readonly StageRow[]
  /** The index of the first row in view. It may be too high. */
  readonly first: number
}

export type RowsInput = StageInput & RowsContent & { readonly hasFrames?: boolean }

interface Fit {
  readonly scale: number
  readonly density: Density
  readonly workerWidthMin: number
  /** The minimum vertical distance from one line of cards to the next. */
  readonly pitchMin: number
  readonly hasMasterNames: boolean
  /** False if a worker's card has no footer, and only one line of components above the workload rows. */
  readonly hasFoot: boolean
  /** How many Services of one workload share a line. */
  readonly cardsPerLine: number
}

const COLUMN_GAP = 8
/** The gap between the workers and the Services, in which wires change rows. */
const TRUNK_GAP = 16
const FRAME_GAP = 4
/** How far a frame reaches beyond its cards, at the sides. */
const FRAME_PADDING = 2
const PITCH_MAX = 56
const SERVICE_HEIGHT_MAX = 32
/** The room after the name on a workload's card: for a count, for replica icons, or also for a Pending pod's status. */
const AFTER_NAME = { slim: 26, min: 42, max: 80 }
const LABEL_WIDTH = { slim: 124, min: 144, max: 300 }
const CARD_WIDTH = { slim: 108, min: 150, max: 190 }
/** The widths at which a worker's column shows the end of its name, all of it, two pod names, or its components. */
const WORKER_WIDTH = { min: 50, named: CARD_WIDTH_MIN, twoPods: 140, components: 184 }
const AUTOSCALER_WIDTH = 34
/** The stage is enlarged only while it keeps this width, at which three workers can show their components. */
const ENLARGED_WIDTH_MIN = 920
const MORE_WIDTH = 30
const INSIDE_VISITORS_HEIGHT = 42
/** The distance from the right end of the Services to the wire that comes down to the first one. */
const ENTRY_INSET = 22
const LINES_MIN = 3
/** Rows that scroll keep this many lines in view if they can. */
const LINES_WANTED = 6

const ROOMY: Fit = {
  scale: 1,
  density: 'roomy',
  workerWidthMin: WORKER_WIDTH.named,
  pitchMin: 29,
  hasMasterNames: true,
  hasFoot: true,
  cardsPerLine: 1,
}

/**
 * Returns the largest layout that shows all rows, or else the densest, which scrolls. It depends on no
 * pod or status. Undefined if the stage has no room for a column per worker, or for a few rows.
 */
export function layOutRows(given: RowsInput, scaleMax: number): StageLayout | undefined {
  const hasTopVisitors =
    (given.hasVisitors && given.areVisitorsOutside) || !!given.cloudBalancers?.[0]
  const input = { ...given, hasTopVisitors }
  const scales = [1.5, 1.4, 1.3, 1.2, 1.1, 1].filter(
    (scale) => scale === 1 || scale <= Math.min(scaleMax, input.width / ENLARGED_WIDTH_MIN),
  )
  // Presenter mode shrinks its text to normal size before it uses the densest forms. A phone uses them only to show
  // namespace frames, which no other layout draws.
  const isDense = !input.isEnlarged && (input.width >= PHONE_WIDTH || input.hasFrames)
  const workerWidthMin = isDense ? WORKER_WIDTH.min : WORKER_WIDTH.named
  const tight: Fit = { ...ROOMY, density: 'tight', pitchMin: 24, workerWidthMin }
  const dots = { ...tight, pitchMin: 23, hasMasterNames: false }
  const lowest = { ...dots, pitchMin: 19, hasFoot: false, cardsPerLine: 3 }
  const plans = [
    ...scales.map((scale) => ({ ...ROOMY, scale })),
    tight,
    dots,
    ...(isDense
      ? [{ ...dots, cardsPerLine: 2 }, { ...lowest, pitchMin: 21, hasFoot: true }, lowest]
      : []),
  ]
    .map((fit) => planOf(input, fit))
    .filter((one) => one.workerWidth >= one.workerWidthMin && one.room >= LINES_MIN * one.pitchMin)
  // Rows that scroll need the footer for the scroll button.
  const scrolling = plans.filter(({ hasFoot }) => hasFoot)
  const plan =
    plans.find(({ fitsAll }) => fitsAll) ??
    scrolling.find((one) => !one.hasMasterNames && one.room >= LINES_WANTED * one.pitchMin) ??
    scrolling.at(-1)
  return plan && input.workers.length > 0 ? place(input, plan) : undefined
}

type Plan = ReturnType<typeof planOf>

/** Divides the width among the columns. The workload and Service columns shrink if pod names wouldn't fit otherwise. */
function widthsOf(rows: readonly StageRow[], width: number, workerCount: number) {
  // An Ingress or Gateway controller isn't the user's workload, so its long name may be cut.
  const named = rows.filter(({ kind, namespace }) => kind && !isProxyNamespace(namespace))
  const name = Math.max(
    0,
    ...named.map((row) => nameEnd(row) + (row.hasAutoscaler ? AUTOSCALER_WIDTH : 0)),
  )
  const inner = width - 2 * MARGIN - TRUNK_GAP
  const beside = (workerWidth: number) => inner - workerCount * (workerWidth + COLUMN_GAP)
  const usual = clamp(name + AFTER_NAME.min, LABEL_WIDTH)
  const isSlim = usual + CARD_WIDTH.min > beside(WORKER_WIDTH.twoPods)
  const spare = beside(isSlim ? WORKER_WIDTH.twoPods : WORKER_WIDTH.components)
  const cardWidth = isSlim
    ? Math.max(CARD_WIDTH.slim, spare - usual)
    : clamp(spare - usual, CARD_WIDTH)
  const slim = Math.min(name + AFTER_NAME.slim, beside(WORKER_WIDTH.min + 1) - cardWidth)
  const labelWidth = clamp(spare - cardWidth, {
    min: isSlim ? Math.max(LABEL_WIDTH.slim, slim) : usual,
    max: clamp(name + AFTER_NAME.max, LABEL_WIDTH),
  })
  const workerWidth = (inner - labelWidth - cardWidth) / workerCount - COLUMN_GAP
  return { width, labelWidth, cardWidth, workerWidth, isSlim }
}

function planOf(input: RowsInput, fit: Fit) {
  const { rows, workers } = input
  const { scale, density } = fit
  const { lane, head, componentRow, padding } = SPACING[density]
  const [width, height] = [input.width / scale, input.height / scale]
  // Short-lived rows, such as a Job's, only fill spare room. In a namespace frame they count, as rows may follow them.
  const lasting = rows.filter(({ isTransient, isFramed }) => isFramed || !isTransient)
  const widths = widthsOf(lasting, width, workers.length)
  const left = MARGIN + widths.labelWidth + COLUMN_GAP
  const right = width - MARGIN - widths.cardWidth - TRUNK_GAP
  const control = placeControlPlane(
    input,
    { width, left, right, y: 0, m: 1, density },
    fit.hasMasterNames,
  )
  const workersTop = control.bottom + lane
  const componentRows = fit.hasFoot ? componentRowCount(input, widths.workerWidth) : 1
  const top = workersTop + head + componentRows * componentRow + 2
  const room = height - padding - top - (fit.hasFoot ? FOOT_LINE : 0)
  const linesOf = ({ cards, folded }: StageRow) =>
    folded ? 0 : Math.max(1, Math.ceil(cards.length / fit.cardsPerLine))
  const lines = lasting.reduce((sum, row) => sum + linesOf(row), 0)
  const free = room - framesIn(lasting) * (HEADING_HEIGHT + FRAME_GAP)
  // A spare line lets a Job or a bare pod appear without moving a row.
  const pitch = clamp(Math.floor(free / (lines + 1)), { min: fit.pitchMin, max: PITCH_MAX })
  const heightOf = (row: StageRow) =>
    Math.min(room - (row.isFramed ? HEADING_HEIGHT + FRAME_GAP : 0), linesOf(row) * pitch)
  const heights = { height, workersTop, top, room, pitch, heightOf, componentRows }
  return { ...fit, ...widths, ...heights, control, fitsAll: lines * pitch <= free }
}

const framesIn = (rows: readonly StageRow[]): number =>
  rows.filter((row, index) => beginsFrame(row, rows[index - 1])).length

const beginsFrame = (row: StageRow, above: StageRow | undefined): boolean =>
  !!row.isFramed && !(above?.isFramed && above.namespace === row.namespace)

/** Returns how many of the rows fit, from the first one. A frame that is partly in view keeps its heading. */
function countFitting(rows: readonly StageRow[], { room, heightOf }: Plan): number {
  let used = 0
  return rows.filter((row, index) => {
    used += heightOf(row) + (beginsFrame(row, rows[index - 1]) ? HEADING_HEIGHT + FRAME_GAP : 0)
    return used <= room
  }).length
}

/** Places the rows that are in view, and the cards at their right ends. */
function placeRows({ rows, ...input }: RowsInput, plan: Plan) {
  const { pitch, labelWidth, cardWidth } = plan
  const firstMax = rows.length - countFitting(rows.toReversed(), plan)
  const first = clamp(input.first, { min: 0, max: firstMax })
  const gap = Math.round(pitch / (pitch < ROOMY.pitchMin ? 8 : 5))
  const [shown, cards] = [new Map<string, PlacedRow>(), new Map<string, Rect>()]
  let bottom = plan.top
  const frames = new Map<string, Rect>()
  const band = { x: MARGIN - FRAME_PADDING, width: plan.width - 2 * (MARGIN - FRAME_PADDING) }
  const inView = rows.slice(first, first + countFitting(rows.slice(first), plan))
  for (const [at, row] of inView.entries()) {
    const y = bottom + (beginsFrame(row, inView[at - 1]) ? HEADING_HEIGHT : 0)
    const frameTop = frames.get(row.namespace)?.y ?? bottom
    bottom = y + plan.heightOf(row)
    if (row.isFramed) frames.set(row.namespace, { ...band, y: frameTop, height: bottom - frameTop })
    const line = { x: MARGIN, y, width: labelWidth, height: row.folded ? 0 : pitch - gap }
    shown.set(row.id, { ...row, label: line })
    const height = Math.min(line.height, SERVICE_HEIGHT_MAX)
    const columns = Math.ceil(row.cards.length / Math.floor((bottom - y + 1) / pitch))
    const step = (cardWidth + 2) / columns
    row.cards.forEach((key, index) => {
      const x = plan.width - MARGIN - cardWidth + (index % columns) * step
      const top = y + Math.floor(index / columns) * pitch + (line.height - height) / 2
      cards.set(key, { x, y: top, width: step - 2, height })
    })
    for (const key of row.cards[0] ? [] : (row.sharedCards ?? [])) {
      const above = cards.get(key)
      if (above && y - above.y - above.height < pitch / 2)
        cards.set(key, { ...above, height: above.height + pitch })
    }
    const below = inView[at + 1]
    if (row.isFramed && !(below?.isFramed && below.namespace === row.namespace)) bottom += FRAME_GAP
  }
  return { cards, shown, frames, first, firstMax, wireDrop: gap / 2 }
}

/** Places the headings, the buttons and the DNS and Visitors cards in the corners around the rows. */
function placeCorners({ width, height, top, labelWidth, cardWidth, control, density }: Plan) {
  const y = control.bottom + 3
  const line = { x: MARGIN, width: labelWidth, height: FOOT_LINE - 1 }
  const foot = { ...line, y: height - SPACING[density].padding - FOOT_LINE }
  const serviceColumn = { left: width - MARGIN - cardWidth, right: width - MARGIN }
  const isColumnFree = control.control.x + control.control.width <= serviceColumn.left
  const above = { x: serviceColumn.left, width: cardWidth }
  return {
    serviceColumn,
    foot,
    dns: { ...foot, x: serviceColumn.right - DNS_WIDTH, width: DNS_WIDTH },
    head: { ...line, y: top - FOOT_LINE - 1 },
    addWorker: { ...line, y, width: ADD_WORKER_WIDTH },
    moreChips: { ...line, x: MARGIN + labelWidth - MORE_WIDTH, y, width: MORE_WIDTH },
    visitors: { ...above, y: top - INSIDE_VISITORS_HEIGHT - 4, height: INSIDE_VISITORS_HEIGHT },
    trafficLabel: { ...above, y, width: cardWidth - ENTRY_INSET - 4, height: top - y - 4 },
    entryX: serviceColumn.right - (isColumnFree ? ENTRY_INSET : 2),
    trunk: serviceColumn.left - TRUNK_GAP / 2 + 1,
  }
}

function place(input: RowsInput, plan: Plan): StageLayout {
  const { width, height, scale, density, workersTop, top, workerWidth, isSlim, fitsAll } = plan
  const { padding, edgePort, lane } = SPACING[density]
  const { bottom, insideTop, visitors: topVisitors, ...control } = plan.control
  const left = MARGIN + plan.labelWidth + COLUMN_GAP
  const lefts = input.workers.map((_, index) => left + index * (workerWidth + COLUMN_GAP))
  const column = { y: workersTop, width: workerWidth, height: height - padding - workersTop }
  const workers = input.workers.map((id, index) => [id, { ...column, x: lefts[index]! }] as const)
  const { cards, ...rows } = placeRows(input, plan)
  const { dns, visitors, moreChips, addWorker, trafficLabel, ...corners } = placeCorners(plan)
  if (input.dns && plan.hasFoot) cards.set(input.dns, dns)
  const services = new Map(cards)
  // Only the visitors' load balancer is drawn, on the cluster's outline. The provider's details list the others.
  const [balancer] = input.cloudBalancers ?? []
  const onEdge = { x: width - EDGE_MARGIN - TOP_PORT_WIDTH, y: insideTop - edgePort / 2 }
  if (balancer)
    cards.set(balancerKey(balancer), { ...onEdge, width: TOP_PORT_WIDTH, height: edgePort })
  const hasInsideVisitors = input.hasVisitors && !input.areVisitorsOutside
  if (input.hasVisitors) cards.set(VISITORS, hasInsideVisitors ? visitors : topVisitors!)
  return {
    ...control,
    edge: edgeRect(width, insideTop, height),
    rows: { ...rows, ...corners, isSlim, fitsAll, all: input.rows, rowOf: input.rowOf },
    width,
    height,
    scale,
    density,
    magnification: 1,
    machines: new Map([...control.machines, ...workers]),
    components: input.components,
    workerMasters: input.workerMasters,
    chips: new Map(),
    moreChips,
    chipSlots: [],
    addWorker,
    trafficLabel: hasInsideVisitors ? undefined : trafficLabel,
    laneY: bottom + (lane - padding) / 2,
    waiting: { x: 0, y: workersTop, width: 0, height: 0 },
    hasWaitingReason: false,
    workersTop,
    lanes: [],
    workerGrid: { lefts, bottoms: [height] },
    workerComponentRows: plan.componentRows,
    workerHead: top - workersTop,
    workerFoot: plan.hasFoot ? padding + FOOT_LINE : 0,
    hasDisks: false,
    channelTop: height,
    trafficTop: top,
    services,
    trafficCards: cards,
    unattachedDisks: undefined,
  }
}
