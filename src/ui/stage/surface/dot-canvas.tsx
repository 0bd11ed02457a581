// The canvas above the stage on which apps' requests and the machines' messages travel.
import { useStoreApi } from '@xyflow/react'
import { useEffect, useRef } from 'react'
import type { Point, Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { usePalette } from '../../session/view/palette'
import { canvasRatio } from '../picture/picture-state'

/** The longest time step of one frame, so that dots don't jump after a stall. */
const STEP_MAX_MS = 100
/** Widths in screen pixels: the rim that sets a dot off from the stage, and a hollow dot's line. */
const HALO = 1.5
const LINE = 2
const TRAIL_ALPHA = 0.3

export const CIRCLE = 'M1,0 A1,1 0 0 1 -1,0 A1,1 0 0 1 1,0'

/** A dot's position and radius are in stage pixels. */
export interface Dot extends Point {
  readonly radius: number
  readonly color: string
  /** An SVG path around 0,0 with a radius of about 1. */
  readonly shape: string
  /** The shape's rotation, in radians. */
  readonly angle?: number
  readonly isHollow?: boolean
}

export interface DotFrame {
  readonly dots: readonly Dot[]
  /** Faint lines below the dots that travel where the stage has no wire. */
  readonly trails?: readonly { readonly points: readonly Point[]; readonly color: string }[]
  /** The marks that dots pass behind, although the canvas is above them. */
  readonly covered?: readonly Rect[]
  /** False if the next frame would be the same. */
  readonly isMoving: boolean
}

interface Props {
  /** Advances the dots by `elapsedMs` of wall time, and returns what to paint. */
  nextFrame(elapsedMs: number, zoom: number): DotFrame
}

/** Paints a frame after each render and each change of the viewport or the lab, and while a dot moves. */
export function DotCanvas({ nextFrame }: Props) {
  const { lab } = useSession()
  const store = useStoreApi()
  const { surface } = usePalette()
  const canvas = useRef<HTMLCanvasElement>(null)
  const lastFrame = useRef({ at: 0, isMoving: false, isBlank: true })
  useEffect(() => {
    let request = 0
    const schedule = () => {
      request ||= requestAnimationFrame(paint)
    }
    const paint = (at: number) => {
      request = 0
      const last = lastFrame.current
      const { transform, width, height } = store.getState()
      const frame = nextFrame(last.isMoving ? Math.min(STEP_MAX_MS, at - last.at) : 0, transform[2])
      const isBlank = frame.dots.length === 0
      lastFrame.current = { at, isMoving: frame.isMoving, isBlank }
      if (frame.isMoving) schedule()
      if (isBlank && last.isBlank) return
      const ctx = canvas.current && clearCanvas(canvas.current, width, height)
      if (!ctx) return
      const [x, y, zoom] = transform
      ctx.transform(zoom, 0, 0, zoom, x, y)
      paintFrame(ctx, frame, { zoom, surface })
    }
    schedule()
    const unsubscribers = [store.subscribe(schedule), lab.subscribe(schedule)]
    return () => {
      cancelAnimationFrame(request)
      for (const unsubscribe of unsubscribers) unsubscribe()
    }
  })
  return <canvas ref={canvas} className="dot-canvas" aria-hidden />
}

/** Gives the canvas the stage's size, and returns its empty context, which measures in screen pixels. */
function clearCanvas(canvas: HTMLCanvasElement, width: number, height: number) {
  const pixelWidth = Math.max(1, Math.round(width * canvasRatio(canvas)))
  const pixelHeight = Math.max(1, Math.round(height * canvasRatio(canvas)))
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth
    canvas.height = pixelHeight
  }
  const ctx = canvas.getContext('2d')
  ctx?.setTransform(pixelWidth / width, 0, 0, pixelWidth / width, 0, 0)
  ctx?.clearRect(0, 0, width, height)
  return ctx
}

function paintFrame(
  ctx: CanvasRenderingContext2D,
  { dots, trails = [], covered = [] }: DotFrame,
  { zoom, surface }: { readonly zoom: number; readonly surface: string },
): void {
  const stroke = (path: Path2D, color: string, width: number) => {
    ctx.strokeStyle = color
    ctx.lineWidth = width / zoom
    ctx.stroke(path)
  }
  ctx.lineCap = 'round'
  ctx.globalAlpha = TRAIL_ALPHA
  for (const { points, color } of trails) {
    stroke(new Path2D(`M${points.map(({ x, y }) => `${x},${y}`).join('L')}`), color, 1.5)
  }
  ctx.globalAlpha = 1
  for (const { x, y, radius, color, shape, angle = 0, isHollow } of dots) {
    const [cos, sin] = [radius * Math.cos(angle), radius * Math.sin(angle)]
    const path = new Path2D()
    path.addPath(new Path2D(shape), { a: cos, b: sin, c: -sin, d: cos, e: x, f: y })
    stroke(path, surface, 2 * HALO + (isHollow ? LINE : 0))
    ctx.fillStyle = isHollow ? surface : color
    ctx.fill(path)
    if (isHollow) stroke(path, color, LINE)
  }
  for (const { x, y, width, height } of covered) ctx.clearRect(x, y, width, height)
}
