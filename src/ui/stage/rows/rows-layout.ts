// Lays out Machines as rows: what you want, what runs where, and how it is reached.
import type { Rect } from '../../base/rect'
import { placeControlPlane } from '../layout/control-plane'
import { balancerKey, VISITORS } from '../layout/service-row'
import { type Density, MARGIN, NOTE_LINE, PLANE_MARGIN, SLIM_CARD, SPACING } from '../layout/sizes'
import type { StageInput, StageLayout } from '../layout/stage-layout'
import { estimateWidth } from '../workloads/workload-chains'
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
}

const COLUMN_GAP = 6
/** The gap between the workers and the Services, in which wires change rows. */
export const TRUNK_GAP = 20
const FOOT = 21
const HEADING = 16
const PITCH_MAX = 46
/** What a workload's card needs beside its name, for its icon, sockets and padding. */
const LABEL_SPACING = 76
const LABEL_WIDTH = { min: 168, max: 330 }
const CARD_WIDTH = { min: 164, max: 204 }
const AUTOSCALER_WIDTH = 38
/** A worker of this width has its three components in one line. */
const COMPONENTS_WIDTH = 164
const MASTERS_PER_LINE_MAX = 5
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
  const larger = [1.4, 1.3, 1.2, 1.1].filter((scale) => scale <= scaleMax)
  const smaller = presenterScaleMin ? PRESENTER_SHARES.map((one) => one * presenterScaleMin) : []
  const bare = { ...TIGHT, scale: smaller.at(-1) ?? 1, pitchMin: 22, hasComponents: false }
  const fits = [
    ...[...larger, 1].map((scale) => ({ ...COMFORTABLE, scale })),
    ...[1, ...smaller].flatMap((scale) => [TIGHT, bare].map((fit) => ({ ...fit, scale }))),
    { ...bare, cardsPerLine: 2 },
  ]
  const plans = fits
    .map((fit) => planOf(input, fit))
    .filter((one) => one.workerWidth >= one.workerWidthMin && one.room >= LINES_MIN * one.pitchMin)
  const plan = plans.find(({ fitsAll }) => fitsAll) ?? plans.at(-2)
  return plan && input.workers.length > 0 ? place(input, plan) : undefined
}

type Plan = ReturnType<typeof planOf>

const clamp = (value: number, { min, max }: typeof CARD_WIDTH) =>
  Math.min(max, Math.max(min, value))

function planOf(input: RowsInput, fit: Fit) {
  const { rows, workers, masters } = input
  const { scale, density } = fit
  const { aboveWorkers, head, componentRow } = SPACING[density]
  const [width, height] = [input.width / scale, input.height / scale]
  const columns = clamp(masters.length, { min: 1, max: MASTERS_PER_LINE_MAX })
  const control = placeControlPlane(input, { width, y: 0, m: 1, density }, columns)
  const lasting = rows.filter(({ isTransient }) => !isTransient)
  const nameWidths = lasting.map(({ kind, name, hasAutoscaler }) =>
    kind ? estimateWidth(name) + (hasAutoscaler ? AUTOSCALER_WIDTH : 0) : 0,
  )
  const labelWidth = clamp(Math.max(...nameWidths) + LABEL_SPACING, LABEL_WIDTH)
  const shared = width - 2 * MARGIN - labelWidth - TRUNK_GAP - workers.length * COLUMN_GAP
  const cardWidth = clamp(shared - workers.length * (COMPONENTS_WIDTH + 6), CARD_WIDTH)
  const workerWidth = (shared - cardWidth) / workers.length
  const workersTop = control.bottom + aboveWorkers
  const top = workersTop + head + (fit.hasComponents ? componentRow : 2) + 2
  const room = height - top - FOOT
  const grouped = lasting.filter(({ namespace }) => namespace && !isProxyNamespace(namespace))
  const firsts = grouped.filter((row, index) => row.namespace !== grouped[index - 1]?.namespace)
  const headed = new Set(firsts.length > 1 ? firsts : [])
  const linesOf = ({ cards }: Row) => Math.max(1, Math.ceil(cards.length / fit.cardsPerLine))
  const lines = lasting.reduce((sum, row) => sum + linesOf(row), 0)
  const free = room - headed.size * HEADING
  // A spare line lets a Job or a bare pod appear without moving a row.
  const pitch = clamp(Math.floor(free / (lines + 1)), { min: fit.pitchMin, max: PITCH_MAX })
  const heightOf = (row: Row) =>
    Math.min(room, linesOf(row) * pitch + (headed.has(row) ? HEADING : 0))
  const widths = { width, labelWidth, cardWidth, workerWidth }
  const heights = { height, workersTop, top, room, pitch, heightOf }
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
    shown.set(row.id, {
      ...row,
      label,
      heading,
      autoscaler: row.hasAutoscaler ? beside : undefined,
    })
    const columns = Math.ceil(row.cards.length / Math.floor((bottom - y + 1) / pitch))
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

function place(input: RowsInput, plan: Plan): StageLayout {
  const { width, height, scale, density, workersTop, top, labelWidth, workerWidth } = plan
  const { bottom: controlBottom, ...control } = plan.control
  const lefts = input.workers.map(
    (_, index) => MARGIN + labelWidth + COLUMN_GAP + index * (workerWidth + COLUMN_GAP),
  )
  const column = { y: workersTop, width: workerWidth, height: height - workersTop }
  const workers = input.workers.map((id, index) => [id, { ...column, x: lefts[index]! }] as const)
  const { cards, ...rows } = placeRows(input, plan)
  const right = { x: width - MARGIN - plan.cardWidth, width: plan.cardWidth }
  const foot = { x: MARGIN, y: height - FOOT, width: labelWidth, height: FOOT - 2 }
  if (input.dns) cards.set(input.dns, { ...foot, x: width - MARGIN - 72, width: 72 })
  const services = new Map([...cards].filter(([key]) => !key.startsWith(balancerKey(''))))
  const corner = { ...foot, y: controlBottom + 4 }
  if (input.hasVisitors) cards.set(VISITORS, { ...right, y: corner.y, height: top - corner.y - 6 })
  const addWorker = { ...corner, x: MARGIN + labelWidth - 92, width: 92 }
  const hasComponents = plan.hasComponents && workerWidth >= COMPONENTS_WIDTH && !input.components
  return {
    ...control,
    rows: {
      ...rows,
      all: input.rows,
      rowOf: input.rowOf,
      head: { ...foot, y: top - FOOT },
      foot,
      addWorker,
    },
    width,
    height,
    scale,
    density,
    magnification: 1,
    control: { x: PLANE_MARGIN, y: 0, width: width - 2 * PLANE_MARGIN, height: controlBottom },
    traffic: {
      x: right.x - 5,
      y: corner.y - 2,
      width: right.width + 13,
      height: height - corner.y + 2,
    },
    machines: new Map([...control.machines, ...workers]),
    components: input.components,
    chips: new Map(),
    moreChips: { ...corner, width: labelWidth - addWorker.width - 4 },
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
