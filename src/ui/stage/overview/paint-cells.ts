import { FONT, widthOf } from '../../base/text-width'
import type { Palette } from '../../base/theme/palette'
import type { PodState } from '../../kinds/pod/state'
import type { BoardPod } from '../pods/pod-board'

interface Look {
  readonly fill?: keyof Palette
  readonly stroke?: keyof Palette
  readonly sign: keyof Palette
  readonly dashed?: boolean
}

/**
 * The colors of a pod cell in each state. Problem states are darker than healthy ones, and an icon
 * distinguishes the states where it fits.
 */
const LOOKS: { readonly [state in PodState]: Look } = {
  unscheduled: { fill: 'surface', stroke: 'amber', sign: 'amber', dashed: true },
  creating: { fill: 'blueSoft', sign: 'blue' },
  running: { fill: 'blueSoft', stroke: 'blue', sign: 'blue' },
  ready: { fill: 'greenSoft', sign: 'green' },
  succeeded: { stroke: 'green', sign: 'green' },
  failed: { fill: 'red', sign: 'surface' },
  'backing-off': { fill: 'red', sign: 'surface' },
  terminating: { fill: 'greySoft', stroke: 'grey', sign: 'grey' },
  unknown: { stroke: 'grey', sign: 'grey', dashed: true },
}
/** Pod cells below this size are painted as plain squares in the icon's color. */
const TINY = 5
/** Pod cells of at least this size draw their state icon with a thicker line. */
const SIGNED = 9
/**
 * Pod cells of at least this height get rounded corners, with a radius of RADIUS_FRACTION of the
 * height.
 */
const ROUND = 12
const RADIUS_PART = 0.2
const DIM = 0.22

/** The label of a pod cell: the long form if it fits, otherwise the short form. */
export interface CellLabel {
  readonly long: string
  readonly short: string
}

interface Place {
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

/** The pod cells that share one state and opacity. */
interface Batch {
  /** Six numbers per cell, in screen pixels: x, y, width, height, and the x and y of its icon. */
  readonly cells: number[]
  readonly labels: Label[]
  /**
   * The bottom right corners (x, y) of unlabeled cells whose pods have the latest revision. Each
   * gets a notch instead of a label.
   */
  readonly notches: number[]
}

const CELL = 6
const LABEL_MAX = 12
/** The smallest readable font size for a cell label, in pixels. */
const LABEL_MIN = 7.5
const LABEL_WEIGHT = 600
const NOTCH_MIN = 6

/** Groups pod cells by style, so that all cells of one style are painted in a single batch. */
export class CellBatches {
  readonly #batches = new Map<string, Batch>()

  add({ view, lit, revision }: BoardPod, place: Place, label?: CellLabel): void {
    const name = lit ? view.state : `${view.state}-`
    let batch = this.#batches.get(name)
    if (!batch) {
      batch = { cells: [], labels: [], notches: [] }
      this.#batches.set(name, batch)
    }
    const { x, y, width, height } = place
    const r = signRadius(place)
    const words = label && (beside(place, r, label) ?? below(place, label))
    if (words) batch.labels.push(words)
    else if (revision?.latest && height >= NOTCH_MIN) batch.notches.push(x + width, y + height)
    const isBelow = words !== undefined && words.y > y + height / 2
    const middle = isBelow ? height * 0.32 : height / 2
    const across = isBelow ? width / 2 : Math.min(width / 2, 4 + 2 * r)
    batch.cells.push(x, y, width, height, x + across, y + middle)
  }

  paint(ctx: CanvasRenderingContext2D, palette: Palette, size: number): void {
    for (const [name, batch] of this.#batches) {
      const lit = !name.endsWith('-')
      const state = (lit ? name : name.slice(0, -1)) as PodState
      ctx.globalAlpha = lit ? 1 : DIM
      if (size < TINY) {
        const { sign } = LOOKS[state]
        paintTiny(ctx, batch.cells, palette[sign === 'surface' ? 'red' : sign])
      } else {
        paintBatch(ctx, batch.cells, state, palette, size >= SIGNED)
        paintWords(ctx, batch, palette[LOOKS[state].sign])
      }
    }
    ctx.globalAlpha = 1
  }
}

function signRadius({ width, height }: Place): number {
  return Math.min(7, Math.min(width, height) * 0.26)
}

/** Positions a label to the right of the cell's icon. Undefined if it doesn't fit. */
function beside({ x, y, width, height }: Place, r: number, label: CellLabel): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.66)
  const start = 7 + 3.2 * r
  const text = size < LABEL_MIN ? undefined : fitting(label, (width - start - 3) / size)
  return text === undefined ? undefined : { text, x: x + start, y: y + height / 2, size }
}

/**
 * Positions a label below the cell's icon, for cells that are roughly square. Undefined if it
 * doesn't fit.
 */
function below({ x, y, width, height }: Place, label: CellLabel): Label | undefined {
  const size = Math.min(LABEL_MAX, height * 0.42)
  const text = size < LABEL_MIN ? undefined : fitting(label, (width - 2) / size)
  if (text === undefined) return undefined
  const start = (width - widthOf(text, LABEL_WEIGHT) * size) / 2
  return { text, x: x + start, y: y + height * 0.76, size }
}

function fitting({ long, short }: CellLabel, room: number): string | undefined {
  return [long, short].find((text) => widthOf(text, LABEL_WEIGHT) <= room)
}

function paintWords(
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
  for (let i = 0; i < cells.length; i += CELL) {
    ctx.fillRect(cells[i]!, cells[i + 1]!, cells[i + 2]!, cells[i + 3]!)
  }
}

function paintBatch(
  ctx: CanvasRenderingContext2D,
  cells: readonly number[],
  state: PodState,
  palette: Palette,
  signed: boolean,
): void {
  const look = LOOKS[state]
  if (look.fill) {
    ctx.fillStyle = palette[look.fill]
    outline(ctx, cells, 0)
    ctx.fill()
  }
  if (look.stroke) {
    ctx.strokeStyle = palette[look.stroke]
    ctx.lineWidth = 1
    if (look.dashed) ctx.setLineDash([2, 2])
    outline(ctx, cells, 0.5)
    ctx.stroke()
    ctx.setLineDash([])
  }
  ctx.strokeStyle = palette[look.sign]
  ctx.lineWidth = signed ? 1.6 : 1
  ctx.beginPath()
  for (let i = 0; i < cells.length; i += CELL) {
    const r = Math.min(7, Math.min(cells[i + 2]!, cells[i + 3]!) * 0.26)
    sign(ctx, state, cells[i + 4]!, cells[i + 5]!, r)
  }
  ctx.stroke()
}

/**
 * Builds a path of the cells' outlines, inset by `inset` pixels. Corners are rounded if the cell is
 * large enough.
 */
function outline(ctx: CanvasRenderingContext2D, cells: readonly number[], inside: number): void {
  ctx.beginPath()
  for (let i = 0; i < cells.length; i += CELL) {
    const x = cells[i]! + inside
    const y = cells[i + 1]! + inside
    const width = cells[i + 2]! - 2 * inside
    const height = cells[i + 3]! - 2 * inside
    if (height < ROUND) ctx.rect(x, y, width, height)
    else ctx.roundRect(x, y, width, height, height * RADIUS_PART)
  }
}

/** Adds the icon of a pod state to the current path, centered on x, y with radius r. */
function sign(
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
    case 'unknown':
      ctx.moveTo(x - r * 0.6, y - r * 0.4)
      ctx.arc(x, y - r * 0.4, r * 0.6, Math.PI, Math.PI * 2.4)
      ctx.lineTo(x, y + r * 0.4)
      ctx.moveTo(x, y + r * 0.8)
      ctx.lineTo(x, y + r)
  }
}
