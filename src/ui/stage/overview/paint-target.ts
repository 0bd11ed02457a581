import type { Viewport } from '@xyflow/react'
import type { Rect } from '../../base/rect'
import type { Palette } from '../../session/view/palette'

/**
 * The transform from stage pixels to screen pixels (`x`, `y`, `zoom`), and the size of the visible
 * area.
 */
export interface CanvasView extends Readonly<Viewport> {
  readonly width: number
  readonly height: number
}

export interface PaintTarget {
  readonly ctx: CanvasRenderingContext2D
  readonly palette: Palette
  readonly view: CanvasView
}

export function toScreen({ x, y, zoom }: Viewport, rect: Rect): Rect {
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

interface BoxStyle {
  readonly radius: number
  readonly fill?: string
  readonly stroke?: string
  /** Defaults to 1. */
  readonly lineWidth?: number
  /** The lengths of the outline's dashes and gaps. Undefined for a solid line. */
  readonly dash?: readonly number[]
}

/** Paints a rectangle with round corners, and leaves it as the context's current path. */
export function paintBox(
  { ctx }: PaintTarget,
  { x, y, width, height }: Rect,
  { radius, fill, stroke, lineWidth = 1, dash = [] }: BoxStyle,
): void {
  ctx.beginPath()
  if (radius < 2) ctx.rect(x, y, width, height)
  else ctx.roundRect(x, y, width, height, radius)
  if (fill) {
    ctx.fillStyle = fill
    ctx.fill()
  }
  if (!stroke) return
  ctx.strokeStyle = stroke
  ctx.lineWidth = lineWidth
  ctx.setLineDash(dash)
  ctx.stroke()
  ctx.setLineDash([])
}
