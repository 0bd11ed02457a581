import { contains, type Rect } from '../../base/rect'
import { providerSubject } from '../../kinds/cluster/provider'
import { kindTitle, subjectOfPath } from '../../session/objects/object-path'
import type { PlacedDisks } from '../layout/disk-row'
import { type FineGrid, fineGrid, roundUpToStep, squareAt } from '../layout/fine-grid'
import { CARD_PADDING } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import type { PlaneLabels } from '../planes/plane-labels'
import type { Cells } from '../pods/cell-allocator'
import { type StagePod, WAITING } from '../pods/pod-index'
import { type StageModel, serviceRowSubject } from '../stage-model'
import { subjectId } from '../surface/surface-geometry'
import type { MachineSummary } from './machine-summaries'

/**
 * The ready and total endpoint counts of a Service. For an Ingress or Gateway, the counts are of
 * its backend Services, and `ready` is 0 until it has an address.
 */
export interface OverviewService {
  readonly key: string
  readonly ready: number
  readonly total: number
  /** True if the user may not list the Service's EndpointSlices. */
  readonly isUnknown?: boolean
}

/** All the data needed to paint the overview. */
export interface OverviewScene {
  readonly model: StageModel
  readonly layout: StageLayout
  readonly cells: Cells
  readonly summaries: ReadonlyMap<string, MachineSummary>
  readonly services: ReadonlyMap<string, OverviewService>
  /** The short name, `ready/desired` count and hue of each workload's chip, by subject id. */
  readonly progress: {
    readonly [id: string]: { readonly name: string; readonly count: string; readonly hue: number }
  }
  /** The number of workloads and other objects whose cards don't fit on the stage. */
  readonly hiddenChains: number
  readonly disks: PlacedDisks
  /** The text of the waiting area while no pod is pending. */
  readonly emptyText: string
  /** The text of a real cluster's control plane. */
  readonly controlPlaneText: string
  readonly planes: PlaneLabels
  readonly grids: OverviewGrids
}

/**
 * The positions of pods in the overview: their regular cells, or a finer grid on the same card if
 * it is crowded.
 */
export interface OverviewGrids {
  /** Identifies the grid geometry. A different id means that even unchanged pods may have moved. */
  readonly id: string
  /** The height of a worker card's header, in stage pixels. */
  readonly head: number
  rectOf(pod: StagePod, slot: number): Rect | undefined
}

/** The minimum height of a pod cell that can hold a label, in screen pixels. */
export const LABELED_MIN = 11
/** The header height of a crowded worker card: just enough for its name. */
const CROWDED_HEAD = 44
const PADDING = 8

export function overviewGrids(
  cells: Cells,
  layout: StageLayout,
  masters: readonly string[],
): OverviewGrids {
  const isMaster = new Set(masters)
  const fine = fineGrids(cells, layout, isMaster)
  const isFine = cells.stacked || !areLegible(cells, layout.scale, isMaster)
  // The overview draws pending pods side by side, even if the cards collapse them into one cell.
  const isWaitingFine = cells.locations.get(WAITING)?.stacked ?? false
  const isFineAt = (location: string) => (location === WAITING ? isWaitingFine : isFine)
  return {
    id: `${isFine} ${isWaitingFine} ${isFine || isWaitingFine ? fine.id : ''}`,
    head: isFine ? CROWDED_HEAD : layout.workerHead,

    rectOf: (pod, slot) => {
      return isFineAt(pod.location) ? fine.rectOf(pod, slot) : cells.of(pod.key)?.rect
    },
  }
}

/**
 * Returns whether the workers' pod cells are tall enough for labels when the whole stage is in
 * view.
 */
function areLegible({ locations }: Cells, scale: number, isMaster: ReadonlySet<string>): boolean {
  for (const [location, { cells }] of locations) {
    if (cells[0] && location !== WAITING && !isMaster.has(location))
      return cells[0].rect.height * scale >= LABELED_MIN
  }
  return true
}

function fineGrids(
  { podIndex }: Cells,
  layout: StageLayout,
  isMaster: ReadonlySet<string>,
): Pick<OverviewGrids, 'id' | 'rectOf'> {
  let maxSlots = 1
  for (const [location, { slots }] of podIndex.locations) {
    if (location !== WAITING && !isMaster.has(location))
      maxSlots = Math.max(maxSlots, (slots.at(-1) ?? 0) + 1)
  }
  const slots = roundUpToStep(maxSlots)
  const waiting = podIndex.locations.get(WAITING)?.slots.at(-1) ?? 0
  const waitingSlots = Math.max(WAITING_SLOTS_MIN, roundUpToStep(waiting + 1))
  const gridCache = new Map<string, FineGrid>()
  return {
    id: `${slots} ${waitingSlots}`,
    rectOf(pod, slot) {
      const body = bodyOf(pod.location, layout, isMaster.has(pod.location))
      if (!body) return undefined
      const count = pod.location === WAITING ? waitingSlots : slots
      // Limit the width, so that no square is taller than the area.
      const width = Math.min(body.width, count * body.height)
      const size = `${Math.round(body.width)}×${Math.round(body.height)}×${count}`
      let grid = gridCache.get(size)
      if (!grid) {
        grid = fineGrid(width, body.height, count)
        gridCache.set(size, grid)
      }
      const square = squareAt(grid, slot)
      if (square.y + square.height > body.height + 0.01) return undefined
      return { ...square, x: body.x + square.x, y: body.y + square.y }
    },
  }
}

const WAITING_SLOTS_MIN = 12
/** The height of the line that counts the pending pods, above their fine grid. */
export const WAITING_LABEL_HEIGHT = 18

/** Returns the area of a card, or of the waiting area, that is available for pods. */
function bodyOf(location: string, layout: StageLayout, isMaster: boolean): Rect | undefined {
  const { magnification: m, waiting } = layout
  if (location === WAITING) {
    const top = WAITING_LABEL_HEIGHT * m
    return { ...waiting, y: waiting.y + top, height: waiting.height - top }
  }
  const card = layout.machines.get(location)
  if (!card) return undefined
  const head = isMaster ? layout.masterHead * m : CROWDED_HEAD
  const side = isMaster ? CARD_PADDING * m : PADDING
  const height = card.height - head - (isMaster ? 0 : PADDING)
  return { x: card.x + side, y: card.y + head, width: card.width - 2 * side, height }
}

/**
 * Hit test: returns the subject id of the item at a point in stage pixels. Undefined if none is
 * there.
 */
export function overviewIdAt(scene: OverviewScene, x: number, y: number): string | undefined {
  const { layout, cells, grids, model } = scene
  for (const [key, rect] of layout.services) {
    if (contains(rect, x, y)) return subjectId(serviceRowSubject(key))
  }
  for (const [id, { rect }] of layout.chips) if (contains(rect, x, y)) return id
  for (const [id, { rect, button }] of scene.disks) if (!button && contains(rect, x, y)) return id
  if (contains(layout.provider, x, y)) return subjectId(providerSubject)
  const location = contains(layout.waiting, x, y)
    ? WAITING
    : [...layout.machines].find(([, rect]) => contains(rect, x, y))?.[0]
  if (location === undefined) return undefined
  const pods = cells.podIndex.locations.get(location)
  const index = pods?.pods.findIndex((pod, position) => {
    return contains(grids.rectOf(pod, pods.slots[position]!), x, y)
  })
  if (pods && index !== undefined && index >= 0) return `pod:${pods.pods[index]!.key}`
  return location === WAITING || model.clients.includes(location)
    ? undefined
    : `machine:${location}`
}

/**
 * Returns the rectangle of the item with the given subject id. Undefined if the overview doesn't
 * show it.
 */
export function overviewRect(scene: OverviewScene, id: string): Rect | undefined {
  const { layout, cells, grids } = scene
  const key = id.slice(id.indexOf(':') + 1)
  if (id.startsWith('machine:')) return layout.machines.get(key)
  if (layout.chips.has(id)) return layout.chips.get(id)?.rect
  if (scene.disks.has(id)) return scene.disks.get(id)?.rect
  if (/^(service|object):/.test(id)) return layout.services.get(key)
  if (id === subjectId(providerSubject)) return layout.provider
  const pod = cells.podIndex.pod(key)
  const location = pod && cells.podIndex.locations.get(pod.location)
  const index = location?.pods.indexOf(pod!) ?? -1
  return pod && location && index >= 0 ? grids.rectOf(pod, location.slots[index]!) : undefined
}

/**
 * Returns the rectangles of all items that the arrow keys can reach in the overview, keyed by
 * subject id.
 */
export function overviewRects(scene: OverviewScene): ReadonlyMap<string, Rect> {
  const { layout, model, cells, grids } = scene
  const rects = new Map<string, Rect>()
  for (const id of [...model.balancers, ...model.masters, ...model.etcd, ...model.workers]) {
    const rect = layout.machines.get(id)
    if (rect) rects.set(`machine:${id}`, { ...rect, height: Math.min(rect.height, grids.head) })
  }
  for (const { pods, slots } of cells.podIndex.locations.values()) {
    pods.forEach((pod, index) => {
      const rect = grids.rectOf(pod, slots[index]!)
      if (rect) rects.set(`pod:${pod.key}`, rect)
    })
  }
  for (const [key, rect] of layout.services) rects.set(subjectId(serviceRowSubject(key)), rect)
  for (const [id, { rect }] of layout.chips) rects.set(id, rect)
  for (const [id, { rect, button }] of scene.disks) if (!button) rects.set(id, rect)
  if (layout.provider) rects.set(subjectId(providerSubject), layout.provider)
  return rects
}

/** Describes the item with the given subject id, for tooltips and screen readers. */
export function describeOverviewItem(scene: OverviewScene, id: string): string {
  const key = id.slice(id.indexOf(':') + 1)
  if (id.startsWith('machine:')) {
    const summary = scene.summaries.get(key)
    const count = scene.cells.podIndex.locations.get(key)?.pods.length ?? 0
    const pods = summary?.role === 'worker' ? ` ${count} pods.` : ''
    return summary
      ? `Machine ${key}, ${summary.role}. ${summary.view.sentence}${pods}`
      : `Machine ${key}`
  }
  if (id === subjectId(providerSubject)) return 'Cloud provider'
  if (id.startsWith('deployment:')) return kindTitle({ kind: 'deployment', key })
  if (id.startsWith('object:')) {
    const title = kindTitle(subjectOfPath(key))
    if (scene.layout.chips.has(id)) return title
    const disk = scene.disks.get(id)?.disks[0]
    if (disk) return `${title}. ${disk.sentence}`
    return scene.services.get(key)?.ready ? title : `${title}, no address`
  }
  if (id.startsWith('service:')) {
    const service = scene.services.get(key)
    return `Service ${key}, ${service?.ready ?? 0} of ${service?.total ?? 0} endpoints ready`
  }
  const pod = scene.cells.podIndex.pod(key)
  return pod ? `Pod ${key}, ${pod.view.word}. ${pod.view.sentence}` : `Pod ${key}`
}
