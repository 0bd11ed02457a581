import { FONT, widthOf } from '../../base/text-width'
import { hueColors, type Palette } from '../../base/theme/palette'
import type { PodState } from '../../kinds/pod/state'
import type { StagePod } from '../pods/pod-index'

interface CellStyle {
  readonly fill?: keyof Palette
  readonly stroke?: keyof Palette
  readonly icon: keyof Palette
  readonly dashed?: boolean
}

/**
 * The colors of a pod cell in each state. Problem states are darker than healthy ones, and an icon
 * distinguishes the states where it fits.
 */
const CELL_STYLES: { readonly [state in PodState]: CellStyle } = {
  unscheduled: { fill: 'surface', stroke: 'amber', icon: 'amber', dashed: true },
  creating: { fill: 'blueSoft', icon: 'blue' },
  running: { fill: 'blueSoft', stroke: 'blue', icon: 'blue' },
  ready: { fill: 'greenSoft', icon: 'green' },
  succeeded: { stroke: 'green', icon: 'green' },
  failed: { fill: 'red', icon: 'surface' },
  'backing-off': { fill: 'red', icon: 'surface' },
  terminating: { fill: 'greySoft', stroke: 'grey', icon: 'grey' },
  unknown: { stroke: 'grey', icon: 'grey', dashed: true },
  off: { stroke: 'grey', icon: 'grey', dashed: true },
}
/** Pod cells below this size are painted as plain squares in the icon's color. */
const TINY = 5
/** Pod cells of at least this size draw their state icon with a thicker line. */
const BOLD_ICON_MIN = 9
/**
 * Pod cells of at least this height get rounded corners, with a radius of RADIUS_FRACTION of the
 * height.
 */
const ROUND = 12
const RADIUS_FRACTION = 0.2
const DIMMED_ALPHA = 0.22

/** The forms of a pod cell's label, longest first. The first that fits is painted. */
export type CellLabel = readonly string[]

interface CellBounds {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

interface Label {
  readonly text: string
  readonly x: number
  readonly y: number
  readonly size: number
}

/** The pod cells that share one state, hue and opacity. */
interface Batch {
  readonly state: PodState
  /** Undefined unless the pods are ready, because any other state overrides the hue. */
  readonly hue: number | undefined
  readonly matchesFilter: boolean
  /** Six numbers per cell, in screen pixels: x, y, width, height, and the x and y of its icon. */
  readonly cells: number[]
  readonly labels: Label[]
  /**
   * The bottom right corners (x, y) of unlabeled cells whose pods have the latest revision. Each
   * gets a notch instead of a label.
   */
  readonly notches: number[]
}

const CELL_STRIDE = 6
const LABEL_MAX = 12
/** The smallest readable font size for a cell label, in pixels. */
const LABEL_MIN = 7.5
const LABEL_WEIGHT = 600
const NOTCH_MIN = 6

/** Groups pod cells by style, so that all cells of one style are painted in a single batch. */
export class CellBatches {
  readonly #batches = new Map<string | number, Batch>()

  add(pod: StagePod, bounds: CellBounds, label?: CellLabel): void {
    const { matchesFilter, revision } = pod
    const { state } = pod.view
    const hue = state === 'ready' ? pod.hue : undefined
    const name = hue !== undefined && matchesFilter ? hue : `${state} ${hue} ${matchesFilter}`
    let batch = this.#batches.get(name)
    if (!batch) {
      batch = { state, hue, matchesFilter, cells: [], labels: [], notches: [] }
      this.#batches.set(name, batch)
    }
    const { x, y, width, height } = bounds
    const r = iconRadius(bounds)
    const placedLabel = label && (labelBeside(bounds, r, label) ?? labelBelow(bounds, label))
    if (placedLabel) batch.labels.push(placedLabel)
    else if (revision?.latest && height >= NOTCH_MIN) batch.notches.push(x + width, y + height)
    const isBelow = placedLabel !== undefined && placedLabel.y > y + height / 2
    const middle = isBelow ? height * 0.32 : height / 2
    const across = isBelow ? width / 2 : Math.min(width / 2, 4 + 2 * r)
    batch.cells.push(x, y, width, height, x + across, y + middle)
  }

  paint(ctx: CanvasRenderingContext2D, theme: Palette, size: number): void {
    // This setting turns ligatures off, so that `2x4` in a name stays as it is.
    ctx.textRendering = 'optimizeSpeed'
    for (const batch of this.#batches.values()) {
      const { state, hue, matchesFilter } = batch
      const { strong, soft } = hueColors(theme, hue)
      const palette = hue === undefined ? theme : { ...theme, green: strong, greenSoft: soft }
      ctx.globalAlpha = matchesFilter ? 1 : DIMMED_ALPHA
      if (size < TINY) {
        const { icon } = CELL_STYLES[state]
        paintTiny(ctx, batch.cells, palette[icon === 'surface' ? 'red' : icon])
      } else {
        paintBatch(ctx, batch.cells, state, palette, size >= BOLD_ICON_MIN)
        paintLabels(ctx, batch, palette[CELL_STYLES[state].icon])
      }
    }
    ctx.globalAlpha = 1
  }
}

function iconRadius({ width, height }: CellBounds): number {
  return Math.min(7, Math.min(width, height) * 0.26)
}

/** Positions a label to the right of the cell's icon. Undefined if it doesn't fit. */
function labelBeside(
  { x, y, width, height }: CellBounds,
  r: number,
  label: CellLabel,
): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.66)
  const start = 7 + 3.2 * r
  const text = size < LABEL_MIN ? undefined : fittingText(label, (width - start - 3) / size)
  return text === undefined ? undefined : { text, x: x + start, y: y + height / 2, size }
}

/**
 * Positions a label below the cell's icon, for cells that are roughly square. Undefined if it
 * doesn't fit.
 */
function labelBelow({ x, y, width, height }: CellBounds, label: CellLabel): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.42)
  const text = size < LABEL_MIN ? undefined : fittingText(label, (width - 2) / size)
  if (text === undefined) return undefined
  const start = (width - widthOf(text, LABEL_WEIGHT) * size) / 2
  return { text, x: x + start, y: y + height * 0.76, size }
}

function fittingText(label: CellLabel, maxWidth: number): string | undefined {
  return label.find((text) => widthOf(text, LABEL_WEIGHT) <= maxWidth)
}

function paintLabels(
  ctx: CanvasRenderingContext2D,
  { labels, notches }: Batch,
  color: string,
): void {
  ctx.fillStyle = color
  ctx.textBaseline = 'middle'
  ctx.textAlign = 'left'
  for (const { text, x, y, size } of labels) {
    const font = `${LABEL_WEIGHT} ${size}px ${FONT}`
    if (ctx.font !== font) ctx.font = font
    ctx.fillText(text, x, y)
  }
  if (notches.length === 0) return
  ctx.beginPath()
  for (let i = 0; i < notches.length; i += 2) {
    const [x, y] = [notches[i]!, notches[i + 1]!]
    ctx.moveTo(x - 4, y)
    ctx.lineTo(x, y)
    ctx.lineTo(x, y - 4)
  }
  ctx.fill()
}

function paintTiny(ctx: CanvasRenderingContext2D, cells: readonly number[], color: string): void {
  ctx.fillStyle = color
  for (let i = 0; i < cells.length; i += CELL_STRIDE) {
    ctx.fillRect(cells[i]!, cells[i + 1]!, cells[i + 2]!, cells[i + 3]!)
  }
}

function paintBatch(
  ctx: CanvasRenderingContext2D,
  cells: readonly number[],
  state: PodState,
  palette: Palette,
  isIconBold: boolean,
): void {
  const style = CELL_STYLES[state]
  if (style.fill) {
    ctx.fillStyle = palette[style.fill]
    traceOutlines(ctx, cells, 0)
    ctx.fill()
  }
  if (style.stroke) {
    ctx.strokeStyle = palette[style.stroke]
    ctx.lineWidth = 1
    if (style.dashed) ctx.setLineDash([2, 2])
    traceOutlines(ctx, cells, 0.5)
    ctx.stroke()
    ctx.setLineDash([])
  }
  ctx.strokeStyle = palette[style.icon]
  ctx.lineWidth = isIconBold ? 1.6 : 1
  ctx.beginPath()
  for (let i = 0; i < cells.length; i += CELL_STRIDE) {
    const r = Math.min(7, Math.min(cells[i + 2]!, cells[i + 3]!) * 0.26)
    traceIcon(ctx, state, cells[i + 4]!, cells[i + 5]!, r)
  }
  ctx.stroke()
}

/**
 * Builds a path of the cells' outlines, inset by `inset` pixels. Corners are rounded if the cell is
 * large enough.
 */
function traceOutlines(
  ctx: CanvasRenderingContext2D,
  cells: readonly number[],
  inset: number,
): void {
  ctx.beginPath()
  for (let i = 0; i < cells.length; i += CELL_STRIDE) {
    const x = cells[i]! + inset
    const y = cells[i + 1]! + inset
    const width = cells[i + 2]! - 2 * inset
    const height = cells[i + 3]! - 2 * inset
    if (height < ROUND) ctx.rect(x, y, width, height)
    else ctx.roundRect(x, y, width, height, height * RADIUS_FRACTION)
  }
}

/** Adds the icon of a pod state to the current path, centered on x, y with radius r. */
function traceIcon(
  ctx: CanvasRenderingContext2D,
  state: PodState,
  x: number,
  y: number,
  r: number,
): void {
  switch (state) {
    case 'ready':
      ctx.moveTo(x - r, y)
      ctx.lineTo(x - r * 0.3, y + r * 0.7)
      ctx.lineTo(x + r, y - r * 0.7)
      break
    case 'failed':
      ctx.moveTo(x - r, y - r)
      ctx.lineTo(x + r, y + r)
      ctx.moveTo(x + r, y - r)
      ctx.lineTo(x - r, y + r)
      break
    case 'backing-off':
      ctx.moveTo(x + r, y)
      ctx.arc(x, y, r, 0, Math.PI * 1.5)
      break
    case 'creating':
      ctx.moveTo(x, y - r)
      ctx.arc(x, y, r, -Math.PI / 2, Math.PI * 0.6)
      break
    case 'running':
      ctx.moveTo(x + r * 0.6, y)
      ctx.arc(x, y, r * 0.6, 0, Math.PI * 2)
      break
    case 'terminating':
      ctx.moveTo(x - r, y)
      ctx.lineTo(x + r, y)
      break
    case 'unscheduled':
      ctx.moveTo(x - r, y - r)
      ctx.lineTo(x + r, y - r)
      ctx.lineTo(x - r, y + r)
      ctx.lineTo(x + r, y + r)
      ctx.closePath()
      break
    case 'succeeded':
      ctx.moveTo(x - r * 0.6, y + r)
      ctx.lineTo(x - r * 0.6, y - r)
      ctx.lineTo(x + r, y - r * 0.4)
      ctx.lineTo(x - r * 0.6, y)
      break
    case 'off':
      ctx.moveTo(x, y - r)
      ctx.lineTo(x, y)
      ctx.moveTo(x + r * Math.SQRT1_2, y - r * Math.SQRT1_2)
      ctx.arc(x, y, r, -Math.PI / 4, Math.PI * 1.25)
      break
    case 'unknown':
      ctx.moveTo(x - r * 0.6, y - r * 0.4)
      ctx.arc(x, y - r * 0.4, r * 0.6, Math.PI, Math.PI * 2.4)
      ctx.lineTo(x, y + r * 0.4)
      ctx.moveTo(x, y + r * 0.8)
      ctx.lineTo(x, y + r)
  }
}
