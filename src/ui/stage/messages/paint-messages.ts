import type { Palette } from '../../base/theme/palette'
import type { View } from '../overview/paint-overview'
import { lookOf } from './kinds'
import type { DrawnMessage } from './message-book'
import { type MessagePath, pointAt } from './message-path'

const RADIUS = 5.5
const WAY_ALPHA = 0.3

/** An animated message together with its path. */
export interface Placed {
  readonly drawn: DrawnMessage
  readonly path: MessagePath
}

/** Paints messages and their paths, in screen pixels. */
export function paintMessages(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  { view, placed }: { readonly view: View; readonly placed: readonly Placed[] },
): void {
  ctx.clearRect(0, 0, view.width, view.height)
  const ways = new Set<string>()
  for (const { drawn, path } of placed) {
    const { from, to, kind } = drawn.message
    const way = [from, to].sort().join(' ') + kind
    if (path.onWire || ways.has(way)) continue
    ways.add(way)
    paintWay(ctx, view, path, palette[lookOf(kind).color])
  }
  for (const { drawn, path } of placed) {
    const { message, part, lostMs } = drawn
    const at = pointAt(path, part)
    const x = at.x * view.zoom + view.x
    const y = at.y * view.zoom + view.y
    if (lostMs > 0) paintCross(ctx, palette, x, y)
    else paintSign(ctx, palette, { kind: message.kind, x, y, angle: at.angle })
  }
}

function paintWay(
  ctx: CanvasRenderingContext2D,
  { x, y, zoom }: View,
  { points, curved }: MessagePath,
  color: string,
): void {
  const seen = points.map((point) => ({ x: point.x * zoom + x, y: point.y * zoom + y }))
  ctx.globalAlpha = WAY_ALPHA
  ctx.strokeStyle = color
  ctx.lineWidth = 1.5
  ctx.beginPath()
  const [a, b, c] = seen
  if (curved && a && b && c) {
    ctx.moveTo(a.x, a.y)
    ctx.quadraticCurveTo(b.x, b.y, c.x, c.y)
  } else for (const point of seen) ctx.lineTo(point.x, point.y)
  ctx.stroke()
  ctx.globalAlpha = 1
}

interface Sign {
  readonly kind: DrawnMessage['message']['kind']
  readonly x: number
  readonly y: number
  readonly angle: number
}

function paintSign(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  { kind, x, y, angle }: Sign,
): void {
  const look = lookOf(kind)
  const turn = kind === 'api' ? angle : 0
  ctx.beginPath()
  if (look.shape.length === 0) ctx.arc(x, y, RADIUS, 0, Math.PI * 2)
  for (const [dx, dy] of look.shape) {
    const px = (dx * Math.cos(turn) - dy * Math.sin(turn)) * RADIUS
    const py = (dx * Math.sin(turn) + dy * Math.cos(turn)) * RADIUS
    ctx.lineTo(x + px, y + py)
  }
  ctx.closePath()
  ctx.lineWidth = 5
  ctx.strokeStyle = palette.surface
  ctx.stroke()
  ctx.fillStyle = look.hollow ? palette.surface : palette[look.color]
  ctx.fill()
  ctx.lineWidth = 2
  ctx.strokeStyle = palette[look.color]
  ctx.stroke()
}

function paintCross(ctx: CanvasRenderingContext2D, palette: Palette, x: number, y: number): void {
  ctx.beginPath()
  ctx.moveTo(x - 6, y - 6)
  ctx.lineTo(x + 6, y + 6)
  ctx.moveTo(x + 6, y - 6)
  ctx.lineTo(x - 6, y + 6)
  ctx.lineCap = 'round'
  ctx.lineWidth = 6
  ctx.strokeStyle = palette.surface
  ctx.stroke()
  ctx.lineWidth = 3
  ctx.strokeStyle = palette.red
  ctx.stroke()
  ctx.lineCap = 'butt'
}
