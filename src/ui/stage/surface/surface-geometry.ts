import type { RequestOutcome, RequestRoute } from '#engine/lab/traffic/requests'
import { centre, type Point, type Rect } from '../../base/rect'
import type { DataSource } from '../../session/sources/derive'
import type { Subject } from '../../session/subject'

/** The size and item positions that an arrangement passes to the surface, in stage pixels. */
export interface SurfaceGeometry {
  readonly width: number
  readonly height: number
  /**
   * The initial zoom, at which the whole stage or its full width is visible, in screen pixels per
   * stage pixel.
   */
  readonly scale: number
  /** The lowest zoom, for a layout in which zooming out would show nothing more. Undefined for the default limit. */
  readonly zoomMin?: number | undefined
  /**
   * Returns the rectangles of all items that the arrow keys can reach, keyed by `data-subject`.
   * Computed lazily.
   */
  rects(): ReadonlyMap<string, Rect>
  /** Returns a subject's rectangle even if it has no entry in `rects`, as with a pod in a stack. */
  rectOf(subject: Subject): Rect | undefined
  /** The cards that the caption of a failed request must not cover. Undefined if the wires leave room for captions. */
  readonly cards?: readonly Rect[]
  /** The y coordinate at which a control plane decision is labeled. Undefined if the layout has no gap for that. */
  readonly laneY?: number | undefined
  /** The Visitors card, where a request from the internet starts. Undefined if there is none. */
  readonly visitors?: Rect
  /** Returns the wires that carry requests, keyed by id. Called in every frame that has dots. */
  edges?(): ReadonlyMap<string, StageEdge>
  /**
   * Returns the ids of the wires that a leg (one connection of a request) passes, in order. A failure is marked on the
   * last one. `outcome` is undefined if the path must not reveal it.
   */
  edgesOf?(route: RequestRoute, outcome?: RequestOutcome): readonly string[]
  /** The sources that `edges` and `edgesOf` read. Undefined if they change only with the geometry. */
  readonly edgeSources?: readonly DataSource[]
}

/** A wire that can carry requests. */
export interface StageEdge {
  readonly id: string
  /** A polyline in the direction of the requests. It is drawn with round corners. */
  readonly points: readonly Point[]
  /** Undefined for a wire that belongs to no app. */
  readonly hue?: number
  /** The center of the label with the request rate. Undefined for a wire without one. */
  readonly labelAt?: Point
  /** The center of a failed request's short caption. Defaults to `labelAt`, or else to the left of its cross mark. */
  readonly failureAt?: Point
  /** Where a failed request's long caption can begin, near each end of the wire. Undefined if only a word fits. */
  readonly captionsAt?: { readonly start: Point; readonly end: Point }
  /** Where a NetworkPolicy drops requests. Defaults to the wire's end. */
  readonly deniedAt?: Point
  /** Defined if the stage has many wires. This one then shows its details only while one of `ends` is selected. */
  readonly crowded?: { readonly ends: readonly Subject[] }
}

/** The size of the stage's frame on the page, in screen pixels. */
export interface FrameSize {
  readonly width: number
  readonly height: number
  /** The height that the surface has below the frame, such as for a legend. */
  readonly footerHeight?: number
  /** The factor by which presenter mode enlarges text. 1 outside presenter mode. */
  readonly typeScale: number
}

export { subjectId } from '../../session/subject'

/** Returns the subject of the stage item that contains an element. Undefined if none does. */
export function subjectAt(element: EventTarget | null): Subject | undefined {
  const item = element instanceof Element ? element.closest('.stage [data-subject]') : null
  const [kind, ...key] = item?.getAttribute('data-subject')?.split(':') ?? []
  return kind ? ({ kind, key: key.join(':') } as Subject) : undefined
}

export type ArrowDirection = 'left' | 'right' | 'up' | 'down'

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
  direction: ArrowDirection,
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
