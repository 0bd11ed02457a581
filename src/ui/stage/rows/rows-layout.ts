// Lays out Machines as rows: what you want, what runs where, and how it is reached.
import type { Rect } from '../../base/rect'
import { WORKER_COMPONENTS, workerMasterRows } from '../layout/component-slots'
import { placeControlPlane } from '../layout/control-plane'
import { balancerKey, VISITORS } from '../layout/service-row'
import {
  type Density,
  estimateWidth,
  MARGIN,
  NOTE_LINE,
  PLANE_MARGIN,
  SLIM_CARD,
  SPACING,
} from '../layout/sizes'
import type { StageInput, StageLayout } from '../layout/stage-layout'
import { isProxyNamespace, type PlacedRow, type PlacedRows, type Row } from './row'

export interface RowsInput extends StageInput, Pick<PlacedRows, 'rowOf'> {
  readonly rows: readonly Row[]
  /** The index of the first row in view. It may be too high. */
  readonly first: number
}

interface Fit {
  readonly scale: number
  readonly density: Density
  readonly workerWidthMin: number
  /** The least distance from one line to the next. */
  readonly pitchMin: number
  readonly hasComponents: boolean
  /** How many Services of one workload share a line. */
  readonly cardsPerLine: number
  /** If true, the workers have the whole width, and a row has its pods below its other cards. */
  readonly isStacked?: boolean
}

const COLUMN_GAP = 6
/** The gap between the workers and the Services, in which wires change rows. */
const TRUNK_GAP = 20
const FOOT = 21
const HEADING = 16
/** The height of the line that Visitors has above stacked rows. */
const VISITORS_LINE = 30
const PITCH_MAX = 46
/** What a workload's card needs beside its name, for its icon, sockets and padding. */
const LABEL_SPACING = 76
const LABEL_WIDTH = { min: 168, max: 330 }
const CARD_WIDTH = { min: 164, max: 204 }
const AUTOSCALER_WIDTH = 38
const BUTTON_WIDTHS = { add: 92, more: 80, dns: 72 }
/** A worker of this width has its three components in one line. */
const COMPONENTS_WIDTH = 164
const MASTER_WIDTH_MIN = 120
/** An enlarged stage keeps this width, at which three masters have one line of components. */
const ENLARGED_WIDTH_MIN = 960
const LINES_MIN = 3
/** An audience can't scroll, so presenter mode gives up some of its text size for all rows. */
const PRESENTER_SHARES = [1, 0.93, 0.86, 0.8, 0.74]

const TIGHT: Fit = {
  scale: 1,
  density: 'tight',
  workerWidthMin: 94,
  pitchMin: 23,
  hasComponents: true,
  cardsPerLine: 1,
}
const COMFORTABLE: Fit = {
  ...TIGHT,
  density: 'compact',
  workerWidthMin: COMPONENTS_WIDTH,
  pitchMin: 28,
}

/**
 * Returns the largest layout that shows all rows, or else the densest, which scrolls. It depends on no
 * pod or status. Undefined if the stage has no room for a column per worker, or for a few rows.
 */
export function layOutRows(input: RowsInput, scaleMax: number): StageLayout | undefined {
  const { presenterScaleMin } = input
  const larger = [1.4, 1.3, 1.2, 1.1].filter(
    (scale) => scale <= Math.min(scaleMax, input.width / ENLARGED_WIDTH_MIN),
  )
  const smaller = presenterScaleMin ? PRESENTER_SHARES.map((one) => one * presenterScaleMin) : []
  const bare = { ...TIGHT, scale: smaller.at(-1) ?? 1, pitchMin: 22, hasComponents: false }
  const fits = [
    ...[...larger, 1].map((scale) => ({ ...COMFORTABLE, scale })),
    ...[1, ...smaller].flatMap((scale) => [TIGHT, bare].map((fit) => ({ ...fit, scale }))),
    { ...bare, cardsPerLine: 2 },
  ]
  const planAll = (some: readonly Fit[]) =>
    some
      .map((fit) => planOf(input, fit))
      .filter(
        (one) => one.workerWidth >= one.workerWidthMin && one.room >= LINES_MIN * one.pitchMin,
      )
  const plans = planAll(fits)
  const plan =
    plans.find(({ fitsAll }) => fitsAll) ??
    plans.at(-2) ??
    planAll([{ ...bare, isStacked: true }])[0]
  return plan && input.workers.length > 0 ? place(input, plan) : undefined
}

type Plan = ReturnType<typeof planOf>

const clamp = (value: number, { min, max }: typeof CARD_WIDTH) =>
  Math.min(max, Math.max(min, value))

/** Shares the width among the columns. `left` is that of the first worker. */
function widthsOf(
  rows: readonly Row[],
  { width, workerCount, isStacked }: { width: number; workerCount: number; isStacked: boolean },
) {
  const nameWidths = rows.map(({ kind, name, hasAutoscaler }) =>
    kind ? estimateWidth(name) + (hasAutoscaler ? AUTOSCALER_WIDTH : 0) : 0,
  )
  const inner = width - 2 * MARGIN
  const labelWidth = Math.min(
    0.6 * inner,
    clamp(Math.max(...nameWidths) + LABEL_SPACING, LABEL_WIDTH),
  )
  const rest = inner - labelWidth - COLUMN_GAP
  const spare = rest - TRUNK_GAP - workerCount * (COMPONENTS_WIDTH + 2 * COLUMN_GAP) + COLUMN_GAP
  const cardWidth = isStacked ? Math.min(rest, CARD_WIDTH.max) : clamp(spare, CARD_WIDTH)
  const left = isStacked ? MARGIN - 4 : MARGIN + labelWidth + COLUMN_GAP
  const workersWidth = isStacked ? width - 2 * left : rest - TRUNK_GAP - cardWidth
  const workerWidth = (workersWidth + COLUMN_GAP) / workerCount - COLUMN_GAP
  return { width, labelWidth, cardWidth, left, workersWidth, workerWidth }
}

function planOf(input: RowsInput, fit: Fit) {
  const { rows, workers, masters } = input
  const { scale, density, isStacked = false } = fit
  const { aboveWorkers, head, componentRow } = SPACING[density]
  const [width, height] = [input.width / scale, input.height / scale]
  const columns = clamp(masters.length, { min: 1, max: Math.floor(width / MASTER_WIDTH_MIN) })
  const control = placeControlPlane(input, { width, y: 0, m: 1, density }, columns)
  const lasting = rows.filter(({ isTransient }) => !isTransient)
  const workersTop = control.bottom + aboveWorkers + (isStacked ? VISITORS_LINE + FOOT : 0)
  const widths = widthsOf(lasting, { width, workerCount: workers.length, isStacked })
  const componentRows =
    input.workerMasters && widths.workerWidth >= COMPONENTS_WIDTH
      ? workerMasterRows(widths.workerWidth, [WORKER_COMPONENTS]).length
      : 1
  const top = workersTop + head + (fit.hasComponents ? componentRows * componentRow : 3) + 2
  const workersBottom = height - (isStacked ? FOOT + 2 : 0)
  const room = workersBottom - top - FOOT
  const grouped = lasting.filter(({ namespace }) => namespace && !isProxyNamespace(namespace))
  const firsts = grouped.filter((row, index) => row.namespace !== grouped[index - 1]?.namespace)
  const headed = new Set(firsts.length > 1 ? firsts : [])
  const linesOf = ({ cards }: Row) =>
    Math.max(1, Math.ceil(cards.length / fit.cardsPerLine)) + Number(isStacked)
  const lines = lasting.reduce((sum, row) => sum + linesOf(row), 0)
  const free = room - headed.size * HEADING
  // A spare line lets a Job or a bare pod appear without moving a row.
  const pitch = clamp(Math.floor(free / (lines + 1)), { min: fit.pitchMin, max: PITCH_MAX })
  const heightOf = (row: Row) =>
    Math.min(room, linesOf(row) * pitch + (headed.has(row) ? HEADING : 0))
  const heights = { height, workersTop, workersBottom, top, room, pitch, heightOf }
  return { ...fit, ...widths, ...heights, control, headed, fitsAll: lines * pitch <= free }
}

/** Returns how many of the rows fit, from the first one. */
function countFitting(rows: readonly Row[], { room, heightOf }: Plan): number {
  let used = 0
  return rows.filter((row) => {
    used += heightOf(row)
    return used <= room
  }).length
}

/** Places the rows that are in view, and the cards at their right ends. */
function placeRows({ rows, ...input }: RowsInput, plan: Plan) {
  const { pitch, labelWidth, cardWidth } = plan
  const firstMax = rows.length - countFitting(rows.toReversed(), plan)
  const first = clamp(input.first, { min: 0, max: firstMax })
  const gap = Math.max(4, Math.round(pitch / 5))
  const [shown, cards] = [new Map<string, PlacedRow>(), new Map<string, Rect>()]
  let bottom = plan.top
  for (const row of rows.slice(first, first + countFitting(rows.slice(first), plan))) {
    const line = { x: MARGIN, y: bottom, width: labelWidth, height: pitch - gap }
    const heading = plan.headed.has(row) ? { ...line, height: HEADING } : undefined
    const y = bottom + (heading ? HEADING : 0)
    bottom += plan.heightOf(row)
    const label = { ...line, y, width: labelWidth - (row.hasAutoscaler ? AUTOSCALER_WIDTH : 0) }
    const beside = { ...label, x: MARGIN + label.width + 2, width: AUTOSCALER_WIDTH - 2 }
    const cardsBottom = bottom - (plan.isStacked ? pitch : 0)
    const pods = {
      ...line,
      x: plan.left,
      y: plan.isStacked ? cardsBottom - gap / 2 : y,
      width: plan.workersWidth,
    }
    shown.set(row.id, {
      ...row,
      pods,
      label,
      heading,
      autoscaler: row.hasAutoscaler ? beside : undefined,
    })
    const columns = Math.ceil(row.cards.length / Math.floor((cardsBottom - y + 1) / pitch))
    const step = (cardWidth + 2) / columns
    row.cards.forEach((key, index) => {
      const x = plan.width - MARGIN - cardWidth + (index % columns) * step
      cards.set(key, { ...line, x, y: y + Math.floor(index / columns) * pitch, width: step - 2 })
    })
    for (const key of row.cards[0] ? [] : (row.sharedCards ?? [])) {
      const above = cards.get(key)
      if (above && y - above.y - above.height <= gap + 1)
        cards.set(key, { ...above, height: above.height + pitch })
    }
  }
  return { cards, shown, first, firstMax, wireDrop: gap / 2 }
}

/** Places what stands around the rows: in their corners or, if they are stacked, in lines of its own. */
function placeFrame({ width, height, top, labelWidth, cardWidth, control, isStacked }: Plan) {
  const y = control.bottom + 6
  const foot = { x: MARGIN, y: height - FOOT, width: labelWidth, height: FOOT - 2 }
  const dns = { ...foot, x: width - MARGIN - BUTTON_WIDTHS.dns, width: BUTTON_WIDTHS.dns }
  const { add, more } = BUTTON_WIDTHS
  if (isStacked) {
    const line = { ...foot, y: y + VISITORS_LINE, width: width - 2 * MARGIN }
    return {
      dns,
      foot: { ...foot, width: line.width - 2 * dns.width - 10 },
      moreChips: { ...line, width: more },
      head: { ...line, x: MARGIN + more + 4, width: line.width - more - add - 8 },
      addWorker: { ...line, x: width - MARGIN - add, width: add },
      visitors: { ...line, y, height: VISITORS_LINE - 5 },
      traffic: { x: 2, y: y - 2, width: width - 2, height: VISITORS_LINE - 1 },
      trunk: width - MARGIN / 2,
    }
  }
  const x = width - MARGIN - cardWidth
  return {
    dns,
    foot,
    moreChips: { ...foot, y: y - 3, width: Math.min(more, labelWidth - add - 2) },
    head: { ...foot, y: top - FOOT },
    addWorker: { ...foot, x: MARGIN + labelWidth - add, y: y - 3, width: add },
    visitors: { x, y, width: cardWidth, height: top - y - 4 },
    traffic: { x: x - 5, y: y - 3, width: cardWidth + 13, height: height - y + 3 },
    trunk: x - TRUNK_GAP / 2 + 1,
  }
}

function place(input: RowsInput, plan: Plan): StageLayout {
  const { width, height, scale, density, workersTop, top, workerWidth } = plan
  const { bottom: controlBottom, ...control } = plan.control
  const lefts = input.workers.map((_, index) => plan.left + index * (workerWidth + COLUMN_GAP))
  const column = { y: workersTop, width: workerWidth, height: plan.workersBottom - workersTop }
  const workers = input.workers.map((id, index) => [id, { ...column, x: lefts[index]! }] as const)
  const { cards, ...rows } = placeRows(input, plan)
  const { dns, visitors, traffic, moreChips, ...frame } = placeFrame(plan)
  if (input.dns) cards.set(input.dns, dns)
  const services = new Map([...cards].filter(([key]) => !key.startsWith(balancerKey(''))))
  if (input.hasVisitors) cards.set(VISITORS, visitors)
  const hasComponents = plan.hasComponents && workerWidth >= COMPONENTS_WIDTH && !input.components
  return {
    ...control,
    rows: { ...rows, ...frame, all: input.rows, rowOf: input.rowOf },
    width,
    height,
    scale,
    density,
    magnification: 1,
    control: { x: PLANE_MARGIN, y: 0, width: width - 2 * PLANE_MARGIN, height: controlBottom },
    traffic,
    machines: new Map([...control.machines, ...workers]),
    components: input.components,
    chips: new Map(),
    moreChips,
    chipSlots: [],
    waiting: { x: 0, y: workersTop, width: 0, height: 0 },
    hasWaitingReason: false,
    workersTop,
    lanes: [],
    workerGrid: { lefts, bottoms: [height] },
    workerComponentRows: Number(hasComponents),
    workerHead: top - workersTop,
    workerFoot: SPACING[density].padding + NOTE_LINE,
    meterLines: Number(!!input.hasMeters && workerWidth >= COMPONENTS_WIDTH),
    hasSlimWorkers: workerWidth < SLIM_CARD,
    hasDisks: false,
    channelTop: height,
    services,
    trafficCards: cards,
    unattachedDisks: undefined,
  }
}
