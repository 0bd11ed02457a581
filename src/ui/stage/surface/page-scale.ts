import type { FrameSize } from './surface-geometry'

const SCALE_MAX = 1.5
const COMFORT_HEIGHT = 560

/**
 * Returns the initial zoom of a scrolling stage. A stage with few items passes `comfortWidth`, the
 * width it needs, and is enlarged as far as the viewport allows. If `comfortWidth` is undefined,
 * only presenter scaling applies.
 */
export function pageScale(
  comfortWidth: number | undefined,
  { width, height, type }: FrameSize,
): number {
  if (comfortWidth === undefined) return type
  const fitting = Math.min(width / type / comfortWidth, height / type / COMFORT_HEIGHT)
  return type * Math.min(SCALE_MAX, Math.max(1, fitting))
}
