import type { Palette } from '../../session/view/palette'
import type { OverviewScene } from './overview-scene'
import { paintDisks, paintOverview, repaintOverview, servingKey } from './paint-overview'
import type { CanvasView, PaintTarget } from './paint-target'

/** A canvas that shows all or part of the overview. An update repaints only what changed. */
export class OverviewCanvas {
  readonly canvas: HTMLCanvasElement
  readonly #ctx: CanvasRenderingContext2D
  readonly #isPlaceholder: boolean
  #target: PaintTarget | undefined
  #scene: OverviewScene | undefined
  /** The machines (or the waiting area) that have changed but are not repainted yet. */
  readonly #dirty = new Set<string>()

  /**
   * With `isPlaceholder`, the canvas stands in for cards that aren't mounted yet, and shows only
   * machines and pods.
   */
  constructor(canvas: HTMLCanvasElement, isPlaceholder = false) {
    this.canvas = canvas
    this.#isPlaceholder = isPlaceholder
    this.#ctx = canvas.getContext('2d', { alpha: false })!
  }

  /** The transform from stage pixels to this canvas. Undefined until the first paint. */
  get view(): CanvasView | undefined {
    return this.#target?.view
  }

  /**
   * The data that the overview canvas last received, which may be only partly painted. Undefined
   * until the first paint.
   */
  get scene(): OverviewScene | undefined {
    return this.#scene
  }

  /** True if no changed machine is waiting to be repainted. */
  get isComplete(): boolean {
    return this.#dirty.size === 0
  }

  get palette(): Palette | undefined {
    return this.#target?.palette
  }

  /** Paints the whole canvas, with `ratio` canvas pixels per pixel of the view. */
  paint(scene: OverviewScene, palette: Palette, view: CanvasView, ratio = 1): void {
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
    this.#target = { ctx: this.#ctx, palette, view }
    this.#paintAll(this.#target, scene)
  }

  /**
   * Repaints what changed, but at most `maxMachines` machines. Does nothing before the first
   * `paint`.
   */
  update(scene: OverviewScene, maxMachines = Number.POSITIVE_INFINITY): void {
    const before = this.#scene
    const target = this.#target
    if (!before || !target) return
    const { layout, grids, services, progress } = before
    const hasMoved = layout !== scene.layout || grids.id !== scene.grids.id
    const hasNewText = before.controlPlaneText !== scene.controlPlaneText
    if (
      hasMoved ||
      hasNewText ||
      before.planes !== scene.planes ||
      servingKey(before) !== servingKey(scene)
    ) {
      this.#paintAll(target, scene)
      return
    }
    this.#scene = scene
    if (before.disks !== scene.disks && !this.#isPlaceholder)
      paintDisks(target, scene, before.disks)
    for (const location of changedLocations(before, scene)) this.#dirty.add(location)
    if (this.#dirty.size === 0 && services === scene.services && progress === scene.progress) return
    const batch = [...this.#dirty].slice(0, maxMachines)
    for (const location of batch) this.#dirty.delete(location)
    repaintOverview(target, scene, new Set(batch), this.#isPlaceholder)
  }

  #paintAll(target: PaintTarget, scene: OverviewScene): void {
    this.#scene = scene
    this.#dirty.clear()
    paintOverview(target, scene, this.#isPlaceholder)
  }
}

function changedLocations(before: OverviewScene, now: OverviewScene): ReadonlySet<string> {
  const changed = new Set<string>()
  if (before === now) return changed
  const old = before.cells.podIndex.locations
  const { locations } = now.cells.podIndex
  for (const [location, pods] of locations) if (old.get(location) !== pods) changed.add(location)
  for (const location of old.keys()) if (!locations.has(location)) changed.add(location)
  for (const id of [...now.model.masters, ...now.model.etcd, ...now.model.workers]) {
    if (before.summaries.get(id) !== now.summaries.get(id)) changed.add(id)
  }
  return changed
}
