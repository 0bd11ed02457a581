// Paints pods on a canvas, for the overview and for the squares of a stack.
import { groupBy } from '../../../std/group-by'
import { inflate, type Point, type Rect } from '../../base/rect'
import { FONT, widthOf } from '../../base/text-width'
import type { PodState } from '../../kinds/pod/state'
import { POD_TONES } from '../../marks/pod-icon'
import { hueColors, type Palette } from '../../session/view/palette'
import type { StagePod } from '../pods/pod-index'

interface CellShape {
  /** A failure is solid, so that it stands out among a thousand pods. */
  readonly box: 'soft' | 'solid' | 'outlined' | 'dashed'
  /** An SVG path around 0,0 with a radius of 1. */
  readonly icon: string
}

const SHAPES: { readonly [state in PodState]: CellShape } = {
  unscheduled: { box: 'dashed', icon: 'M-1,-1 H1 L-1,1 H1 Z' },
  creating: { box: 'outlined', icon: 'M0,-1 A1,1 0 1 1 -.3,.95' },
  running: { box: 'outlined', icon: 'M.6,0 A.6,.6 0 0 1 -.6,0 A.6,.6 0 0 1 .6,0' },
  ready: { box: 'soft', icon: 'M-1,0 L-.3,.7 L1,-.7' },
  succeeded: { box: 'outlined', icon: 'M-.6,1 V-1 L1,-.4 L-.6,0' },
  failed: { box: 'solid', icon: 'M-1,-1 L1,1 M1,-1 L-1,1' },
  'backing-off': { box: 'solid', icon: 'M1,0 A1,1 0 1 1 0,-1' },
  terminating: { box: 'outlined', icon: 'M-1,0 H1' },
  unknown: { box: 'dashed', icon: 'M-.6,-.4 A.6,.6 0 1 1 .2,.17 L0,.4 M0,.8 V1' },
  off: { box: 'dashed', icon: 'M0,-1 V0 M.7,-.7 A1,1 0 1 1 -.7,-.7' },
}
/** Pod cells below this size are painted as plain squares. */
const TINY = 5
/** Pod cells of at least this size draw their state icon with a thicker line. */
const BOLD_ICON_MIN = 9
/** Pod cells of at least this height get rounded corners. */
const ROUNDED_MIN = 12
const RADIUS_FRACTION = 0.2
const DIMMED_ALPHA = 0.22
const LABEL_MAX = 12
/** The smallest readable font size for a cell label, in pixels. */
const LABEL_MIN = 7.5
const LABEL_WEIGHT = 600
const NOTCH_MIN = 6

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
    const tone = POD_TONES[view.state]
    const { box, icon } = SHAPES[view.state]
    const { strong, soft } =
      view.state === 'ready'
        ? hueColors(palette, hue)
        : { strong: palette[tone], soft: palette.surface }
    ctx.globalAlpha = matchesFilter ? 1 : DIMMED_ALPHA
    ctx.strokeStyle = strong
    ctx.fillStyle = box === 'solid' || size < TINY ? strong : soft
    if (size < TINY) {
      for (const { rect } of batch) ctx.fillRect(rect.x, rect.y, rect.width, rect.height)
      continue
    }
    paintBoxes(ctx, batch, box)
    ctx.strokeStyle = ctx.fillStyle = box === 'solid' ? palette.surface : strong
    ctx.lineWidth = size >= BOLD_ICON_MIN ? 1.6 : 1
    paintContents(ctx, batch, new Path2D(icon))
  }
  ctx.globalAlpha = 1
}

/** Returns a key that pods of the same look share. Any state but Ready overrides the hue. */
function lookOf({ view: { state }, hue, matchesFilter }: StagePod): string | number {
  const look = state === 'ready' ? hue : state
  return matchesFilter ? look : `dimmed ${look}`
}

function paintBoxes(
  ctx: CanvasRenderingContext2D,
  cells: readonly PaintedCell[],
  box: CellShape['box'],
): void {
  const hasOutline = box === 'outlined' || box === 'dashed'
  ctx.beginPath()
  for (const { rect } of cells) {
    const { x, y, width, height } = hasOutline ? inflate(rect, -0.5) : rect
    if (height < ROUNDED_MIN) ctx.rect(x, y, width, height)
    else ctx.roundRect(x, y, width, height, height * RADIUS_FRACTION)
  }
  ctx.fill()
  if (!hasOutline) return
  ctx.lineWidth = 1
  ctx.setLineDash(box === 'dashed' ? [2, 2] : [])
  ctx.stroke()
  ctx.setLineDash([])
}

/** Paints each cell's icon and label. Without a label, a notch marks the latest revision. */
function paintContents(
  ctx: CanvasRenderingContext2D,
  cells: readonly PaintedCell[],
  icon: Path2D,
): void {
  const [icons, notches] = [new Path2D(), new Path2D()]
  const notch = new Path2D('M-4,0 H0 V-4')
  ctx.textBaseline = 'middle'
  ctx.textAlign = 'left'
  for (const { pod, rect, names } of cells) {
    const { x, y, width, height } = rect
    const radius = Math.min(7, Math.min(width, height) * 0.26)
    const beside = names && labelBeside(rect, radius, names)
    const label = beside ?? (names && labelBelow(rect, names))
    const isAboveLabel = label !== beside
    const iconX = x + (isAboveLabel ? width / 2 : Math.min(width / 2, 4 + 2 * radius))
    const iconY = y + height * (isAboveLabel ? 0.32 : 0.5)
    icons.addPath(icon, { a: radius, d: radius, e: iconX, f: iconY })
    if (label) {
      const font = `${LABEL_WEIGHT} ${label.size}px ${FONT}`
      if (ctx.font !== font) ctx.font = font
      ctx.fillText(label.text, label.x, label.y)
    } else if (pod.revision?.latest && height >= NOTCH_MIN) {
      notches.addPath(notch, { e: x + width, f: y + height })
    }
  }
  ctx.stroke(icons)
  ctx.fill(notches)
}

/** Positions a label to the right of the cell's icon. Undefined if it doesn't fit. */
function labelBeside(
  { x, y, width, height }: Rect,
  iconRadius: number,
  names: readonly string[],
): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.66)
  const start = 7 + 3.2 * iconRadius
  const text = fittingName(names, size, width - start - 3)
  return text === undefined ? undefined : { text, x: x + start, y: y + height / 2, size }
}

/**
 * Positions a label below the cell's icon, for cells that are roughly square. Undefined if it
 * doesn't fit.
 */
function labelBelow({ x, y, width, height }: Rect, names: readonly string[]): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.42)
  const text = fittingName(names, size, width - 2)
  if (text === undefined) return undefined
  const start = (width - widthOf(text, LABEL_WEIGHT) * size) / 2
  return { text, x: x + start, y: y + height * 0.76, size }
}

function fittingName(names: readonly string[], size: number, width: number): string | undefined {
  if (size < LABEL_MIN) return undefined
  return names.find((name) => widthOf(name, LABEL_WEIGHT) * size <= width)
}
