import type { ReactFlowState } from '@xyflow/react'
import type { RequestResult } from '../../../lab/requests'
import type { LabState } from '../../../lab/state'
import { distance, type Point, type Rect } from '../../base/rect'
import { hueColors, type Palette } from '../../base/theme/palette'
import { resizeCanvas, STEP_MAX_MS } from '../messages/animation-canvas'
import { pointAt } from '../messages/message-path'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { Dots, TRAVEL_MS } from './dots'
import { failurePlace, legPath } from './flows'

const RADIUS = 4.5
const CROWDED_RADIUS = 3.25
/** A dot on a shorter path moves as fast as on one of this length, so that dots don't pile up. */
const PACED_LENGTH_MIN = 180

/** The inputs for drawing dots. Each may change while a dot travels. */
export interface DotScene {
  readonly geometry: SurfaceGeometry
  readonly palette: Palette
  readonly hidesCause: boolean
  /** The marks that dots pass behind, although the canvas is above them. */
  readonly covered: readonly Rect[]
}

interface Deps {
  readonly canvas: HTMLCanvasElement
  view(): Pick<ReactFlowState, 'transform' | 'width' | 'height'>
  scene(): DotScene
}

/** The part of a dot's path that lies on one edge. */
interface Stretch {
  readonly points: readonly Point[]
  readonly length: number
  readonly color: string
  readonly radius: number
}

/** Draws the dots on a canvas above the stage. The animation loop runs only while a dot moves. */
export class DotRenderer {
  readonly #deps: Deps
  readonly #dots: Dots
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  /**
   * The path of each dot's leg, kept until the next `redraw`. Saves a tenth of the main thread's
   * time in the page benchmark `shop`.
   */
  readonly #pathCache = new Map<RequestResult, readonly Stretch[]>()
  #lab: LabState
  #drawnAt = 0
  #frame = 0

  constructor(deps: Deps, lab: LabState) {
    this.#deps = deps
    // The first request is what loads this code, so the last moments still get their dots.
    const earlier = lab.requests?.filter(({ lastAt }) => lab.time - lastAt > TRAVEL_MS * 1000)
    this.#dots = new Dots(earlier ?? [])
    this.#lab = { ...lab, requests: undefined }
    this.update(lab)
  }

  /** Dots move in wall time while the clock runs, and in virtual time while the user steps it. */
  update(lab: LabState): void {
    const before = this.#lab
    this.#lab = lab
    this.redraw()
    const isStepped = lab.speed === 0 && before.speed === 0
    if (isStepped) this.#dots.advance(Math.abs(lab.time - before.time) / 1000)
    if (lab.requests === before.requests || this.#reducedMotion.matches) return
    this.#dots.sample(lab.requests ?? [], (leg) => {
      if (stretchesOf(leg, this.#deps.scene()).length === 0) return undefined
      return isStepped ? (lab.time - leg.lastAt) / 1000 : 0
    })
    this.redraw()
  }

  /** Schedules a frame. The caller must call it after any change of the scene or its edges. */
  redraw(): void {
    this.#pathCache.clear()
    if (this.#frame !== 0 || this.#dots.all.length === 0) return
    this.#drawnAt = performance.now()
    this.#frame = requestAnimationFrame(this.#draw)
  }

  stop(): void {
    cancelAnimationFrame(this.#frame)
  }

  readonly #draw = (at: number): void => {
    const isRunning = this.#lab.speed !== 0
    if (isRunning) this.#dots.advance(Math.min(STEP_MAX_MS, Math.max(0, at - this.#drawnAt)))
    this.#drawnAt = at
    this.#frame = isRunning && this.#dots.all.length > 0 ? requestAnimationFrame(this.#draw) : 0
    const { canvas, view } = this.#deps
    const ctx = canvas.getContext('2d')
    if (!ctx) return
    const scene = this.#deps.scene()
    const { transform, width, height } = view()
    const [left, top, zoom] = transform
    const ratio = resizeCanvas(canvas, width, height)
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    ctx.clearRect(0, 0, width, height)
    ctx.strokeStyle = scene.palette.surface
    ctx.lineWidth = 1.5
    for (const { leg, ageMs } of this.#dots.all) {
      const path = this.#pathCache.get(leg) ?? stretchesOf(leg, scene)
      this.#pathCache.set(leg, path)
      const dot = locate(path, ageMs / TRAVEL_MS)
      if (!dot) continue
      ctx.beginPath()
      ctx.arc(dot.x * zoom + left, dot.y * zoom + top, dot.radius * zoom, 0, Math.PI * 2)
      ctx.fillStyle = dot.color
      ctx.fill()
      ctx.stroke()
    }
    for (const { x, y, ...size } of scene.covered) {
      ctx.clearRect(x * zoom + left, y * zoom + top, size.width * zoom, size.height * zoom)
    }
  }
}

/** Returns a leg's path up to its failure. Empty if it isn't drawn, or never left its caller. */
function stretchesOf(leg: RequestResult, scene: DotScene): readonly Stretch[] {
  const { edges, failure } = legPath(leg, scene.geometry, scene.hidesCause)
  if (failure?.at === 'start') return []
  return edges.flatMap((id) => {
    const edge = scene.geometry.edges?.().get(id)
    if (!edge) return []
    const isFailing = failure !== undefined && id === edges.at(-1)
    if (isFailing && failurePlace(failure, edge) === 'start') return []
    const fence = isFailing && failure.at === 'fence' ? edge.deniedAt : undefined
    const points = fence ? cutAt(edge.points, fence) : edge.points
    const length = points.reduce(
      (sum, point, i) => sum + distance(point, points[i - 1] ?? point),
      0,
    )
    const { palette } = scene
    const color = hueColors(palette, edge.hue).strong
    const radius = edge.crowded ? CROWDED_RADIUS : RADIUS
    return { points, length, radius, color: isFailing ? palette.red : color }
  })
}

/** Shortens a polyline to a point near its end. */
function cutAt(points: readonly Point[], cut: Point): readonly Point[] {
  const end = points.at(-1)!
  return [...points.filter((point) => distance(point, end) > distance(cut, end)), cut]
}

/** Returns the position and look at `progress` (0 to 1). Undefined once the dot has arrived. */
function locate(stretches: readonly Stretch[], progress: number) {
  const total = stretches.reduce((sum, { length }) => sum + length, 0)
  let rest = progress * Math.max(PACED_LENGTH_MIN, total)
  for (const { points, length, ...look } of stretches) {
    if (rest < length) return { ...pointAt({ points, curved: false }, rest / length), ...look }
    rest -= length
  }
  return undefined
}
