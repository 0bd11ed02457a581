// Chooses the density, the scale and the column counts of the machines arrangement. The choice
// ignores rollouts, pending pods, load and the pods on workers, so that none of them changes it.
import { bodyHeightFor } from './cell-grid'
import { masterRows, workerMasterRows, workerRows } from './component-slots'
import { placeControlPlane } from './control-plane'
import { serviceRowHeight } from './service-row'
import { type Density, MARGIN, NOTE_LINE, PHONE_WIDTH, rowWidth, SLIM_CARD, SPACING } from './sizes'
import type { StageInput } from './stage-layout'
import {
  stageWidthFor,
  type WorkerShape,
  workerGaps,
  workerWidthAt,
  zoneLanes,
} from './worker-area'
import { steadyRowHeight } from './workload-row'

/** How much the cards show. */
interface Detail {
  readonly density: Density
  readonly cardWidthMin: number
  /** The number of pods that a worker's card must hold without stacks. */
  readonly pods: number
  readonly hasRoomForMeters: boolean
  readonly hasWorkerComponents: boolean
}

export interface StagePlan extends Detail {
  readonly scale: number
  readonly magnification: number
  readonly masterColumns: number
  readonly workers: WorkerShape
}

const ROOMY: Detail = {
  density: 'roomy',
  cardWidthMin: 190,
  pods: 8,
  hasRoomForMeters: true,
  hasWorkerComponents: true,
}
const TIGHT: Detail = { ...ROOMY, density: 'tight', pods: 3, hasRoomForMeters: false }
const NARROW: Detail = { ...TIGHT, cardWidthMin: 102 }
/** A small cluster gets the first of these that fits: it loses empty space, then meters. */
const DETAILS: readonly Detail[] = [
  ROOMY,
  { ...ROOMY, density: 'compact', pods: 6 },
  { ...ROOMY, density: 'compact', pods: 3 },
  { ...TIGHT, hasRoomForMeters: true },
  TIGHT,
]
/** Presenter mode, and a stage that folds the masters, finally drop the workers' components. */
const BARE: Detail = { ...NARROW, hasWorkerComponents: false }
const FOLDED_DETAILS: readonly Detail[] = [
  ...DETAILS,
  { ...TIGHT, hasWorkerComponents: false },
  NARROW,
  BARE,
]
/** A large cluster is scaled to fit. If that makes it an overview, its cards are for zooming in. */
const LARGE: Detail = { ...ROOMY, density: 'compact', pods: 2, hasWorkerComponents: false }
const OVERVIEW: Detail = { ...LARGE, cardWidthMin: 232, pods: 6 }

/** Up to this many workers, text is never scaled down. The stage scrolls instead. */
export const SMALL_WORKERS_MAX = 12
/** A viewport larger than the comfortable size enlarges the stage, by one of these factors. */
const SCALES = [1.4, 1.3, 1.2, 1.1, 1]
const COMFORT = { width: 900, height: 640 }
/** Below this scale, the stage is an overview. */
const READABLE_SCALE = 0.7
/** More workers are an overview unless their cards fit at nearly full size. */
const MANY_WORKERS = 24
const MANY_CARDS_SCALE = 0.9
/** In an overview, all cards except workers get the first scale that stays within the share of the height. */
const MAGNIFIED_SCALES = [0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2]
const MAGNIFIED_SHARE_MAX = 0.4
/** The height that the overview needs for a worker's name. */
const OVERVIEW_HEAD = 44
/** The width of a card that holds both meters in one line. */
export const METER_LINE_WIDTH = 240
/** `SLIM_CARD` allows for a name of this length. Each further letter takes room from the badges. */
const SHORT_NAME_LENGTH = 9
const LETTER_WIDTH = 8
/** The width that the workers give up for Add worker, which also uses some of the stage's margin. */
const ADD_WORKER_ROOM = 32
/** With the line of its meters, a wide card has room for two rows of tiles. */
const WIDE_BODY_HEIGHT_MIN = 76
const SCALE_STEP = 1 / 512
/** Zones get lanes only if the stage keeps this fraction of the scale that it has without them. */
const LANES_MIN_SCALE_RATIO = 0.75

export function planStage(input: StageInput): StagePlan {
  return input.workers.length > SMALL_WORKERS_MAX ? planLarge(input) : planSmall(input)
}

function planSmall(input: StageInput): StagePlan {
  const { width, height, presenterScaleMin } = input
  const comfort = Math.max(1, Math.min(width / COMFORT.width, height / COMFORT.height))
  const scales = SCALES.filter((scale) => scale <= comfort)
  const details = input.isFolded ? FOLDED_DETAILS : [...DETAILS, NARROW]
  const choices = details.flatMap((detail) => scales.map((scale) => ({ ...detail, scale })))
  if (presenterScaleMin !== undefined) {
    const smaller = [(1 + presenterScaleMin) / 2, presenterScaleMin]
    choices.push(...smaller.map((scale) => ({ ...NARROW, scale })))
    choices.push({ ...BARE, scale: presenterScaleMin })
  }
  const laneSets = laneChoices(input)
  const plans = choices
    .flatMap((choice) =>
      laneSets.map((lanes) => widestPlan(input, { ...choice, magnification: 1 }, lanes)),
    )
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
    const rows = widestPlan(input, { ...plan, scale }, plan.workers.lanes)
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

/** Completes a plan with the most columns of masters and workers that fit, or else with one. */
function widestPlan(
  input: StageInput,
  choice: Omit<StagePlan, 'masterColumns' | 'workers'>,
  lanes: WorkerShape['lanes'],
): StagePlan {
  const { scale, cardWidthMin, magnification } = choice
  const fits = (columns: number) =>
    (rowWidth(columns, cardWidthMin * magnification) + 2 * MARGIN) * scale <= input.width
  const masterColumns = evenColumns(input.masters.length).find(fits) ?? 1
  const isWide = input.workers.length === 1 && input.balancers.length === 0 && !input.components
  const plans = shapesOf(lanes).map((shape) => ({
    ...choice,
    masterColumns,
    workers: { ...shape, isWide },
  }))
  return plans.find((plan) => fitsWidth(input, plan)) ?? plans.at(-1)!
}

const fitsWidth = ({ width }: StageInput, plan: StagePlan): boolean =>
  stageWidthFor(plan.workers, plan.cardWidthMin) * plan.scale <= width

/** Returns the least height that a plan needs, in the viewport's pixels. */
export const screenHeight = (input: StageInput, plan: StagePlan): number =>
  (heightWithoutWorkers(input, plan) + workersHeight(input, plan)) * plan.scale

function laneChoices({ workers, zones }: StageInput): readonly WorkerShape['lanes'][] {
  const lanes = zoneLanes(workers, zones)
  return [...(lanes ? [lanes] : []), [['', workers]]]
}

export function shapesOf(lanes: WorkerShape['lanes']): readonly WorkerShape[] {
  const count = Math.max(1, ...lanes.map(([, workers]) => workers.length))
  return evenColumns(count).map((columns) => ({ lanes, columns, rows: Math.ceil(count / columns) }))
}

/**
 * Returns the useful column counts for `count` cards, largest first. Skips a count if fewer columns
 * would need the same number of rows.
 */
function evenColumns(count: number): readonly number[] {
  const all = Array.from({ length: count }, (_, index) => count - index)
  return all.filter((columns) => Math.ceil(count / Math.ceil(count / columns)) === columns)
}

/** Returns the sizes of a worker's card that don't depend on its height. */
export function workerSizes(input: StageInput, plan: StagePlan) {
  const { components, workers } = input
  const { head, componentRow, disk, diskCable } = SPACING[plan.density]
  const width = workerWidthAt(plan.workers, input.width / plan.scale)
  const hasComponents =
    plan.hasWorkerComponents && (!components || workers.some((id) => components[id]?.length))
  const rowsOf = components ? masterRows : input.workerMasters ? workerMasterRows : workerRows
  const componentRows = hasComponents ? rowsOf(width).length : 0
  const diskRow = input.hasDisks ? diskCable + disk : 0
  const hasOneMeterLine = plan.density !== 'roomy' && width >= METER_LINE_WIDTH
  const meterLines = plan.hasRoomForMeters ? (hasOneMeterLine ? 1 : 2) : 0
  const nameLine =
    plan.scale < READABLE_SCALE && workers.length > SMALL_WORKERS_MAX ? OVERVIEW_HEAD : head + 1
  const letters = Math.max(SHORT_NAME_LENGTH, ...workers.map(({ length }) => length))
  const hasSlimWorkers = width - (letters - SHORT_NAME_LENGTH) * LETTER_WIDTH < SLIM_CARD
  // A small cluster keeps room for a fault's badges, so that a fault moves no pod.
  const hasNotes = hasSlimWorkers && (input.hasWorkerNotes || workers.length <= SMALL_WORKERS_MAX)
  return {
    width,
    hasSlimWorkers,
    noteLines: hasNotes ? (plan.density === 'tight' ? 1 : 2) : 0,
    componentRows,
    meterLines,
    head: nameLine + componentRows * componentRow,
    diskRow,
  }
}

/** Returns the input with room for Add worker, unless the workers' cards would then lose detail. */
export function besideAddWorker(input: StageInput, plan: StagePlan): StageInput {
  const narrower = { ...input, width: input.width - ADD_WORKER_ROOM * plan.scale }
  const isFree =
    fitsWidth(narrower, plan) &&
    workersHeight(narrower, plan) <= workersHeight(input, plan) &&
    workerSizes(narrower, plan).hasSlimWorkers === workerSizes(input, plan).hasSlimWorkers
  return input.canAddWorker && input.width >= PHONE_WIDTH && isFree ? narrower : input
}

function workersHeight(input: StageInput, plan: StagePlan): number {
  const { width, head, diskRow, meterLines, noteLines } = workerSizes(
    { ...input, hasWorkerNotes: false },
    plan,
  )
  const foot = SPACING[plan.density].padding + Math.max(meterLines, noteLines) * NOTE_LINE
  const bodyMin = plan.workers.isWide ? WIDE_BODY_HEIGHT_MIN : 0
  const row = head + Math.max(bodyMin, bodyHeightFor(plan.pods, width)) + foot + diskRow
  return plan.workers.rows * row + workerGaps(plan.workers, plan.magnification)
}

function heightWithoutWorkers(input: StageInput, plan: StagePlan): number {
  const { density, magnification: m } = plan
  const row = { width: input.width / plan.scale, y: 0, m, density }
  return (
    placeControlPlane(input, row, plan.masterColumns).bottom +
    steadyRowHeight(input, row) +
    SPACING[density].channel +
    serviceRowHeight(input, row)
  )
}
