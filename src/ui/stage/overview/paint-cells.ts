// Paints pods on a canvas, for the overview and for the squares of a stack.
import { groupBy } from '#engine/std/group-by'
import type { Point, Rect } from '../../base/rect'
import { FONT, widthOf } from '../../base/text-width'
import { cubeOf, lookNameOf } from '../../marks/looks'
import type { CubeLook } from '../../marks/pod-cube'
import { CUBE_PATHS, CUBE_SIGNS, CUBE_SIZE } from '../../marks/pod-cube'
import { hueColors, type Palette } from '../../session/view/palette'
import type { StagePod } from '../pods/pod-index'
import { isOld } from '../pods/pod-status'

/** Pod cells below this size are painted as plain squares. */
const TINY = 7
const OLD_ALPHA = 0.42
const DIMMED_ALPHA = 0.22
const LABEL_MAX = 12
/** The smallest readable font size for a cell label, in pixels. */
const LABEL_MIN = 7.5
const LABEL_WEIGHT = 500

export interface PaintedCell {
  readonly pod: StagePod
  /** The cell's rectangle, in the canvas's pixels. */
  readonly rect: Rect
  /** The forms of the cell's label, longest first. The first that fits is painted. */
  readonly names?: readonly string[]
}

interface Label extends Point {
  readonly text: string
  readonly size: number
}

/** Paints the cells in batches that share a look. `size` is the height of the smallest cell. */
export function paintCells(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  { cells, size }: { readonly cells: readonly PaintedCell[]; readonly size: number },
): void {
  // This setting turns ligatures off, so that `2x4` in a name stays as it is.
  ctx.textRendering = 'optimizeSpeed'
  for (const batch of groupBy(cells, ({ pod }) => lookOf(pod)).values()) {
    const { view, hue, matchesFilter } = batch[0]!.pod
    const look = cubeOf(view, isOld(batch[0]!.pod))
    const color = colorOf(look, hueColors(palette, hue).strong, palette)
    ctx.globalAlpha = (matchesFilter ? 1 : DIMMED_ALPHA) * (look === 'old' ? OLD_ALPHA : 1)
    ctx.strokeStyle = ctx.fillStyle = color
    if (size >= TINY) paintCubes(ctx, palette, batch, look)
    else for (const { rect } of batch) ctx.fillRect(rect.x, rect.y, rect.width, rect.height)
  }
  ctx.globalAlpha = 1
}

/** Returns a key that is equal for pods that are painted alike. */
function lookOf({ view, hue, revision, matchesFilter }: StagePod): string | number {
  const isOld = revision?.latest === false
  const look = view.state === 'ready' && !isOld ? hue : `${lookNameOf(view)} ${hue} ${isOld}`
  return matchesFilter ? look : `dimmed ${look}`
}

function colorOf(look: CubeLook, hue: string, palette: Palette): string {
  if (look === 'failing') return palette.red
  return look === 'ready' || look === 'old' || look === 'starting' ? hue : palette.muted
}

/** Paints the cubes of cells that share a look, and their labels. */
function paintCubes(
  ctx: CanvasRenderingContext2D,
  palette: Palette,
  cells: readonly PaintedCell[],
  look: CubeLook,
): void {
  const labels = cells.map(({ rect, names }) => names && labelBeside(rect, names))
  const places = cells.map(({ rect: { x, y, width, height } }, index) => {
    const side = Math.min(width, height)
    const [a, left] = [side / CUBE_SIZE, labels[index] ? 0 : (width - side) / 2]
    return { a, d: a, e: x + left, f: y + (height - side) / 2 }
  })
  const pathOf = (data: string) => {
    const [one, all] = [new Path2D(data), new Path2D()]
    for (const place of places) all.addPath(one, place)
    return all
  }
  const sign = CUBE_SIGNS[look]
  if (sign === undefined) {
    ctx.fill(pathOf(CUBE_PATHS.outline))
    ctx.fillStyle = 'rgb(255 255 255 / 0.38)'
    ctx.fill(pathOf(CUBE_PATHS.top))
  } else {
    ctx.lineWidth = Math.max(1, 2 * places[0]!.a)
    ctx.lineCap = 'round'
    ctx.stroke(pathOf(sign))
    ctx.setLineDash(look === 'lost' || look === 'missing' ? [1, 3] : [])
    ctx.stroke(pathOf(CUBE_PATHS.outline))
    ctx.setLineDash([])
  }
  ctx.fillStyle = palette.ink
  ctx.textBaseline = 'middle'
  ctx.textAlign = 'left'
  for (const label of labels.filter((one) => one !== undefined)) {
    const font = `${LABEL_WEIGHT} ${label.size}px ${FONT}`
    if (ctx.font !== font) ctx.font = font
    ctx.fillText(label.text, label.x, label.y)
  }
}

/** Positions a label to the right of the cell's cube. Undefined if it doesn't fit. */
function labelBeside({ x, y, width, height }: Rect, names: readonly string[]): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.66)
  const start = height + 2
  const text =
    size >= LABEL_MIN && names.find((name) => widthOf(name, LABEL_WEIGHT) * size <= width - start)
  return text ? { text, x: x + start, y: y + height / 2, size } : undefined
}
