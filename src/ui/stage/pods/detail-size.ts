import { widthOf } from '../../base/text-width'

interface Size {
  readonly width: number
  readonly height: number
}

/**
 * Returns the factor by which a cell's content shrinks at the detail zoom level. The content
 * shrinks just enough for `text` to fit, so that large cells keep large text. `maxFactor` is the
 * limit for the current zoom.
 */
export function detailScale(most: number, room: Size, text: Size): number {
  const step = 2 ** (Math.ceil(Math.log2(neededScale(room, text)) * STEPS) / STEPS)
  return Math.max(1, Math.min(most, step))
}

/** Returns the factor by which `text` must shrink to fit in `available`. */
export function neededScale(room: Size, text: Size): number {
  return Math.max(text.width / room.width, text.height / room.height)
}

/** Returns whether the lines fit in `available` when they shrink by `maxFactor`. */
export function hasRoom(most: number, room: Size, lines: readonly string[]): boolean {
  return neededScale(room, textSize(lines)) <= most
}

/**
 * The number of shrink factors per doubling. Factors are quantized because each new font size costs
 * the browser time.
 */
const STEPS = 8

/** The font size, font weight and line height of detail text. They mirror the style sheet. */
const LETTERS = 12
const WEIGHT = 600
const LINE = 17
/**
 * The extra width of a detail line, in pixels: its icon, the gaps between its parts, and its
 * padding.
 */
const BESIDE = 46

/**
 * Returns the size that lines of detail text need, including icons and padding. Pass `count` if
 * there are more lines, none longer than these.
 */
export function textSize(lines: readonly string[], count = lines.length): Size {
  const width = lines.reduce((most, line) => Math.max(most, widthOf(line, WEIGHT) * LETTERS), 0)
  return { width: width + BESIDE, height: count * LINE + 2 }
}
