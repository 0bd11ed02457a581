// The tile layout of the Machines view: large pods on the workers, workload cards at the left and Services below.

import { placeControlPlane } from './control-plane'
import { edgeRect } from './edge'
import { ADD_WORKER_WIDTH, NAME_LINE, placeTraffic } from './service-row'
import { clamp, FOOT_LINE, GAP, heightOfLines, MARGIN, SPACING } from './sizes'
import type { StageInput, StageLayout } from './stage-layout'
import { planStage, rowOf, workerSizes } from './stage-plan'
import { placeWorkers, workerGaps } from './worker-area'
import { HEADING_LINE, placeColumn, placeStrip } from './workload-cards'

const WANTS_WIDTH = 70
/** A worker's pods get no more height than two rows of tiles. */
const BODY_HEIGHT_MAX = 220

/** Lays out Machines as tiles. The result is deterministic, and no two cards overlap. */
export function layOutTiles(given: StageInput, scaleMax = Number.POSITIVE_INFINITY): StageLayout {
  const input = { ...given, hasEdge: true }
  const plan = planStage(input, scaleMax)
  const { scale, density, magnification: m } = plan
  const { padding, lane, channel, service } = SPACING[density]
  const rowAt = (y: number) => rowOf(input, plan, y)
  const { width, left, right } = rowAt(0)
  const {
    bottom,
    insideTop,
    visitors: _,
    ...control
  } = placeControlPlane(input, rowAt(0), plan.hasMasterNames)
  const strip =
    left === MARGIN ? placeStrip({ chains: input.chains }, rowAt(bottom + lane * m)) : undefined
  const workersTop = strip ? strip.bottom + padding : bottom + lane * m

  // The workers get the height that is left.
  const { head, diskRow, componentRows } = workerSizes(input, plan)
  const below = channel * m + placeTraffic(input, rowAt(0)).bottom
  const room = input.height / scale - workersTop - workerGaps(plan.workers, m) - below
  const free = Math.floor(room / plan.workers.rows) - diskRow - head - padding
  const body = clamp(free, { min: plan.bodyHeight, max: BODY_HEIGHT_MAX })
  const needsFoot = input.hasWorkerFoot || (componentRows === 0 && input.hasWorkerNotes)
  const foot = needsFoot && body >= FOOT_LINE + heightOfLines(1) ? FOOT_LINE : 0
  const workers = placeWorkers(plan.workers, rowAt(workersTop), {
    height: head + body + padding,
    diskRow,
  })

  const trafficTop = workers.bottom + channel * m
  const { insideBottom, bottom: height, ...traffic } = placeTraffic(input, rowAt(trafficTop))
  const nameTop = insideBottom - NAME_LINE[density] * m
  const column = {
    x: MARGIN,
    y: workersTop,
    width: left - GAP * m - MARGIN,
    height: nameTop - workersTop,
  }
  const button = { x: right - ADD_WORKER_WIDTH * m, width: ADD_WORKER_WIDTH * m }
  const name = { x: MARGIN, y: nameTop, height: NAME_LINE.tight * m }
  const edgePorts = [...traffic.trafficCards.values()].filter(({ y }) => y > insideBottom)
  const nameEnd = Math.min(button.x, ...edgePorts.map(({ x }) => x))
  return {
    ...control,
    ...traffic,
    ...(strip ?? placeColumn(input.chains ?? [], column, m)),
    edge: edgeRect(width, insideTop, insideBottom),
    width,
    height,
    scale,
    magnification: m,
    density,
    machines: new Map([...control.machines, ...workers.machines]),
    components: input.components,
    workerMasters: input.workerMasters,
    hasWaitingReason: input.hasWaitingReason ?? false,
    wantsLabel: strip ? undefined : { ...column, width: WANTS_WIDTH * m, height: HEADING_LINE * m },
    trafficLabel: { ...name, width: nameEnd - MARGIN },
    addWorker: strip
      ? { ...button, y: bottom, height: lane * m }
      : { ...button, y: trafficTop, height: service * m },
    laneY: bottom + ((lane - padding) * m) / 2,
    workersTop,
    lanes: workers.lanes,
    workerGrid: workers.grid,
    workerComponentRows: componentRows,
    workerHead: head,
    workerFoot: padding + foot,
    hasDisks: input.hasDisks ?? false,
    channelTop: workers.bottom,
    trafficTop,
  }
}
