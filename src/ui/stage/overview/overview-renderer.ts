import type { Rect } from '../../base/rect'
import type { Palette } from '../../session/view/palette'
import { mountsAllCards } from '../cards/mounted-parts'
import { canvasRatio } from '../picture/picture-state'
import { OverviewCanvas } from './overview-canvas'
import type { OverviewScene } from './overview-scene'
import type { CanvasView } from './paint-target'

/**
 * How the overview is used: as the stage itself ('stage'), as a placeholder under cards that are
 * not all mounted yet ('ground'), or not at all ('nothing').
 */
export type OverviewRole = 'stage' | 'ground' | 'nothing'

export interface OverviewInput {
  readonly scene: OverviewScene
  readonly palette: Palette
  readonly role: OverviewRole
}

/**
 * How far the canvas extends beyond each edge of the viewport, as a fraction of the viewport's
 * size.
 */
const MARGIN = 0.1
/** The canvas is repainted at full sharpness once the viewport has been idle this long. */
const IDLE_MS = 140
/**
 * The minimum interval between canvas updates while the viewport moves. The placeholder canvas is
 * not updated at all then.
 */
const MOVING_REPAINT_MS = 250
/**
 * The number of changed machines repainted per frame: this count or `MACHINES_PER_FRAME_FRACTION`
 * of all machines, whichever is larger.
 */
const MACHINES_PER_FRAME = 12
const MACHINES_PER_FRAME_FRACTION = 0.05
/**
 * Canvas pixels per screen pixel for the placeholder. The resolution is low because the placeholder
 * is visible only briefly, and every pixel must be copied.
 */
const PLACEHOLDER_PIXEL_RATIO = 0.7
/**
 * How often the hidden placeholder canvas is checked for updates. It is updated once it is older
 * than `PLACEHOLDER_MAX_AGE_MS`.
 */
const PLACEHOLDER_CHECK_MS = 1000
const PLACEHOLDER_MAX_AGE_MS = 4000
/** The canvas is repainted rather than scaled up by more than this factor. */
const STRETCH_MAX = 2.2
/**
 * Moves a canvas off screen instead of removing it, because showing a removed canvas again would
 * cost a frame.
 */
const OFF_SCREEN = 'translate(-200%, 0)'

/**
 * Renders the overview on a canvas slightly larger than the viewport. While the viewport moves, the
 * canvas is only translated and scaled. It is repainted when the viewport is idle or no longer
 * covered.
 * A second, low-resolution canvas of the whole stage is the placeholder under unmounted cards. It
 * is painted in advance, because painting it during a pan or zoom would delay that frame.
 */
export class OverviewRenderer {
  readonly #main = new OverviewCanvas(document.createElement('canvas'))
  readonly #placeholder = new OverviewCanvas(document.createElement('canvas'), true)
  #input: OverviewInput | undefined
  #view: CanvasView = { x: 0, y: 0, zoom: 1, width: 0, height: 0 }
  #frame = 0
  #idleTimer: ReturnType<typeof setTimeout> | undefined
  #mainPaintedAt = 0
  #mainRatio = 0
  #placeholderPaintedAt = 0
  #moving = false
  readonly #refreshTimer = setInterval(() => this.#refreshPlaceholder(), PLACEHOLDER_CHECK_MS)

  constructor(frame: HTMLElement) {
    for (const { canvas } of [this.#main, this.#placeholder]) {
      canvas.ariaHidden = 'true'
      canvas.style.transform = OFF_SCREEN
      frame.prepend(canvas)
    }
  }

  set input(input: OverviewInput) {
    this.#input = input
    this.#schedule()
  }

  set view(view: CanvasView) {
    const { x, y, zoom } = this.#view
    const moved = view.x !== x || view.y !== y || view.zoom !== zoom
    this.#view = view
    if (moved) this.#onMove()
    this.#schedule()
  }

  close(): void {
    cancelAnimationFrame(this.#frame)
    clearTimeout(this.#idleTimer)
    clearInterval(this.#refreshTimer)
    for (const { canvas } of [this.#placeholder, this.#main]) canvas.remove()
  }

  #onMove(): void {
    this.#moving = true
    clearTimeout(this.#idleTimer)
    this.#idleTimer = setTimeout(() => {
      this.#moving = false
      this.#schedule()
    }, IDLE_MS)
  }

  #schedule(): void {
    if (this.#frame !== 0) return
    this.#frame = requestAnimationFrame(() => {
      this.#frame = 0
      this.#draw()
    })
  }

  #draw(): void {
    const input = this.#input
    if (!input || this.#view.width === 0) return
    const { role } = input
    if (role === 'stage') this.#updateMain(input)
    if (role === 'ground' && !isCurrent(this.#placeholder, input)) this.#paintPlaceholder(input)
    positionCanvas(this.#main, role === 'stage' ? this.#view : undefined)
    // Keep the placeholder positioned under the main canvas, so that the browser has it ready when
    // it is uncovered.
    positionCanvas(this.#placeholder, role === 'nothing' ? undefined : this.#view)
  }

  #updateMain(input: OverviewInput): void {
    const { scene, palette } = input
    const view = this.#view
    const overview = this.#main
    const painted = overview.view
    const usable =
      this.#mainRatio === canvasRatio(this.#main.canvas) &&
      isCurrent(overview, input) &&
      covers(painted!, view, occupiedRect(scene, view)) &&
      view.zoom / painted!.zoom <= STRETCH_MAX
    if (usable && (painted!.zoom === view.zoom || this.#moving)) {
      if (overview.scene === scene && overview.isComplete) return
      const isThrottled =
        overview.isComplete && performance.now() - this.#mainPaintedAt < MOVING_REPAINT_MS
      if (this.#moving && isThrottled) return
      overview.update(
        scene,
        Math.max(MACHINES_PER_FRAME, scene.summaries.size * MACHINES_PER_FRAME_FRACTION),
      )
      if (!overview.isComplete) this.#schedule()
    } else {
      const { x, y, zoom, width, height } = view
      const [left, top] = [Math.round(width * MARGIN), Math.round(height * MARGIN)]
      const size = { width: width + 2 * left, height: height + 2 * top }
      this.#mainRatio = canvasRatio(this.#main.canvas)
      overview.paint(scene, palette, { x: x + left, y: y + top, zoom, ...size }, this.#mainRatio)
    }
    this.#mainPaintedAt = performance.now()
  }

  #paintPlaceholder({ scene, palette }: OverviewInput): void {
    const { width, height } = this.#view
    const { layout } = scene
    const zoom = Math.min(width / layout.width, height / layout.height)
    const view = { x: 0, y: 0, zoom, width, height }
    this.#placeholder.paint(scene, palette, view, PLACEHOLDER_PIXEL_RATIO)
    this.#placeholderPaintedAt = performance.now()
  }

  #refreshPlaceholder(): void {
    const input = this.#input
    const isIdle = input?.role !== 'ground' && !this.#moving && this.#view.width > 0
    if (!isIdle || !input || mountsAllCards(input.scene)) return
    if (!isCurrent(this.#placeholder, input)) this.#paintPlaceholder(input)
    else if (performance.now() - this.#placeholderPaintedAt > PLACEHOLDER_MAX_AGE_MS) {
      this.#placeholder.update(input.scene)
      this.#placeholderPaintedAt = performance.now()
    }
  }
}

/** Returns whether the canvas was painted with the scene's current layout and the current palette. */
function isCurrent(overview: OverviewCanvas, { scene, palette }: OverviewInput): boolean {
  return overview.scene?.layout === scene.layout && overview.palette === palette
}

/**
 * Transforms a canvas so that its content lines up with `view`. Moves it off screen if `view` is
 * undefined.
 */
function positionCanvas(
  { canvas, view: painted }: OverviewCanvas,
  view: CanvasView | undefined,
): void {
  if (!painted || !view) {
    canvas.style.transform = OFF_SCREEN
    return
  }
  const stretch = view.zoom / painted.zoom
  const x = view.x - painted.x * stretch
  const y = view.y - painted.y * stretch
  canvas.style.transform = `translate(${x}px, ${y}px) scale(${stretch})`
}

/** Returns the part of the viewport that the stage occupies, in screen pixels. */
function occupiedRect({ layout }: OverviewScene, { x, y, zoom, width, height }: CanvasView): Rect {
  const [left, top] = [Math.max(0, x), Math.max(0, y)]
  const right = Math.min(width, x + layout.width * zoom)
  const bottom = Math.min(height, y + layout.height * zoom)
  return { x: left, y: top, width: Math.max(0, right - left), height: Math.max(0, bottom - top) }
}

/**
 * Returns whether a canvas that was painted at the pan and zoom `painted` still covers `part` of
 * the viewport at the pan and zoom `view`.
 */
function covers(painted: CanvasView, view: CanvasView, part: Rect): boolean {
  const stretch = view.zoom / painted.zoom
  const left = view.x - painted.x * stretch
  const top = view.y - painted.y * stretch
  const right = left + painted.width * stretch
  const bottom = top + painted.height * stretch
  const inX = left <= part.x + 2 && right >= part.x + part.width - 2
  return inX && top <= part.y + 2 && bottom >= part.y + part.height - 2
}
