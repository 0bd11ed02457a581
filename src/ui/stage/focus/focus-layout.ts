// Lays out the Machines view for a focus, such as a lesson step's objects: only the rows it needs, as large as fits.

import type { Rect } from '../../base/rect'
import { tierRows } from '../layout/component-slots'
import { SPLIT_GAP } from '../layout/control-plane'
import { edgeRect } from '../layout/edge'
import { ADD_WORKER_WIDTH, placeTraffic } from '../layout/service-row'
import {
  CARD_WIDTH_MIN,
  type Density,
  FOOT_LINE,
  fullSpan,
  GAP,
  heightOfLines,
  MARGIN,
  MASTER_LINE,
  rowWidth,
  SPACING,
} from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import { shapesOf } from '../layout/stage-plan'
import type { TierRole } from '../layout/tier'
import { placeTopRow } from '../layout/top-row'
import { placeWorkers, workerWidthAt, zoneLanes } from '../layout/worker-area'
import { placeStrip } from '../layout/workload-cards'
import { type FocusInput, reductionsOf } from './focus-input'

interface Fit {
  readonly scale: number
  readonly density: Density
  readonly cardWidthMin: number
  /** The height that is added to the workers, to each gap between rows, and above the first row. */
  readonly extra?: { readonly pods: number; readonly gap: number; readonly top: number }
}

const SCALES = [1.6, 1.45, 1.3, 1.15]
/** The stage is enlarged only while it keeps this width, at which each of three workers has two columns of pods. */
const ENLARGED_WIDTH_MIN = 690
/** The minimum width at which a machine's card can show a component's name and its state. */
const CARD_WIDTH = 150
/** This many machines share a row even on a phone. */
const COLUMNS_MIN = 3
const FOLDED_WIDTH = 300
const EXTRA_MAX = { pods: 84, gap: 14 }
/** The height that Add worker needs below the workers. */
const ADD_WORKER_LINE = 19
const GAPS_MAX = 4
const NO_RECT: Rect = { x: 0, y: 0, width: 0, height: 0 }

/** Returns the layout with the most detail that fits, or else a taller one with the least. */
export function layOutFocus(wanted: FocusInput, scaleMax: number): StageLayout {
  const { width, height } = wanted
  const { ids, marked } = wanted.master
  const mastersWidth = marked.length > 0 ? rowWidth(ids.length, CARD_WIDTH_MIN) + 2 * MARGIN : 0
  const widthMin = Math.max(ENLARGED_WIDTH_MIN, mastersWidth)
  const larger = SCALES.filter((scale) => scale <= Math.min(scaleMax, width / widthMin))
  const smallest: Fit = { scale: 1, density: 'tight', cardWidthMin: CARD_WIDTH_MIN }
  const fits = [...larger, 1].flatMap((scale): Fit[] => [
    { scale, density: 'roomy', cardWidthMin: CARD_WIDTH },
    { scale, density: 'tight', cardWidthMin: CARD_WIDTH },
  ])
  const inputs = reductionsOf(wanted)
  for (const input of inputs) {
    for (const fit of [...fits, smallest]) {
      const spareOf = (changes: Partial<FocusInput>) =>
        height / fit.scale - place({ ...input, ...changes }, fit).height
      // The text for a Pending pod or a worker's fault takes its room from the pods, so that the scale doesn't change.
      const steady = spareOf({ hasWaitingReason: false, hasWorkerNotes: false })
      if (steady < 0 || spareOf({ podRows: Math.min(2, input.podRows) }) < 0) continue
      const gap = Math.min(EXTRA_MAX.gap, Math.floor(steady / GAPS_MAX / 3))
      const spare =
        height / fit.scale - place(input, { ...fit, extra: { pods: 0, gap, top: 0 } }).height
      const pods = input.worker.hasPods ? Math.min(EXTRA_MAX.pods, Math.floor(spare)) : 0
      const top = input.opened ? 0 : Math.floor((spare - pods) / 2)
      return place(input, { ...fit, extra: { pods, gap, top } })
    }
  }
  return place(inputs.at(-1)!, smallest)
}

/** For the machines of one role, chooses which get a card, the grid of those cards, and their rows of components. */
function planTier(input: FocusInput, role: TierRole, { scale, density, cardWidthMin }: Fit) {
  const tier = input[role]
  const isWanted = tier.hasPods || tier.components.length > 0 || tier.marked.length > 0
  const ids = tier.form === 'none' || !isWanted ? [] : tier.form === 'all' ? tier.ids : tier.marked
  const lanes = zoneLanes(ids, input.zones)
  const widthOf = (shape: Parameters<typeof workerWidthAt>[0]) =>
    workerWidthAt(shape, fullSpan(input.width / scale))
  // All zones' lanes are equally wide, so a zone with a single worker would waste room.
  const hasLanes = lanes?.every(([, workers]) => workers.length > 1)
  const shapes = [...(lanes && hasLanes ? shapesOf(lanes) : []), ...shapesOf([['', ids]])]
  const shape =
    shapes.find((one) => {
      const isShort = one.lanes.length === 1 && (one.columns <= COLUMNS_MIN || !tier.hasPods)
      return widthOf(one) >= (isShort ? CARD_WIDTH_MIN : cardWidthMin)
    }) ?? shapes.at(-1)!
  const width = widthOf(shape)
  const folded = tier.ids.filter((id) => !ids.includes(id))
  return {
    tier,
    shape,
    width,
    folded,
    hasCards: ids.length > 0,
    ...tierRows(tier, width, density),
  }
}

/** Returns the sizes of a worker's card below its components. */
function workerBottom(input: FocusInput, density: Density) {
  const { padding, disk, diskCable } = SPACING[density]
  const { hasPods, traitLines } = input.worker
  // A worker's status goes in the card's footer, so that it doesn't replace the components that are in focus.
  const footLines = Number(
    (!!input.hasWorkerFoot && (traitLines > 0 || hasPods)) || !!input.hasWorkerNotes,
  )
  const hasDisks = hasPods && input.hasDisks === true
  return {
    hasDisks,
    workerFoot: padding + footLines * FOOT_LINE,
    body: hasPods ? heightOfLines(input.podRows) : 0,
    diskRow: hasDisks ? disk + diskCable : 0,
  }
}

function place(input: FocusInput, fit: Fit): StageLayout {
  const { scale, density, extra = { pods: 0, gap: 0, top: 0 } } = fit
  const { padding, line, wireRow, lane, channel } = SPACING[density]
  const width = input.width / scale
  let y = padding + extra.top
  const row = () => ({ ...fullSpan(width), width, y, m: 1, density })
  const skip = (gap: number, growth = extra.gap) => {
    if (y > start) y += gap + growth
  }
  const placeTier = (plan: ReturnType<typeof planTier>, height: number, diskRow = 0) => {
    const { tier, rows, pitch, folded, hasCards } = plan
    const area = placeWorkers(plan.shape, row(), { height, diskRow })
    if (hasCards) y = area.bottom
    const hasLine = folded.length > 0 && tier.form !== 'none'
    const rect = {
      x: (width - FOLDED_WIDTH) / 2,
      y: y + (hasCards ? GAP : 0),
      width: FOLDED_WIDTH,
      height: line,
    }
    if (hasLine) y = rect.y + line
    return { ...area, tier: { ...tier, rows, pitch, folded, line: hasLine ? rect : undefined } }
  }
  const placeUpper = (role: TierRole) => {
    const plan = planTier(input, role, fit)
    if (plan.tier.ids.length > 0 && plan.tier.form !== 'none') skip(wireRow, 0)
    const head = plan.head + (plan.rows[0] || plan.tier.traitLines ? padding / 2 : 0)
    return {
      head,
      ...placeTier(plan, head + (plan.tier.hasPods ? input.masterLines * MASTER_LINE : 0)),
    }
  }

  const top = placeTopRow(input, { ...row(), y: extra.top })
  const hasTopRow = top.machines.size > 0 || !!top.provider
  y = hasTopRow ? top.bottom : y + (input.hasEdge ? padding : 0)
  const start = hasTopRow ? 0 : y
  if (input.hasCurtain) skip(wireRow, 0)
  const curtain = input.hasCurtain
    ? { x: MARGIN, y, width: width - 2 * MARGIN, height: line }
    : undefined
  y += curtain?.height ?? 0
  const [master, etcd] = [placeUpper('master'), placeUpper('etcd')]
  if (input.isSplit) y += SPLIT_GAP
  const insideTop = hasTopRow ? top.insideTop : extra.top + padding / 2
  const hasPlane = input.hasEdge && y > Math.max(start, top.bottom)
  if (hasPlane) y += padding
  const control = hasPlane ? edgeRect(width, insideTop, y) : { ...NO_RECT, y, width }

  const plan = planTier(input, 'worker', fit)
  const { body, diskRow, ...bottom } = workerBottom(input, density)
  if (input.hasWorkloadRow) skip(lane / 2 + padding)
  const workloads = input.hasWorkloadRow ? placeStrip(input, row()) : undefined
  if (workloads) y = workloads.bottom
  if (plan.tier.form !== 'none') skip(workloads || !plan.hasCards ? wireRow : lane)
  const workersTop = y
  const worker = placeTier(
    plan,
    plan.head + body + bottom.workerFoot + extra.pods / plan.shape.rows,
    diskRow,
  )
  const channelTop = y

  const expected = (at: number) =>
    placeTraffic({ ...input, ...input.expected }, { ...row(), y: at })
  const hasTraffic = expected(0).trafficCards.size > 0
  // The Add worker button goes below the last worker. It is omitted if the masters run workloads.
  const hasButton = input.canAddWorker && plan.hasCards && !input.workerMasters
  if (hasTraffic) skip(channel)
  else if (hasButton) y += ADD_WORKER_LINE
  const { insideBottom, bottom: trafficBottom, ...traffic } = placeTraffic(input, row())
  const height = Math.max(trafficBottom, expected(y).bottom)
  const buttonX = (worker.grid.lefts.at(-1) ?? 0) + plan.width - ADD_WORKER_WIDTH
  return {
    ...bottom,
    ...traffic,
    edge: input.hasEdge
      ? edgeRect(width, insideTop, trafficBottom > insideBottom ? insideBottom : height)
      : undefined,
    apiEndpoint: top.apiEndpoint,
    clientWire: top.clientWire,
    hasMasterNames: true,
    workerMasters: input.workerMasters,
    addWorker: hasButton
      ? { x: buttonX, y: channelTop + 1, width: ADD_WORKER_WIDTH, height: ADD_WORKER_LINE - 1 }
      : undefined,
    entranceBottom: top.bottom,
    tiers: [master.tier, etcd.tier, worker.tier],
    width,
    height,
    scale,
    density,
    magnification: 1,
    machines: new Map([top, master, etcd, worker].flatMap(({ machines }) => [...machines])),
    provider: top.provider,
    curtain,
    control,
    controlLabel: NO_RECT,
    masterHead: master.head,
    chips: workloads?.chips ?? new Map(),
    moreChips: workloads?.moreChips,
    chipSlots: workloads?.chipSlots ?? [],
    waiting: workloads?.waiting ?? { ...NO_RECT, y: workersTop },
    hasWaitingReason: input.hasWaitingReason ?? false,
    workersTop,
    workerComponentRows: 0,
    workerHead: plan.head,
    lanes: worker.lanes,
    workerGrid: worker.grid,
    channelTop,
    trafficTop: y,
  }
}
