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
  { width, height, typeScale }: FrameSize,
): number {
  if (comfortWidth === undefined) return typeScale
  const fitting = Math.min(width / typeScale / comfortWidth, height / typeScale / COMFORT_HEIGHT)
  return typeScale * Math.min(SCALE_MAX, Math.max(1, fitting))
}
