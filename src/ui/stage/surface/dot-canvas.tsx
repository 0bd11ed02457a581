// The canvas above the stage on which apps' requests and the machines' messages travel.

import { useReactFlowStoreApi, type ViewportStore } from '@xyflow/react'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { Point, Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { usePalette } from '../../session/view/palette'
import { canvasRatio } from '../picture/picture-state'
import { FrameClock } from './frame-clock'

/** The longest time step of one frame, so that dots don't jump after a stall. */
const STEP_MAX_MS = 300
/** The canvas grows in steps of this many screen pixels, and has room around each dot for its rim. */
const GROWTH = 32
const MARGIN = 4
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
  /** Faint lines that show the paths of dots where the stage has no wire. */
  readonly trails?: readonly { readonly points: readonly Point[]; readonly color: string }[]
  /** The areas of failure marks and captions. They are erased from the canvas, so that dots seem to pass behind. */
  readonly covered?: readonly Rect[]
  /** False if the next frame would be the same. */
  readonly isMoving: boolean
}

interface Props {
  /** Advances the dots by `elapsedMs` of wall time, and returns what to paint. */
  nextFrame(elapsedMs: number, zoom: number): DotFrame
}

/** Paints the dots after each render, after each change of the viewport or the simulation, and while a dot moves. */
export function DotCanvas({ nextFrame }: Props) {
  const { lab } = useSession()
  const store = useReactFlowStoreApi().viewportStore
  const { surface } = usePalette()
  const canvas = useRef<HTMLCanvasElement>(null)
  const lastFrame = useRef<LastFrame>({ at: 0, isMoving: false })
  const paint = useEffectEvent((at: number) => {
    const last = lastFrame.current
    const view = store.getState()
    const [x, y, zoom] = view.transform
    const frame = nextFrame(
      last.isMoving ? Math.min(STEP_MAX_MS, Math.max(0, at - last.at)) : 0,
      zoom,
    )
    const area = frame.dots.length > 0 ? areaFor(frame, view, last.area) : undefined
    lastFrame.current = { at, isMoving: frame.isMoving, area }
    const cleared = area ?? last.area
    const ctx = canvas.current && cleared && clearCanvas(canvas.current, cleared)
    if (ctx && area) {
      ctx.transform(zoom, 0, 0, zoom, x - area.x, y - area.y)
      paintFrame(ctx, frame, { zoom, surface })
    }
    return frame.isMoving
  })
  const [frames] = useState(() => new FrameClock((at) => paint(at)))
  useEffect(frames.wake)
  useEffect(() => {
    const unsubscribers = [store.subscribe(frames.paintNow), lab.subscribe(frames.wake)]
    const inputs = ['pointermove', 'pointerdown', 'keydown']
    for (const type of inputs) addEventListener(type, frames.noteInput, true)
    return () => {
      frames.stop()
      for (const type of inputs) removeEventListener(type, frames.noteInput, true)
      for (const unsubscribe of unsubscribers) unsubscribe()
    }
  }, [frames, store, lab])
  return <canvas ref={canvas} className="dot-canvas" aria-hidden />
}

interface LastFrame {
  readonly at: number
  readonly isMoving: boolean
  /** The canvas' place on the stage, in screen pixels. Undefined while it is blank. */
  readonly area?: Rect | undefined
}

/**
 * Returns the area that covers the dots of this and the earlier frames. The canvas is kept that small because, without
 * a GPU, the browser copies all of it in each frame and redraws what is below it.
 */
function areaFor(
  { dots, trails = [] }: DotFrame,
  view: ViewportStore,
  old: Rect | undefined,
): Rect {
  const [offsetX, offsetY, zoom] = view.transform
  const points = [...dots, ...trails.flatMap(({ points }) => points)]
  const margin = MARGIN + 2 * zoom * Math.max(...dots.map(({ radius }) => radius))
  const span = (axis: 'x' | 'y', size: 'width' | 'height', offset: number) => {
    const all = points.map((point) => point[axis] * zoom + offset)
    const from = GROWTH * Math.floor((Math.min(...all) - margin) / GROWTH)
    const to = GROWTH * Math.ceil((Math.max(...all) + margin) / GROWTH)
    const start = Math.max(0, Math.min(from, old?.[axis] ?? from, view[size] - 1))
    const end = Math.min(view[size], Math.max(to, old ? old[axis] + old[size] : to))
    return [start, Math.max(1, end - start)] as const
  }
  const [[x, width], [y, height]] = [span('x', 'width', offsetX), span('y', 'height', offsetY)]
  return { x, y, width, height }
}

/** The `OffscreenCanvas` of each canvas, because `transferControlToOffscreen` can be called only once. */
const offscreenCanvases = new WeakMap<HTMLCanvasElement, OffscreenCanvas>()

/** Places the canvas, and returns its empty context, which measures in screen pixels. */
function clearCanvas(canvas: HTMLCanvasElement, { x, y, width, height }: Rect) {
  const ratio = canvasRatio(canvas)
  const [pixelWidth, pixelHeight] = [Math.ceil(width * ratio), Math.ceil(height * ratio)]
  const pixels = offscreenCanvases.get(canvas) ?? canvas.transferControlToOffscreen()
  offscreenCanvases.set(canvas, pixels)
  if (pixels.width !== pixelWidth || pixels.height !== pixelHeight) {
    pixels.width = pixelWidth
    pixels.height = pixelHeight
  }
  const place = `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px;`
  if (canvas.style.cssText !== place) canvas.style.cssText = place
  const ctx = pixels.getContext('2d')
  ctx?.setTransform(pixelWidth / width, 0, 0, pixelHeight / height, 0, 0)
  ctx?.clearRect(0, 0, width, height)
  return ctx
}

const parsedShapes = new Map<string, Path2D>()

function paintFrame(
  ctx: OffscreenCanvasRenderingContext2D,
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
    const path = parsedShapes.get(shape) ?? new Path2D(shape)
    parsedShapes.set(shape, path)
    ctx.save()
    ctx.transform(cos, sin, -sin, cos, x, y)
    stroke(path, surface, (2 * HALO + (isHollow ? LINE : 0)) / radius)
    ctx.fillStyle = isHollow ? surface : color
    ctx.fill(path)
    if (isHollow) stroke(path, color, LINE / radius)
    ctx.restore()
  }
  for (const { x, y, width, height } of covered) ctx.clearRect(x, y, width, height)
}
