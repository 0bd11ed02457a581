import { useEffect, useState } from 'react'
import { isInteracting } from '../../session/refresh-rate'
import { type LocationCells, sameGrid } from './cell-allocator'

/**
 * The pod cells of one mounted machine. `detail` is the factor by which their content may shrink at
 * the current zoom.
 */
export interface VisibleLocation {
  readonly location: string
  readonly cells: LocationCells
  readonly detail: number
}

/**
 * The number of frames over which an update is spread, so that it completes before the next one.
 * Updates arrive less often while the user pans or zooms.
 */
const IDLE_FRAMES = 5
const INTERACTING_FRAMES = 6

/**
 * An update of the pod cells that is spread over several frames. `target` is the final state, and
 * `present` is the state currently rendered.
 */
export interface StagedUpdate {
  readonly target: readonly VisibleLocation[]
  readonly present: readonly VisibleLocation[]
}

/**
 * Applies pod changes to a few machines per frame, so that no frame takes long. Machines that
 * appear, disappear or move are updated immediately.
 */
export function usePaced(target: readonly VisibleLocation[]): readonly VisibleLocation[] {
  const [pace, setPace] = useState<StagedUpdate>({ target, present: target })
  const { present } = pace
  if (pace.target !== target) setPace(retarget(pace, target))
  useEffect(() => {
    if (present === target) return
    const changed = target.filter((location, i) => location !== present[i]).length
    const maxUpdates = Math.ceil(changed / (isInteracting() ? INTERACTING_FRAMES : IDLE_FRAMES))
    const frame = requestAnimationFrame(() =>
      setPace((now) => ({ ...now, present: advance(now.present, now.target, maxUpdates) })),
    )
    return () => cancelAnimationFrame(frame)
  }, [present, target])
  return present
}

/**
 * Sets the pod cells that an update leads to. Applies machine, grid and zoom changes at once, and
 * leaves pod changes to later frames.
 */
export function retarget(
  { present }: StagedUpdate,
  target: readonly VisibleLocation[],
): StagedUpdate {
  return { target, present: advance(present, target, 0) }
}

/**
 * Moves the rendered state toward `target` by updating the pods of at most `maxUpdates` changed
 * machines. The other changed machines keep their old pods.
 */
export function advance(
  rendered: readonly VisibleLocation[],
  target: readonly VisibleLocation[],
  maxUpdates: number,
): readonly VisibleLocation[] {
  if (rendered === target) return target
  const before = new Map(rendered.map((location) => [location.location, location]))
  let remaining = maxUpdates
  let complete = true
  const next = target.map((location) => {
    const old = before.get(location.location)
    if (!old || old.cells === location.cells || old.detail !== location.detail) return location
    if (!sameGrid(old.cells.grid, location.cells.grid)) return location
    if (remaining > 0) {
      remaining -= 1
      return location
    }
    complete = false
    return old
  })
  return complete ? target : next
}
