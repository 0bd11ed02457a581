// Chooses the density, the scale and the column counts of the tiles. The choice ignores rollouts,
// pending pods, load and the pods on workers, so that none of them changes it.

import { NAMES_WIDTH_MIN, workerRowsAt } from './component-slots'
import { placeControlPlane } from './control-plane'
import { placeTraffic } from './service-row'
import type { Density, RowGeometry } from './sizes'
import { CARD_WIDTH_MIN, GAP, heightOfLines, MARGIN, PHONE_WIDTH, SPACING } from './sizes'
import type { StageInput } from './stage-layout'
import type { WorkerShape } from './worker-area'
import { workerGaps, workerWidthAt, zoneLanes } from './worker-area'
import { columnWidthOf, placeStrip } from './workload-cards'

/** How much the cards show. */
interface Detail {
  readonly density: Density
  readonly cardWidthMin: number
  /** The minimum height of the pod area on a worker's card. */
  readonly bodyHeight: number
  readonly hasMasterNames: boolean
  /** False if a worker's card has no row for components such as the kubelet. Its status is then in its footer. */
  readonly hasComponents: boolean
}

export interface StagePlan extends Detail {
  readonly scale: number
  readonly magnification: number
  readonly workers: WorkerShape
}

const ROOMY: Detail = {
  density: 'roomy',
  cardWidthMin: NAMES_WIDTH_MIN,
  bodyHeight: 92,
  hasMasterNames: true,
  hasComponents: true,
}
const TIGHT: Detail = { ...ROOMY, density: 'tight', bodyHeight: 74 }
const NARROW = { cardWidthMin: CARD_WIDTH_MIN }
const DOTS: Detail = { ...TIGHT, hasMasterNames: false }
/**
 * The levels of detail. A small cluster gets the first that fits. They drop empty space, then the workers' components
 * (which a narrow card hides), then the names of the masters' components, and then the large pod tiles.
 */
const DETAILS: readonly Detail[] = [
  ROOMY,
  TIGHT,
  { ...ROOMY, ...NARROW },
  { ...TIGHT, ...NARROW },
  DOTS,
  { ...DOTS, ...NARROW },
  { ...DOTS, ...NARROW, bodyHeight: heightOfLines(2) },
  { ...DOTS, ...NARROW, bodyHeight: heightOfLines(1) },
]
/** The detail levels of a large cluster, which is scaled to fit. `OVERVIEW` has larger cards, seen after zooming in. */
const LARGE: Detail = { ...TIGHT, bodyHeight: heightOfLines(2), hasComponents: false }
const OVERVIEW: Detail = { ...LARGE, cardWidthMin: 232, bodyHeight: heightOfLines(3) }

/** Up to this many workers, text is never scaled down. The stage scrolls instead. */
export const SMALL_WORKERS_MAX = 12
/** A viewport larger than the comfortable size enlarges the stage, by one of these factors. */
const SCALES = [1.5, 1.4, 1.3, 1.2, 1.1, 1]
const COMFORT = { width: 900, height: 510 }
/** Below this scale, text is unreadable, so the stage is painted as an overview canvas instead of cards. */
const READABLE_SCALE = 0.7
/** More workers than this are painted as an overview canvas, unless their cards fit at nearly full size. */
const MANY_WORKERS = 24
const MANY_CARDS_SCALE = 0.9
/** In the overview, the cards other than workers get the first scale that keeps them within this share of height. */
const MAGNIFIED_SCALES = [0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2]
const MAGNIFIED_SHARE_MAX = 0.4
/** The height that the overview needs for a worker's name. */
const OVERVIEW_HEAD = 44
const SCALE_STEP = 1 / 512
/** Workers are grouped by zone only if the stage then keeps this fraction of the scale that it has ungrouped. */
const LANES_MIN_SCALE_RATIO = 0.75

/** `scaleMax` limits how much a large viewport enlarges the stage. */
export function planStage(input: StageInput, scaleMax: number): StagePlan {
  return input.workers.length > SMALL_WORKERS_MAX ? planLarge(input) : planSmall(input, scaleMax)
}

function planSmall(input: StageInput, scaleMax: number): StagePlan {
  const { width, height } = input
  const comfort = Math.min(width / COMFORT.width, height / COMFORT.height, scaleMax)
  const scales = SCALES.filter((scale) => scale <= Math.max(1, comfort))
  const laneSets = laneChoices(input)
  // A phone keeps its workers side by side.
  const plans = DETAILS.map((detail) => (width < PHONE_WIDTH ? { ...detail, ...NARROW } : detail))
    .flatMap((detail) => scales.map((scale) => ({ ...detail, scale, magnification: 1 })))
    .flatMap((choice) => laneSets.map((lanes) => widestPlan(input, choice, lanes)))
    .filter((plan) => plan.workers.lanes.length === 1 || fitsWidth(input, plan))
  return (
    plans.find((plan) => screenHeight(input, plan) <= height) ??
    plans.reduce((a, b) => (screenHeight(input, b) < screenHeight(input, a) ? b : a))
  )
}

function planLarge(input: StageInput): StagePlan {
  const plan = scaledToFit(input, LARGE, 0)
  const scaleMin = input.workers.length > MANY_WORKERS ? MANY_CARDS_SCALE : READABLE_SCALE
  if (!input.isCrowded && plan.scale >= scaleMin) return plan
  const rowsScale = MAGNIFIED_SCALES.find((scale) => {
    const rows = { ...plan, scale }
    return heightWithoutWorkers(input, rows) * scale <= input.height * MAGNIFIED_SHARE_MAX
  })
  return scaledToFit(input, OVERVIEW, rowsScale ?? 0)
}

/**
 * Finds the largest scale at which the whole stage fits, by bisection. All cards except workers are
 * magnified so that their scale is at least `rowsScale`.
 */
function scaledToFit(input: StageInput, detail: Detail, rowsScale: number): StagePlan {
  const plans = laneChoices(input).map((lanes) => {
    const planAt = (scale: number) =>
      widestPlan(input, { ...detail, scale, magnification: Math.max(1, rowsScale / scale) }, lanes)
    let scale = SCALE_STEP
    for (let step = 1 / 2; step >= SCALE_STEP; step /= 2) {
      const plan = planAt(scale + step)
      if (fitsWidth(input, plan) && screenHeight(input, plan) <= input.height) scale += step
    }
    return planAt(scale)
  })
  return plans.find(({ scale }) => scale >= plans.at(-1)!.scale * LANES_MIN_SCALE_RATIO)!
}

type Choice = Omit<StagePlan, 'workers'>

/** Completes a plan with the most columns of workers that fit, or else with one. */
function widestPlan(input: StageInput, choice: Choice, lanes: WorkerShape['lanes']): StagePlan {
  const isWide = input.workers.length === 1 && input.balancers.length === 0 && !input.components
  const row = rowOf(input, choice)
  const shapes = shapesOf(lanes).map((shape) => ({ ...shape, isWide }))
  const fitting = shapes.find((shape) => workerWidthAt(shape, row) >= choice.cardWidthMin)
  return { ...choice, workers: fitting ?? shapes.at(-1)! }
}

/** Returns the horizontal range for the machines' cards, right of the column of workload cards if there is one. */
export function rowOf(input: StageInput, plan: Choice, y = 0): RowGeometry {
  const { scale, magnification: m, density } = plan
  const width = input.width / scale
  const column = input.width < PHONE_WIDTH ? 0 : columnWidthOf(input.chains ?? [], width / m) + GAP
  return { width, left: MARGIN + column * m, right: width - MARGIN, y, m, density }
}

const fitsWidth = (input: StageInput, plan: StagePlan): boolean =>
  workerWidthAt(plan.workers, rowOf(input, plan)) >= plan.cardWidthMin

/** Returns the least height that a plan needs, in the viewport's pixels. */
const screenHeight = (input: StageInput, plan: StagePlan): number =>
  (heightWithoutWorkers(input, plan) + workersHeight(input, plan)) * plan.scale

function laneChoices({ workers, zones }: StageInput): readonly WorkerShape['lanes'][] {
  const lanes = zoneLanes(workers, zones)
  return [...(lanes ? [lanes] : []), [['', workers]]]
}

export function shapesOf(lanes: WorkerShape['lanes']): readonly WorkerShape[] {
  const count = Math.max(1, ...lanes.map(([, workers]) => workers.length))
  // A count is skipped if fewer columns would need the same number of rows.
  return Array.from({ length: count }, (_, index) => count - index)
    .map((columns) => ({ lanes, columns, rows: Math.ceil(count / columns) }))
    .filter(({ columns, rows }) => Math.ceil(count / rows) === columns)
}

/** Returns the number of lines that the workers keep for their components or their status. */
export function componentRowCount(input: StageInput, cardWidth: number): number {
  return Math.max(1, ...input.workers.map((id) => workerRowsAt(input, id, cardWidth).length))
}

/** Returns the sizes of a worker's card that don't depend on its height. */
export function workerSizes(input: StageInput, plan: StagePlan) {
  const { head, componentRow, disk, diskCable } = SPACING[plan.density]
  const width = workerWidthAt(plan.workers, rowOf(input, plan))
  const componentRows = plan.hasComponents ? componentRowCount(input, width) : 0
  const nameLine = plan.scale < READABLE_SCALE ? OVERVIEW_HEAD : head + 2
  return {
    componentRows,
    head: nameLine + componentRows * componentRow,
    diskRow: input.hasDisks ? diskCable + disk : 0,
  }
}

function workersHeight(input: StageInput, plan: StagePlan): number {
  const { head, diskRow } = workerSizes(input, plan)
  const row = head + plan.bodyHeight + SPACING[plan.density].padding + diskRow
  return plan.workers.rows * row + workerGaps(plan.workers, plan.magnification)
}

function heightWithoutWorkers(input: StageInput, plan: Choice): number {
  const row = rowOf(input, plan)
  const { lane, channel, padding } = SPACING[plan.density]
  const strip = row.left === MARGIN ? placeStrip({ chains: input.chains }, row).bottom + padding : 0
  return (
    placeControlPlane(input, row, plan.hasMasterNames).bottom +
    strip +
    (lane + channel) * row.m +
    placeTraffic({ ...input, hasEdge: true }, row).bottom
  )
}
