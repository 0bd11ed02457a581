import type { Palette } from '../../base/theme/palette'
import type { OverviewScene } from './overview-scene'
import { type Brush, entranceOf, paintOverview, repaintOverview, type View } from './paint-overview'

/** A canvas that shows all or part of the overview. An update repaints only what changed. */
export class Picture {
  readonly canvas: HTMLCanvasElement
  readonly #ctx: CanvasRenderingContext2D
  readonly #isGround: boolean
  #brush: Brush | undefined
  #scene: OverviewScene | undefined
  /** The machines (or the waiting area) that have changed but are not repainted yet. */
  readonly #late = new Set<string>()

  /** A placeholder canvas, which lies under the cards, shows only the machines and their pods. */
  constructor(canvas: HTMLCanvasElement, isGround = false) {
    this.canvas = canvas
    this.#isGround = isGround
    this.#ctx = canvas.getContext('2d', { alpha: false })!
  }

  /** The transform from stage pixels to this canvas. Undefined until the first paint. */
  get view(): View | undefined {
    return this.#brush?.view
  }

  /**
   * The latest scene passed in, which may be only partly painted. Undefined until the first paint.
   */
  get scene(): OverviewScene | undefined {
    return this.#scene
  }

  /** True if the latest scene is fully painted. */
  get isComplete(): boolean {
    return this.#late.size === 0
  }

  get palette(): Palette | undefined {
    return this.#brush?.palette
  }

  /** Paints the whole canvas, with `ratio` canvas pixels per pixel of the view. */
  paint(scene: OverviewScene, palette: Palette, view: View, ratio = 1): void {
    const { canvas } = this
    const width = Math.max(1, Math.round(view.width * ratio))
    const height = Math.max(1, Math.round(view.height * ratio))
    // Resize only when needed: resizing reallocates the canvas, which costs more than all the
    // painting.
    if (canvas.width !== width || canvas.height !== height) {
      canvas.width = width
      canvas.height = height
      canvas.style.width = `${view.width}px`
      canvas.style.height = `${view.height}px`
    }
    this.#ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    this.#brush = { ctx: this.#ctx, palette, view }
    this.#paintAll(this.#brush, scene)
  }

  /**
   * Repaints what changed, but at most `maxMachines` machines. Does nothing before the first
   * `paint`.
   */
  update(scene: OverviewScene, most = Number.POSITIVE_INFINITY): void {
    const before = this.#scene
    const brush = this.#brush
    if (!before || !brush) return
    const { layout, stale, grids, services } = before
    const isElsewhere = layout !== scene.layout || grids.id !== scene.grids.id
    if (isElsewhere || stale !== scene.stale || entranceOf(before) !== entranceOf(scene)) {
      this.#paintAll(brush, scene)
      return
    }
    this.#scene = scene
    for (const place of changedPlaces(before, scene)) this.#late.add(place)
    if (this.#late.size === 0 && services === scene.services) return
    const now = [...this.#late].slice(0, most)
    for (const place of now) this.#late.delete(place)
    repaintOverview(brush, scene, new Set(now), this.#isGround)
  }

  #paintAll(brush: Brush, scene: OverviewScene): void {
    this.#scene = scene
    this.#late.clear()
    paintOverview(brush, scene, this.#isGround)
  }
}

function changedPlaces(before: OverviewScene, now: OverviewScene): ReadonlySet<string> {
  const changed = new Set<string>()
  if (before === now) return changed
  const old = before.cells.board.places
  const { places } = now.cells.board
  for (const [place, pods] of places) if (old.get(place) !== pods) changed.add(place)
  for (const place of old.keys()) if (!places.has(place)) changed.add(place)
  for (const id of [...now.model.masters, ...now.model.etcd, ...now.model.workers]) {
    if (before.signs.get(id) !== now.signs.get(id)) changed.add(id)
  }
  return changed
}
