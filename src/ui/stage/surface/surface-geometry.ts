import { centre, type Rect } from '../../base/rect'
import type { Subject } from '../../session/ui-state'

/** The size and item positions that an arrangement passes to the surface, in stage pixels. */
export interface SurfaceGeometry {
  readonly width: number
  readonly height: number
  /**
   * The initial zoom, at which the whole stage or its full width is visible, in screen pixels per
   * stage pixel.
   */
  readonly scale: number
  /**
   * Returns the rectangles of all items that the arrow keys can reach, keyed by `data-subject`.
   * Computed lazily.
   */
  rects(): ReadonlyMap<string, Rect>
  /** Returns a subject's rectangle even if it has no entry in `rects`, as with a pod in a stack. */
  rectOf?(subject: Subject): Rect | undefined
}

/** The size of the stage's frame on the page, in screen pixels. */
export interface FrameSize {
  readonly width: number
  readonly height: number
  /** The factor by which presenter mode enlarges text. 1 outside presenter mode. */
  readonly typeScale: number
}

/** Returns the id of a subject as used in `data-subject`, such as `pod:default/web`. */
export function subjectId(subject: Subject): string {
  return `${subject.kind}:${subject.key}`
}

export type Direction = 'left' | 'right' | 'up' | 'down'

/** The distance added to items in another row, so that left and right prefer the same row. */
const OTHER_ROW_COST = 200

/**
 * Returns the nearest item in a direction, for arrow key navigation. Sideways distance counts
 * double, and an item above or below doesn't count as being to the right just because it is wider.
 * Undefined if there is none.
 */
export function neighbor<K>(
  rects: ReadonlyMap<K, Rect>,
  from: K,
  direction: Direction,
): K | undefined {
  const start = rects.get(from)
  if (!start) return undefined
  const origin = centre(start)
  const horizontal = direction === 'left' || direction === 'right'
  const sign = direction === 'right' || direction === 'down' ? 1 : -1
  let best: K | undefined
  let bestCost = Number.POSITIVE_INFINITY
  for (const [key, rect] of rects) {
    if (key === from) continue
    const candidate = centre(rect)
    const along = sign * (horizontal ? candidate.x - origin.x : candidate.y - origin.y)
    const sideways = Math.abs(horizontal ? candidate.y - origin.y : candidate.x - origin.x)
    const length = horizontal
      ? Math.min(start.width, rect.width)
      : Math.min(start.height, rect.height)
    if (along <= Math.max(2, length / 2)) continue
    const isInOtherRow = horizontal && sideways > Math.max(start.height, rect.height) / 2
    const cost = along + 2 * sideways + (isInOtherRow ? OTHER_ROW_COST : 0)
    if (cost < bestCost) {
      bestCost = cost
      best = key
    }
  }
  return best
}
