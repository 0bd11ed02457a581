import type { Rect } from '../../base/rect'
import type { Palette } from '../../session/view/palette'

/**
 * The transform from stage pixels to screen pixels (`x`, `y`, `zoom`), and the size of the visible
 * area.
 */
export interface CanvasView {
  readonly x: number
  readonly y: number
  readonly zoom: number
  readonly width: number
  readonly height: number
}

export interface PaintTarget {
  readonly ctx: CanvasRenderingContext2D
  readonly palette: Palette
  readonly view: CanvasView
}

export function toScreen({ x, y, zoom }: CanvasView, rect: Rect): Rect {
  return {
    x: rect.x * zoom + x,
    y: rect.y * zoom + y,
    width: rect.width * zoom,
    height: rect.height * zoom,
  }
}

export function isVisible(view: CanvasView, { x, y, width, height }: Rect): boolean {
  return x < view.width && y < view.height && x + width > 0 && y + height > 0
}

export function traceBox(
  { ctx }: PaintTarget,
  { x, y, width, height }: Rect,
  radius: number,
): void {
  ctx.beginPath()
  if (radius < 2) ctx.rect(x, y, width, height)
  else ctx.roundRect(x, y, width, height, radius)
}
