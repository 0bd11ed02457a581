import type { Rect } from '../../base/rect'
import type { Palette } from '../../base/theme/palette'
import { mountsAllCards } from '../cards/shown'
import { type OverviewScene, overviewRect } from './overview-scene'
import { toWindow, type View } from './paint-overview'
import { Picture } from './picture'

/** The ids of the items that are outlined on top of the overview canvas. */
export interface Marks {
  readonly selected?: string
  readonly hovered?: string
  readonly focused?: string
}

/**
 * How the overview is used: as the stage itself ('stage'), as a placeholder under cards that are
 * not all mounted yet ('ground'), or not at all ('nothing').
 */
export type OverviewRole = 'stage' | 'ground' | 'nothing'

type MarkName = keyof Marks

/**
 * How far the canvas extends beyond each edge of the viewport, as a fraction of the viewport's
 * size.
 */
const MARGIN = 0.1
/** The canvas is repainted at full sharpness once the viewport has been idle this long. */
const REST_MS = 140
/**
 * The minimum interval between canvas updates while the viewport moves. The placeholder canvas is
 * not updated at all then.
 */
const MOVING_MS = 250
/**
 * The number of changed machines repainted per frame: this count or the following fraction of all
 * machines, whichever is larger.
 */
const AT_ONCE = 12
const AT_ONCE_PART = 0.05
/**
 * Canvas pixels per screen pixel for the placeholder. The resolution is low because the placeholder
 * is visible only briefly, and every pixel must be copied.
 */
const GROUND_RATIO = 0.7
/**
 * How often the placeholder canvas is checked while hidden, and the age at which it is updated, in
 * milliseconds.
 */
const HIDDEN_MS = 1000
const AGE_MAX = 4000
/** The canvas is repainted rather than scaled up by more than this factor. */
const STRETCH_MAX = 2.2
/** The gap between an item and each kind of outline, in pixels. */
const AWAY: { readonly [name in MarkName]: number } = { hovered: 1, selected: 2, focused: 4 }
/**
 * Moves a canvas off screen instead of removing it, because showing a removed canvas again would
 * cost a frame.
 */
const PUT_AWAY = 'translate(-200%, 0)'

/**
 * Renders the overview on a canvas slightly larger than the viewport. While the viewport moves, the
 * canvas is only translated and scaled. It is repainted when the viewport is idle or no longer
 * covered.
 * A second, low-resolution canvas of the whole stage is the placeholder under unmounted cards. It
 * is painted in advance, because painting it during a pan or zoom would delay that frame.
 */
export class OverviewRenderer {
  readonly #stage = new Picture(document.createElement('canvas'))
  readonly #ground = new Picture(document.createElement('canvas'), true)
  readonly #marked = new Map<MarkName, HTMLElement>()
  #scene: OverviewScene | undefined
  #palette: Palette | undefined
  #view: View = { x: 0, y: 0, zoom: 1, width: 0, height: 0 }
  #marks: Marks = {}
  #frame = 0
  #rest: ReturnType<typeof setTimeout> | undefined
  #stageAt = 0
  #groundAt = 0
  #moving = false
  #role: OverviewRole = 'nothing'
  readonly #refresh = setInterval(() => this.#refreshGround(), HIDDEN_MS)

  constructor(frame: HTMLElement) {
    for (const { canvas } of [this.#ground, this.#stage]) {
      canvas.ariaHidden = 'true'
      canvas.style.transform = PUT_AWAY
      frame.append(canvas)
    }
    for (const name of ['hovered', 'selected', 'focused'] as const) {
      const mark = document.createElement('div')
      mark.className = 'overview-mark'
      mark.dataset.mark = name
      frame.append(mark)
      this.#marked.set(name, mark)
    }
  }

  set scene(scene: OverviewScene) {
    this.#scene = scene
    this.#schedule()
  }

  set palette(palette: Palette) {
    this.#palette = palette
    this.#schedule()
  }

  set role(role: OverviewRole) {
    this.#role = role
    this.#schedule()
  }

  set marks(marks: Marks) {
    this.#marks = marks
    this.#schedule()
  }

  set view(view: View) {
    const { x, y, zoom } = this.#view
    const moved = view.x !== x || view.y !== y || view.zoom !== zoom
    this.#view = view
    if (moved) this.#moved()
    this.#schedule()
  }

  close(): void {
    cancelAnimationFrame(this.#frame)
    clearTimeout(this.#rest)
    clearInterval(this.#refresh)
    for (const { canvas } of [this.#ground, this.#stage]) canvas.remove()
    for (const mark of this.#marked.values()) mark.remove()
  }

  #moved(): void {
    this.#moving = true
    clearTimeout(this.#rest)
    this.#rest = setTimeout(() => {
      this.#moving = false
      this.#schedule()
    }, REST_MS)
  }

  #schedule(): void {
    if (this.#frame !== 0) return
    this.#frame = requestAnimationFrame(() => {
      this.#frame = 0
      this.#draw()
    })
  }

  #draw(): void {
    const scene = this.#scene
    const palette = this.#palette
    const role = this.#role
    if (!scene || !palette || this.#view.width === 0) return
    if (role === 'stage') this.#renewStage(scene, palette)
    if (role === 'ground' && !isCurrent(this.#ground, scene, palette)) this.#paintGround()
    place(this.#stage, role === 'stage' ? this.#view : undefined)
    // Keep the placeholder positioned under the main canvas, so that the browser has it ready when
    // it is uncovered.
    place(this.#ground, role === 'nothing' ? undefined : this.#view)
    for (const [name, mark] of this.#marked) placeMark(mark, this.#rectOf(scene, name), AWAY[name])
  }

  #rectOf(scene: OverviewScene, name: MarkName): Rect | undefined {
    const id = this.#marks[name]
    const rect = id === undefined ? undefined : overviewRect(scene, id)
    return rect && toWindow(this.#view, rect)
  }

  #renewStage(scene: OverviewScene, palette: Palette): void {
    const view = this.#view
    const picture = this.#stage
    const painted = picture.view
    const usable =
      isCurrent(picture, scene, palette) &&
      covers(painted!, view, seenPart(scene, view)) &&
      view.zoom / painted!.zoom <= STRETCH_MAX
    if (usable && (painted!.zoom === view.zoom || this.#moving)) {
      if (picture.scene === scene && picture.isComplete) return
      const waits = picture.isComplete && performance.now() - this.#stageAt < MOVING_MS
      if (this.#moving && waits) return
      picture.update(scene, Math.max(AT_ONCE, scene.signs.size * AT_ONCE_PART))
      if (!picture.isComplete) this.#schedule()
    } else {
      const { x, y, zoom, width, height } = view
      const [left, top] = [Math.round(width * MARGIN), Math.round(height * MARGIN)]
      const size = { width: width + 2 * left, height: height + 2 * top }
      const ratio = Math.min(2, devicePixelRatio || 1)
      picture.paint(scene, palette, { x: x + left, y: y + top, zoom, ...size }, ratio)
    }
    this.#stageAt = performance.now()
  }

  #paintGround(): void {
    const { width, height } = this.#view
    const { layout } = this.#scene!
    const zoom = Math.min(width / layout.width, height / layout.height)
    const view = { x: 0, y: 0, zoom, width, height }
    this.#ground.paint(this.#scene!, this.#palette!, view, GROUND_RATIO)
    this.#groundAt = performance.now()
  }

  #refreshGround(): void {
    const scene = this.#scene
    const palette = this.#palette
    const isIdle = this.#role !== 'ground' && !this.#moving && this.#view.width > 0
    if (!isIdle || !scene || !palette || mountsAllCards(scene.model)) return
    if (!isCurrent(this.#ground, scene, palette)) this.#paintGround()
    else if (performance.now() - this.#groundAt > AGE_MAX) {
      this.#ground.update(scene)
      this.#groundAt = performance.now()
    }
  }
}

/**
 * Returns whether the canvas was painted with the scene's current layout and the current palette.
 */
function isCurrent(picture: Picture, { layout }: OverviewScene, palette: Palette): boolean {
  return picture.scene?.layout === layout && picture.palette === palette
}

/**
 * Transforms a canvas so that its content lines up with `view`. Moves it off screen if `view` is
 * undefined.
 */
function place({ canvas, view: painted }: Picture, view: View | undefined): void {
  if (!painted || !view) {
    canvas.style.transform = PUT_AWAY
    return
  }
  const stretch = view.zoom / painted.zoom
  const x = view.x - painted.x * stretch
  const y = view.y - painted.y * stretch
  canvas.style.transform = `translate(${x}px, ${y}px) scale(${stretch})`
}

/** Returns the part of the viewport that the stage occupies, in screen pixels. */
function seenPart({ layout }: OverviewScene, { x, y, zoom, width, height }: View): Rect {
  const [left, top] = [Math.max(0, x), Math.max(0, y)]
  const right = Math.min(width, x + layout.width * zoom)
  const bottom = Math.min(height, y + layout.height * zoom)
  return { x: left, y: top, width: Math.max(0, right - left), height: Math.max(0, bottom - top) }
}

/**
 * Returns whether a canvas painted for `painted` covers the given part of the viewport at `view`.
 */
function covers(picture: View, view: View, part: Rect): boolean {
  const stretch = view.zoom / picture.zoom
  const left = view.x - picture.x * stretch
  const top = view.y - picture.y * stretch
  const right = left + picture.width * stretch
  const bottom = top + picture.height * stretch
  const inX = left <= part.x + 2 && right >= part.x + part.width - 2
  return inX && top <= part.y + 2 && bottom >= part.y + part.height - 2
}

function placeMark(mark: HTMLElement, rect: Rect | undefined, away: number): void {
  const hidden = rect === undefined
  if (mark.hidden !== hidden) mark.hidden = hidden
  if (!rect) return
  mark.style.transform = `translate(${rect.x - away}px, ${rect.y - away}px)`
  mark.style.width = `${rect.width + 2 * away}px`
  mark.style.height = `${rect.height + 2 * away}px`
}
