import type { DiskItem } from '../../kinds/storage/disks'
import { useValue } from '../../session/sources/hooks'
import { type PlacedDisks, placeDisks } from '../layout/disk-row'
import type { StageLayout } from '../layout/stage-layout'
import { placeRowDisks } from '../rows/row-cells'
import { type StageContextValue, useStageContext } from '../stage-context'

/** The latest placement for each layout. The overview repaints its disks when the identity changes. */
const placements = new WeakMap<StageLayout, { disks: readonly DiskItem[]; placed: PlacedDisks }>()

export function placedDisksOf({ views, layout }: StageContextValue): PlacedDisks {
  const disks = views.disks.get()
  if (layout.rows) return placeRowDisks(disks, layout, views.podIndex.get())
  const latest = placements.get(layout)
  if (latest?.disks === disks) return latest.placed
  const placed = placeDisks(disks, layout, views.workers.get())
  placements.set(layout, { disks, placed })
  return placed
}

/** Returns the disks' cards, and re-renders whenever a disk changes. */
export function usePlacedDisks(): PlacedDisks {
  const stage = useStageContext()
  useValue(stage.views.disks)
  // In the layout with a row for each workload, a disk's position depends on its pod's.
  useValue<unknown>(stage.layout.rows ? stage.views.podIndex : stage.views.disks)
  return placedDisksOf(stage)
}
