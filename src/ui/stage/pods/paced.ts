import { useEffect, useState } from 'react'
import { isInteracting } from '../../session/refresh-rate'
import { type PlaceCells, sameGrid } from './cell-allocator'

/** The pod cells of one mounted machine, with the detail factor at which they are drawn. */
export interface VisiblePlace {
  readonly place: string
  readonly cells: PlaceCells
  readonly detail: number
}

/**
 * The number of frames over which an update is spread, so that it completes before the next one.
 * Updates arrive less often while the user pans or zooms.
 */
const IDLE_FRAMES = 5
const INTERACTING_FRAMES = 6

/**
 * An update in progress: `target` is the final state, and `present` is the state currently
 * rendered.
 */
export interface StagedUpdate {
  readonly target: readonly VisiblePlace[]
  readonly present: readonly VisiblePlace[]
}

/**
 * Applies pod changes to a few machines per frame, so that no frame takes long. Machines that
 * appear, disappear or move are updated immediately.
 */
export function usePaced(target: readonly VisiblePlace[]): readonly VisiblePlace[] {
  const [pace, setPace] = useState<StagedUpdate>({ target, present: target })
  const { present } = pace
  if (pace.target !== target) setPace(retarget(pace, target))
  useEffect(() => {
    if (present === target) return
    const changed = target.filter((place, i) => place !== present[i]).length
    const maxUpdates = Math.ceil(changed / (isInteracting() ? INTERACTING_FRAMES : IDLE_FRAMES))
    const frame = requestAnimationFrame(() =>
      setPace((now) => ({ ...now, present: advance(now.present, now.target, maxUpdates) })),
    )
    return () => cancelAnimationFrame(frame)
  }, [present, target])
  return present
}

/** Sets a new target state, and applies only the changes that must not be delayed. */
export function retarget({ present }: StagedUpdate, target: readonly VisiblePlace[]): StagedUpdate {
  return { target, present: advance(present, target, 0) }
}

/**
 * Moves the rendered state toward `target` by updating the pods of at most `maxUpdates` changed
 * machines. The other changed machines keep their old pods.
 */
export function advance(
  rendered: readonly VisiblePlace[],
  target: readonly VisiblePlace[],
  maxUpdates: number,
): readonly VisiblePlace[] {
  if (rendered === target) return target
  const before = new Map(rendered.map((place) => [place.place, place]))
  let remaining = maxUpdates
  let complete = true
  const next = target.map((place) => {
    const old = before.get(place.place)
    if (!old || old.cells === place.cells || old.detail !== place.detail) return place
    if (!sameGrid(old.cells.grid, place.cells.grid)) return place
    if (remaining > 0) {
      remaining -= 1
      return place
    }
    complete = false
    return old
  })
  return complete ? target : next
}
