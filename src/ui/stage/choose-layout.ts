// Chooses the layout of the Machines view: tiles (large pod cards), rows (one per workload), or a reduced layout that
// shows only the focus, such as the objects of a lesson step. SPEC.md has their rules.

import { type FocusRequest, focusInput } from './focus/focus-input'
import { layOutFocus } from './focus/focus-layout'
import { densestLines, gridCapacity, workerBody } from './layout/cell-grid'
import { PHONE_WIDTH } from './layout/sizes'
import type { StageInput, StageLayout } from './layout/stage-layout'
import { SMALL_WORKERS_MAX } from './layout/stage-plan'
import { layOutTiles } from './layout/tiles-layout'
import type { ChainOutline } from './layout/workload-cards'
import { WORKLOAD_RANK } from './layout/workload-cards'
import { layOutRows, type RowsContent } from './rows/rows-layout'
import { CARDS_ZOOM_MAX } from './surface/zoom-level'

/** All inputs that decide the layout. `width` and `height` are those of the stage's frame, in screen pixels. */
export interface Scene extends StageInput {
  readonly typeScale: number
  /** What a reduced layout must show. Undefined if the stage can't be reduced, such as for a real cluster. */
  readonly request: FocusRequest | undefined
  /** True if the user has expanded the single card that replaces hosted or folded (collapsed) masters. */
  readonly isCurtainOpen: boolean
  readonly hasStory: boolean
  /** True if the user's namespaces have frames. */
  readonly hasFrames?: boolean
  /** The machine that the terminal runs on. Undefined if that is the user's own computer. */
  readonly terminalHost?: string | undefined
}

/** Screen pixels reserved below the stage, for the React Flow attribution and the X-ray note. */
export const FOOTER_HEIGHT = 14
/** A stage narrower than this, in screen pixels, collapses healthy masters into one card. */
const FOLD_WIDTH = 480
/** With more workers than this, the row layout isn't used, and presenter mode doesn't shrink its text to fit. */
const FEW_WORKERS_MAX = 6
/** The tile layout is used for at most this many workloads. More get the row layout. */
const TILED_WORKLOADS_MAX = 2
/** An audience can't scroll, so presenter mode tries these smaller text scales until the stage fits. */
const SMALLER_TYPE_SCALES = [1.4, 1.3, 1.2, 1.1, 1]

/** Presenter mode shrinks its text down to this scale if that lets the masters show their components' names. */
const NAMED_TYPE_SCALE_MIN = 1.3

/** Whether the stage is narrow enough to collapse healthy masters, so that its layout depends on machine faults. */
export const mayFold = ({ width }: Pick<Scene, 'width'>): boolean => width < FOLD_WIDTH

/**
 * Whether to use the row layout: the app is large, has namespace frames, or doesn't fit as tiles. The only fault that
 * changes the result is a network split.
 */
export function wantsRows(scene: Scene): boolean {
  const { request, workers } = scene
  if (scene.isSplit || request?.targets[0] || workers.length > FEW_WORKERS_MAX) return false
  if (scene.isLargeApp || scene.hasFrames) return true
  const chains = workloadsOf(scene)
  if (!chains[0] || request?.opened || scene.width < PHONE_WIDTH) return false
  // The pods of an Ingress's controller need a row of their own.
  if (scene.entryPoints?.[0]) return true
  const steady = { ...scene, diskColumns: 0, hasWaitingReason: false, hasWorkerFoot: false, chains }
  return chains.length > TILED_WORKLOADS_MAX || !isWhole(steady, chooseLayout(steady))
}

/** Returns the first layout in which everything fits, or else one that scrolls. Pass `rows` if `wantsRows` is true. */
export function chooseLayout(given: Scene, rows?: RowsContent): StageLayout {
  const { request, terminalHost, canAddWorker } = given
  const scene = terminalHost ? { ...given, clients: [] } : given
  const inRows =
    rows && inLargestType(scene, (input, max) => layOutRows({ ...input, ...rows }, max))
  const layout = inRows ?? (request?.targets[0] && reduce(scene, request)) ?? tilesOrReduced(scene)
  const showsAllWorkers = scene.workers.every((id) => layout.machines.has(id))
  const addWorker = canAddWorker && showsAllWorkers ? layout.addWorker : undefined
  return { ...layout, terminalHost, addWorker }
}

/** Returns the tile layout, or the reduced layout if an open close-up leaves too little height for tiles. */
function tilesOrReduced(scene: Scene): StageLayout {
  const tiles = inLargestType(scene, layOutTiles)!
  return (scene.request?.opened && !fits(scene, tiles) && reduce(scene, scene.request)) || tiles
}

/** Returns the layout that shows only the focus. Undefined if too many workers would need a card in it. */
function reduce(scene: Scene, request: FocusRequest): StageLayout | undefined {
  return inLargestType(scene, (input, scaleMax) => {
    const wanted = focusInput({ ...input, ...curtainOf(scene, false) }, request)
    const { form, marked, ids } = wanted.worker
    const isSmall = (form === 'all' ? ids : marked).length <= SMALL_WORKERS_MAX
    return isSmall ? layOutFocus(wanted, scaleMax) : undefined
  })
}

/** Returns a layout at the largest text size at which everything fits, or else at the smallest. */
function inLargestType(
  scene: Scene,
  layOut: (input: StageInput, scaleMax: number) => StageLayout | undefined,
): StageLayout | undefined {
  const keepsType = scene.request?.opened || scene.workers.length > FEW_WORKERS_MAX
  const smaller = SMALLER_TYPE_SCALES.filter((one) => !keepsType && one < scene.typeScale)
  const layouts = [scene.typeScale, ...smaller].map((typeScale) => {
    const input: StageInput = {
      ...scene,
      ...curtainOf(scene, foldsMasters(scene)),
      width: scene.width / typeScale,
      height: (scene.height - FOOTER_HEIGHT) / typeScale,
      isEnlarged: typeScale > 1,
    }
    const placed = layOut(input, Math.max(1, CARDS_ZOOM_MAX / typeScale))
    return placed && { ...placed, scale: placed.scale * typeScale }
  })
  const whole = layouts.filter((layout) => layout && isWhole(scene, layout))
  const named = whole.find((one) => one!.hasMasterNames && one!.scale >= NAMED_TYPE_SCALE_MIN)
  return named ?? whole[0] ?? layouts.at(-1)
}

function foldsMasters({ request, masters, etcd = [], ...scene }: Scene): boolean {
  if (scene.width >= FOLD_WIDTH || scene.hasCurtain || scene.hasStory || !request) return false
  const isHealthy = [...masters, ...etcd].every((id) => !request.faults[id])
  return isHealthy && masters.length > 1 && scene.masterLines === 0
}

const curtainOf = ({ hasCurtain, isCurtainOpen, masters }: Scene, folds: boolean) => ({
  hasCurtain: hasCurtain || folds,
  isFolded: folds && !isCurtainOpen,
  masters: (hasCurtain || folds) && !isCurtainOpen ? [] : masters,
})

const workloadsOf = ({ chains = [] }: Scene) => chains.filter(({ rank }) => rank === WORKLOAD_RANK)

const fits = ({ height }: Scene, layout: StageLayout): boolean =>
  layout.height * layout.scale <= height - FOOTER_HEIGHT + 1

/** Whether nothing scrolls, each workload has a card with its full name, and each worker has room for a pod of each. */
function isWhole(scene: Scene, layout: StageLayout): boolean {
  if (layout.rows) return layout.rows.fitsAll
  const [workloads, [worker]] = [workloadsOf(scene), scene.workers]
  const hasCard = ({ id, textWidth }: ChainOutline) =>
    (layout.chips.get(id)?.rect.width ?? 0) > textWidth
  if (!fits(scene, layout) || !workloads.every(hasCard)) return false
  if (scene.request?.targets[0] || !worker || !layout.machines.has(worker)) return true
  const proxies = scene.entryPoints?.[0] ? 1 : 0
  return gridCapacity(densestLines(workerBody(layout, worker))) >= workloads.length + proxies
}
