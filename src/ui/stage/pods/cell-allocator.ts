import { groupBy } from '#engine/std/group-by'
import type { Rect } from '../../base/rect'
import type { CellSize } from '../layout/cell-grid'
import {
  type CellGrid,
  cellRect,
  gridCapacity,
  masterGrid,
  stackGrid,
  tallGrid,
  waitingGrid,
  workerBody,
  workerGrid,
} from '../layout/cell-grid'
import { tierOf } from '../layout/component-slots'
import type { FineGrid } from '../layout/fine-grid'
import { Slots } from '../layout/slots'
import { type CellItem, stackPods } from '../layout/stacks'
import type { StageLayout } from '../layout/stage-layout'
import { RowCells } from '../rows/row-cells'
import {
  type LocationPods,
  MOVING_PODS_MAX,
  type PodIndex,
  type StagePod,
  WAITING,
} from './pod-index'

/** A cell on the stage, which shows one pod or a stack of pods. */
export interface Cell {
  /** The pod's `namespace/name`, or `stack:…` for several pods shown as a count. */
  readonly id: string
  readonly rect: Rect
  readonly scale: number
  readonly size: CellSize
  readonly pods: readonly StagePod[]
  /** The grid of pod squares inside a tall cell. Undefined for other cell sizes. */
  readonly squares?: FineGrid
  /**
   * The name of the owner of a stack's pods, or '' for the overflow stack. Undefined for a single
   * pod.
   */
  readonly name?: string
}

/** The cells of one location: a machine or the waiting area. */
export interface LocationCells {
  readonly cells: readonly Cell[]
  readonly byPod: ReadonlyMap<string, Cell>
  readonly stacked: boolean
}

export interface Cells {
  readonly locations: ReadonlyMap<string, LocationCells>
  /** True if any machine has stacked pods. */
  readonly stacked: boolean
  readonly podIndex: PodIndex
  /** Returns the cell that contains a pod. Undefined if the pod has no cell. */
  of(podKey: string): Cell | undefined
}

/**
 * The grid for a machine or the waiting area. `body` is set only for workers, whose
 * cell size can vary.
 */
interface Plan {
  readonly grid: CellGrid
  readonly body?: Rect
}

/**
 * The pods and stacks of a machine or the waiting area. They get positions only after all machines
 * are stacked, because crowded workers share one cell size.
 */
interface Stacked {
  readonly from: LocationPods
  readonly capacity: number
  readonly items: readonly CellItem[]
  readonly hasStacks: boolean
  readonly slots: Slots
}

interface Planned {
  readonly location: string
  readonly plan: Plan
  readonly stacked: Stacked
}

/** Returns whether the location is a worker with stacked pods. */
function isCrowded({ plan, stacked }: Planned): boolean {
  return plan.body !== undefined && stacked.hasStacks
}

interface LocationEntry {
  readonly stacked: Stacked
  readonly grid: CellGrid
  readonly result: LocationCells
}

/**
 * Assigns a cell to each pod, and remembers the assignment so that pods don't move between updates.
 */
export class CellAllocator {
  readonly #entries = new Map<string, LocationEntry>()
  /** The number of pods that each worker has cells for. */
  #room = 0
  /** The most pods that a worker has had lately. */
  #present = 0
  readonly #rowCells = new RowCells()
  /** The number of cells on workers with stacks. Stacking leaves fewer, so they can be larger. */
  #crowdedRoom = 0
  #podIndex: PodIndex | undefined
  #layout: StageLayout | undefined
  #cells: Cells | undefined

  /**
   * Returns the cells of all pods. Returns the previous result if `podIndex` and `layout` are
   * unchanged, and otherwise recomputes only the machines that changed.
   */
  arrange(podIndex: PodIndex, layout: StageLayout, masters: readonly string[]): Cells {
    if (this.#cells && podIndex === this.#podIndex && layout === this.#layout) return this.#cells
    const isNewLayout = layout !== this.#layout
    // The hysteresis of the cell sizes is for pods that come and go, not for resized cards.
    const isResized =
      layout.width !== this.#layout?.width ||
      layout.height !== this.#layout.height ||
      layout.machines.size !== this.#layout.machines.size
    if (isResized) this.#room = this.#present = this.#crowdedRoom = 0
    const plans = this.#plans(podIndex, layout, masters)
    const all: Planned[] = []
    for (const [location, pods] of podIndex.locations) {
      const plan = (!layout.rows || masters.includes(location)) && plans(location)
      if (plan)
        all.push({
          location,
          plan,
          stacked: this.#stack(pods, gridCapacity(plan.grid), { isNewLayout, isResized }),
        })
    }
    const crowdedPlan = this.#planCrowded(all.filter(isCrowded))
    const locations = new Map<string, LocationCells>()
    for (const planned of all) {
      const { body } = planned.plan
      const plan = body && isCrowded(planned) ? crowdedPlan(body) : planned.plan
      locations.set(planned.location, this.#assignCells(planned.stacked, plan))
    }
    const inRows = layout.rows ? this.#rowCells.arrange(podIndex, layout) : []
    for (const [location, cells] of groupBy(inRows, ({ pods }) => pods[0]!.location))
      locations.set(location, { cells, byPod: cellsByPod(cells), stacked: false })
    for (const location of this.#entries.keys())
      if (!locations.has(location)) this.#entries.delete(location)
    this.#podIndex = podIndex
    this.#layout = layout
    const of = (key: string) => locations.get(podIndex.pod(key)?.location ?? '')?.byPod.get(key)
    const stacked = all.some((planned) => planned.stacked.hasStacks && planned.location !== WAITING)
    this.#cells = { locations, stacked, podIndex, of }
    return this.#cells
  }

  #plans(
    podIndex: PodIndex,
    layout: StageLayout,
    masters: readonly string[],
  ): (location: string) => Plan | undefined {
    const isMaster = new Set(masters)
    let [maxPods, livePods] = [0, 0]
    for (const [location, { pods }] of podIndex.locations) {
      const rect = layout.machines.get(location)
      if (!rect || isMaster.has(location)) continue
      maxPods = Math.max(maxPods, pods.length)
      livePods += pods.filter(isLasting).length
    }
    // If a worker fails, the others share its pods, though not quite evenly.
    const { lefts, bottoms } = layout.workerGrid
    const others = Math.max(1, lefts.length * bottoms.length - 1)
    // A lesson's layout reserves no spare cell for a few pods, because that would often force a smaller cell size.
    const spare = layout.tiers && livePods <= others + 1 ? 0 : 1
    this.#room = steadyRoom(this.#room, Math.max(maxPods, Math.ceil(livePods / others) + spare))
    this.#present = steadyRoom(this.#present, maxPods)
    const needs = {
      present: this.#present,
      reserved: this.#room,
      allowsCubes: podIndex.count <= MOVING_PODS_MAX,
    }
    return (location) => {
      if (
        location === WAITING
          ? layout.waiting.height === 0
          : tierOf(layout, location)?.hasPods === false
      )
        return undefined
      if (location === WAITING) return { grid: waitingGrid(layout) }
      const rect = layout.machines.get(location)
      if (!rect) return undefined
      const columnsMax = layout.tiers && podIndex.locations.get(location)?.pods.length
      if (isMaster.has(location)) return { grid: masterGrid(rect, layout, columnsMax) }
      const body = workerBody(layout, location)
      return { grid: workerGrid(body, needs), body }
    }
  }

  /**
   * Plans one cell size for all workers with stacks: the largest that the fullest of them allows.
   */
  #planCrowded(crowded: readonly Planned[]): (body: Rect) => Plan {
    const items = crowded.map(({ stacked }) => stacked.items)
    const cells = Math.max(...items.map(({ length }) => length))
    const pods = Math.max(...items.flat().map((item) => item.pods.length))
    this.#crowdedRoom = steadyRoom(this.#crowdedRoom, cells)
    // Tall cells would move and enlarge the single pods of other workloads.
    const hasOnlyStacks = items.flat().every(({ name }) => name !== undefined)
    return (body) => {
      const grid = hasOnlyStacks && tallGrid(body, { cells, pods })
      return { grid: grid || stackGrid(body, this.#crowdedRoom), body }
    }
  }

  #stack(
    from: LocationPods,
    capacity: number,
    change: Record<'isNewLayout' | 'isResized', boolean>,
  ): Stacked {
    const { isNewLayout, isResized } = change
    const entry = this.#entries.get(from.location)
    const old = entry?.stacked
    if (old && old.from === from && old.capacity === capacity && !isNewLayout) return old
    const before = new Set<string>()
    for (const { id, name } of entry?.result.cells ?? [])
      if (name !== undefined && !isResized) before.add(id)
    const items = capacity === 0 ? [] : stackPods(from.pods, capacity, before)
    const hasStacks = items.some(({ name }) => name !== undefined)
    return { from, capacity, items, hasStacks, slots: old?.slots ?? new Slots() }
  }

  #assignCells(stacked: Stacked, { grid }: Plan): LocationCells {
    const { items, slots, from } = stacked
    const entry = this.#entries.get(from.location)
    if (entry && entry.stacked === stacked && sameGrid(entry.grid, grid)) return entry.result
    // A rollout leaves gaps where the old pods were, so its pods move up when it ends.
    for (const { id, pods } of entry?.stacked.items ?? [])
      if (pods[0]!.revision && !from.pods.some(({ revision }) => revision)) slots.release(id)
    slots.sync(items.map(({ id }) => id))
    slots.compact(gridCapacity(grid))
    const cells = items.map(({ id, pods, name }) => {
      const { scale, squares, size } = grid
      return { id, pods, name, size, scale, squares, rect: cellRect(grid, slots.get(id)!) }
    })
    const result = { cells, byPod: cellsByPod(cells), stacked: stacked.hasStacks }
    this.#entries.set(from.location, { stacked, grid, result })
    return result
  }
}

function cellsByPod(cells: readonly Cell[]): ReadonlyMap<string, Cell> {
  const byPod = new Map<string, Cell>()
  for (const cell of cells) for (const { key } of cell.pods) byPod.set(key, cell)
  return byPod
}

/** A Job's pods come and go, so they reserve no cells. */
const isLasting = ({ pod }: StagePod): boolean =>
  !pod.metadata.deletionTimestamp && (pod.spec?.restartPolicy ?? 'Always') === 'Always'

/** Returns the number of cells to plan for. It rises at once, but falls only when half of the cells are unused. */
const steadyRoom = (room: number, needed: number): number =>
  2 * needed <= room ? needed : Math.max(room, needed)

function sameGrid(a: CellGrid, b: CellGrid): boolean {
  return (
    a.x === b.x &&
    a.y === b.y &&
    a.columns === b.columns &&
    a.rows === b.rows &&
    a.width === b.width &&
    a.height === b.height &&
    a.squares?.pitch === b.squares?.pitch
  )
}
