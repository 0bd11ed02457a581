import type { Palette } from '../../base/theme/palette'
import type { CanvasView } from '../overview/paint-target'
import type { DrawnMessage } from './in-flight-messages'
import { messageKindStyle } from './kinds'
import { type MessagePath, pointAt } from './message-path'

const RADIUS = 5.5
const PATH_ALPHA = 0.3

/** An animated message together with its path. */
export interface RoutedMessage {
  readonly drawn: DrawnMessage
  readonly path: MessagePath
}

/** Paints messages and their paths, in screen pixels. */
export function paintMessages(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  { view, routed }: { readonly view: CanvasView; readonly routed: readonly RoutedMessage[] },
): void {
  ctx.clearRect(0, 0, view.width, view.height)
  const paintedPaths = new Set<string>()
  for (const { drawn, path } of routed) {
    const { from, to, kind } = drawn.message
    const pathKey = [from, to].sort().join(' ') + kind
    if (path.onWire || paintedPaths.has(pathKey)) continue
    paintedPaths.add(pathKey)
    paintPath(ctx, view, path, palette[messageKindStyle(kind).color])
  }
  for (const { drawn, path } of routed) {
    const { message, progress, lostMs } = drawn
    const at = pointAt(path, progress)
    const x = at.x * view.zoom + view.x
    const y = at.y * view.zoom + view.y
    if (lostMs > 0) paintCross(ctx, palette, x, y)
    else paintMarker(ctx, palette, { kind: message.kind, x, y, angle: at.angle })
  }
}

function paintPath(
  ctx: CanvasRenderingContext2D,
  { x, y, zoom }: CanvasView,
  { points, curved }: MessagePath,
  color: string,
): void {
  const screenPoints = points.map((point) => ({ x: point.x * zoom + x, y: point.y * zoom + y }))
  ctx.globalAlpha = PATH_ALPHA
  ctx.strokeStyle = color
  ctx.lineWidth = 1.5
  ctx.beginPath()
  const [a, b, c] = screenPoints
  if (curved && a && b && c) {
    ctx.moveTo(a.x, a.y)
    ctx.quadraticCurveTo(b.x, b.y, c.x, c.y)
  } else for (const point of screenPoints) ctx.lineTo(point.x, point.y)
  ctx.stroke()
  ctx.globalAlpha = 1
}

interface Marker {
  readonly kind: DrawnMessage['message']['kind']
  readonly x: number
  readonly y: number
  readonly angle: number
}

function paintMarker(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  { kind, x, y, angle }: Marker,
): void {
  const style = messageKindStyle(kind)
  const rotation = kind === 'api' ? angle : 0
  ctx.beginPath()
  if (style.shape.length === 0) ctx.arc(x, y, RADIUS, 0, Math.PI * 2)
  for (const [dx, dy] of style.shape) {
    const px = (dx * Math.cos(rotation) - dy * Math.sin(rotation)) * RADIUS
    const py = (dx * Math.sin(rotation) + dy * Math.cos(rotation)) * RADIUS
    ctx.lineTo(x + px, y + py)
  }
  ctx.closePath()
  ctx.lineWidth = 5
  ctx.strokeStyle = palette.surface
  ctx.stroke()
  ctx.fillStyle = style.hollow ? palette.surface : palette[style.color]
  ctx.fill()
  ctx.lineWidth = 2
  ctx.strokeStyle = palette[style.color]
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
