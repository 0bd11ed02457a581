import type { Rect } from '../../base/rect'
import type { CellSize } from '../../marks/pod-name'
import {
  type CellGrid,
  cellRect,
  chooseCellSize,
  gridCapacity,
  masterGrid,
  type RowSize,
  tallGrid,
  waitingGrid,
  workerGrid,
} from '../layout/cell-grid'
import type { FineGrid } from '../layout/fine-grid'
import { Slots } from '../layout/slots'
import { type CellItem, stackPods } from '../layout/stacks'
import { LINE_HEIGHT, MASTER_HEAD, type StageLayout } from '../layout/stage-layout'
import { type Board, type BoardPlace, type BoardPod, WAITING } from './pod-board'

/** A cell on the stage, which shows one pod or a stack of pods. */
export interface Cell {
  /** The pod's key, or `stack:…` for a stack. */
  readonly id: string
  /** The cell's index in the grid of its machine or of the waiting area. */
  readonly slot: number
  readonly rect: Rect
  readonly scale: number
  readonly size: CellSize
  readonly pods: readonly BoardPod[]
  /** The grid of pod squares inside a tall cell. Undefined for other cell sizes. */
  readonly squares?: FineGrid
  /**
   * The name of the owner of a stack's pods, or '' for the overflow stack. Undefined for a single
   * pod.
   */
  readonly name?: string
}

/** The cells of one place: a machine or the waiting area. */
export interface PlaceCells {
  readonly grid: CellGrid
  readonly cells: readonly Cell[]
  readonly byPod: ReadonlyMap<string, Cell>
  readonly stacked: boolean
}

export interface Cells {
  readonly places: ReadonlyMap<string, PlaceCells>
  /** True if any machine has stacked pods. */
  readonly stacked: boolean
  readonly board: Board
  /** Returns the cell that contains a pod. Undefined if the pod has no cell. */
  of(podKey: string): Cell | undefined
}

/**
 * The grid and cell size for a machine or the waiting area. `card` is set only for workers, whose
 * cell size can vary.
 */
interface Plan {
  readonly grid: CellGrid
  readonly size: CellSize
  readonly card?: Rect
}

/**
 * The pods and stacks of a machine or the waiting area. They get positions only after all machines
 * are stacked, because crowded workers share one cell size.
 */
interface Stacked {
  readonly from: BoardPlace
  readonly capacity: number
  readonly items: readonly CellItem[]
  readonly hasStacks: boolean
  readonly slots: Slots
}

interface Planned {
  readonly place: string
  readonly plan: Plan
  readonly stacked: Stacked
}

/** Returns whether the place is a worker with stacked pods. */
function isCrowded({ plan, stacked }: Planned): boolean {
  return plan.card !== undefined && stacked.hasStacks
}

interface Kept {
  readonly stacked: Stacked
  readonly grid: CellGrid
  readonly result: PlaceCells
}

/**
 * Assigns a cell to each pod, and remembers the assignment so that pods don't move between updates.
 */
export class CellBook {
  readonly #kept = new Map<string, Kept>()
  #size: RowSize | undefined
  /** The cell size on workers with stacks. Stacking leaves fewer cells, so they can be larger. */
  #crowdedSize: RowSize | undefined
  #board: Board | undefined
  #layout: StageLayout | undefined
  #cells: Cells | undefined

  /**
   * Returns the cells of all pods. Returns the previous result if `podIndex` and `layout` are
   * unchanged, and otherwise recomputes only the machines that changed.
   */
  arrange(board: Board, layout: StageLayout, masters: readonly string[]): Cells {
    if (this.#cells && board === this.#board && layout === this.#layout) return this.#cells
    const fresh = layout !== this.#layout
    const plans = this.#plans(board, layout, masters)
    const all: Planned[] = []
    for (const [place, pods] of board.places) {
      const plan = plans(place)
      if (plan)
        all.push({ place, plan, stacked: this.#stack(pods, gridCapacity(plan.grid), fresh) })
    }
    const crowdedPlan = this.#planCrowded(all.filter(isCrowded), layout)
    const places = new Map<string, PlaceCells>()
    for (const one of all) {
      const { card } = one.plan
      const plan = card && isCrowded(one) ? crowdedPlan(card) : one.plan
      places.set(one.place, this.#place(one.stacked, plan))
    }
    for (const place of this.#kept.keys()) if (!places.has(place)) this.#kept.delete(place)
    this.#board = board
    this.#layout = layout
    const of = (key: string) => places.get(board.pod(key)?.place ?? '')?.byPod.get(key)
    const stacked = all.some((one) => one.stacked.hasStacks && one.place !== WAITING)
    this.#cells = { places, stacked, board, of }
    return this.#cells
  }

  #plans(
    board: Board,
    layout: StageLayout,
    masters: readonly string[],
  ): (place: string) => Plan | undefined {
    const isMaster = new Set(masters)
    let most = 0
    let card: Rect | undefined
    for (const [place, { pods }] of board.places) {
      const rect = layout.machines.get(place)
      if (!rect || isMaster.has(place)) continue
      most = Math.max(most, pods.length)
      card = rect
    }
    const size = (card && chooseCellSize(card, most, this.#size, layout.minTextSize)) ?? this.#size
    this.#size = size
    return (place) => {
      if (place === WAITING) return { grid: waitingGrid(layout), size: 'small' }
      const rect = layout.machines.get(place)
      if (!rect) return undefined
      if (isMaster.has(place)) return masterPlan(rect, layout.magnification)
      return workerPlan(rect, size ?? 'small', layout.minTextSize)
    }
  }

  /**
   * Plans one cell size for all workers with stacks: the largest that the fullest of them allows.
   */
  #planCrowded(crowded: readonly Planned[], { minTextSize }: StageLayout): (card: Rect) => Plan {
    const first = crowded[0]?.plan.card
    const items = crowded.map(({ stacked }) => stacked.items)
    const cells = Math.max(...items.map(({ length }) => length))
    const pods = Math.max(...items.flat().map((item) => item.pods.length))
    this.#crowdedSize = first && chooseCellSize(first, cells, this.#crowdedSize, minTextSize)
    const size = this.#crowdedSize ?? 'small'
    return (card) => {
      const grid = tallGrid(card, { cells, pods }, minTextSize)
      return grid ? { grid, size: 'tall', card } : workerPlan(card, size, minTextSize)
    }
  }

  #stack(from: BoardPlace, capacity: number, fresh: boolean): Stacked {
    const kept = this.#kept.get(from.place)
    const old = kept?.stacked
    if (old && old.from === from && old.capacity === capacity && !fresh) return old
    const before = new Set<string>()
    for (const { id, name } of kept?.result.cells ?? []) if (name !== undefined) before.add(id)
    const items = capacity === 0 ? [] : stackPods(from.pods, capacity, before)
    const hasStacks = items.some(({ name }) => name !== undefined)
    return { from, capacity, items, hasStacks, slots: old?.slots ?? new Slots() }
  }

  #place(stacked: Stacked, { grid, size }: Plan): PlaceCells {
    const { items, slots, from } = stacked
    const kept = this.#kept.get(from.place)
    if (kept && kept.stacked === stacked && sameGrid(kept.grid, grid)) return kept.result
    slots.sync(items.map(({ id }) => id))
    slots.compact(gridCapacity(grid))
    const cells = items.map(({ id, pods, name }) => {
      const slot = slots.get(id)!
      const { scale, squares } = grid
      return { id, slot, pods, name, size, scale, squares, rect: cellRect(grid, slot) }
    })
    const byPod = new Map<string, Cell>()
    for (const cell of cells) for (const { key } of cell.pods) byPod.set(key, cell)
    const result = { grid, cells, byPod, stacked: stacked.hasStacks }
    this.#kept.set(from.place, { stacked, grid, result })
    return result
  }
}

function masterPlan(card: Rect, magnified: number): Plan {
  const lines = Math.floor((card.height / magnified - MASTER_HEAD) / LINE_HEIGHT)
  return { grid: masterGrid(card, Math.max(0, lines), magnified), size: 'small' }
}

function workerPlan(card: Rect, size: RowSize, text?: number): Plan {
  return { grid: workerGrid(card, size, text), size, card }
}

export function sameGrid(a: CellGrid, b: CellGrid): boolean {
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
