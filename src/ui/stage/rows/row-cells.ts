// Places each pod and disk where its workload's row crosses its worker's column.

import { groupBy } from '#engine/std/group-by'
import type { Rect } from '../../base/rect'
import type { DiskItem } from '../../kinds/storage/disks'
import type { CellSize } from '../layout/cell-grid'
import { cellSizeOf } from '../layout/cell-grid'
import type { PlacedDisks } from '../layout/disk-row'
import { Slots } from '../layout/slots'
import { type CellItem, stackPods } from '../layout/stacks'
import type { StageLayout } from '../layout/stage-layout'
import { type PodIndex, type StagePod, WAITING } from '../pods/pod-index'
import { type PlacedRow, shareLabel } from './row'

type Cell = CellItem & { readonly rect: Rect; readonly scale: 1; readonly size: CellSize }

const PADDING = 6
const GAP = 3
const DISK_WIDTH = 24
/** The widths of a cell with only a cube, and with all its text. */
const CELL_WIDTH = { min: 20, max: 240 }

/** Returns the area where a workload's row crosses a worker's column. Undefined if `location` isn't a worker. */
function crossing(layout: StageLayout, { label }: PlacedRow, location: string): Rect | undefined {
  const card = layout.machines.get(location)
  if (card?.y !== layout.workersTop) return undefined
  return { ...label, x: card.x + PADDING, width: card.width - 2 * PADDING }
}

const hasClaim = ({ pod }: StagePod) =>
  pod.spec.volumes?.some((one) => one.persistentVolumeClaim ?? one.ephemeral)

/** Places the pods in the rows. It remembers their slots, so that no pod moves when its neighbor is deleted. */
export class RowCells {
  #slots = new Map<string, Slots>()

  /** Returns the cells of the rows in view. */
  arrange(podIndex: PodIndex, layout: StageLayout): readonly Cell[] {
    const { shown, rowOf } = layout.rows!
    const before = this.#slots
    this.#slots = new Map()
    const all = [...podIndex.locations.values()].flatMap(({ pods }) => pods)
    return [...groupBy(all, ({ pod }) => rowOf(pod))].flatMap(([id, pods]) => {
      const row = shown.get(id)
      if (!row) return []
      // Reserve room for the pods that each worker would have if one of the workers failed.
      const others = Math.max(1, layout.workerGrid.lefts.length - 1)
      const wanted = row.replicas ?? 1
      const reserved = Math.max(Math.min(2, wanted), Math.ceil(wanted / others))
      const diskRoom = pods.some(hasClaim) ? DISK_WIDTH + GAP : 0
      const byLocation = groupBy(pods, ({ location }) => location)
      const cells = [...byLocation].flatMap(([location, own]) => {
        const area = crossing(layout, row, location)
        if (!area) return []
        const slots = before.get(id + location) ?? new Slots()
        this.#slots.set(id + location, slots)
        const rest = { ...area, x: area.x + diskRoom, width: area.width - diskRoom }
        // A worker's only pod gets the full width for its name, instead of leaving room for a second pod.
        const isLone = own.length === 1 && wanted <= others + 1
        return fill(rest, own, { slots, reserved: isLone ? 1 : reserved, id })
      })
      const waiting = byLocation.get(WAITING)
      if (!waiting) return cells
      return [...cells, cellOf(stackPods(waiting, 1, new Set())[0]!, shareLabel(row).pending, id)]
    })
  }
}

/** Creates a cell. A stack (pods shown as a count) can have the same id in several rows, so the row's id is added. */
function cellOf(item: CellItem, rect: Rect, row: string): Cell {
  return {
    ...item,
    id: item.name === undefined ? item.id : `${item.id} ${row}`,
    rect,
    scale: 1,
    size: cellSizeOf(rect),
  }
}

/** Places one workload's pods on one worker: with their names, as bare cube icons or as a count, as room allows. */
function fill(
  area: Rect,
  pods: readonly StagePod[],
  { slots, reserved, id }: { slots: Slots; reserved: number; id: string },
): readonly Cell[] {
  const capacity = Math.max(1, Math.floor((area.width + GAP) / (CELL_WIDTH.min + GAP)))
  const isStacked = pods.length > capacity
  const items = stackPods(
    pods,
    isStacked ? Math.max(1, Math.floor(capacity / 3)) : capacity,
    new Set(),
  )
  const columns = Math.max(items.length, isStacked ? 1 : Math.min(capacity, reserved))
  slots.sync(items.map((item) => item.id))
  slots.compact(columns)
  const step = Math.min(CELL_WIDTH.max + GAP, (area.width + GAP) / columns)
  const last = Math.max(...items.map((item) => slots.get(item.id)!))
  return items.map((item) => {
    const slot = slots.get(item.id)!
    // A pod that isn't ready uses the spare room for its state.
    const grows = slot === last && item.pods[0]!.view.state !== 'ready'
    const width = grows ? Math.min(CELL_WIDTH.max, area.width - slot * step) : step - GAP
    return cellOf(item, { ...area, x: area.x + slot * step, width }, id)
  })
}

/** Places each disk left of a pod that uses it, on the worker that has it. Other disks get no card. */
export function placeRowDisks(
  disks: readonly DiskItem[],
  layout: StageLayout,
  podIndex: PodIndex,
): PlacedDisks {
  const { shown, rowOf } = layout.rows!
  const placed = disks.flatMap((disk) => {
    const user = disk.pods.map(podIndex.pod).find((one) => one && one.location !== WAITING)
    const [row, worker] = [user && shown.get(rowOf(user.pod)), disk.node ?? user?.location ?? '']
    const area = row && crossing(layout, row, worker)
    return area
      ? { disk, worker, id: `disks:${worker} ${row.id}`, rect: { ...area, width: DISK_WIDTH } }
      : []
  })
  return new Map(
    [...groupBy(placed, ({ id }) => id)].map(([id, group]) => {
      const { disk, rect, worker } = group[0]!
      const card = { rect, worker, disks: group.map((one) => one.disk) }
      return group[1] ? [`button:${id}`, { ...card, button: id }] : [`object:${disk.path}`, card]
    }),
  )
}
