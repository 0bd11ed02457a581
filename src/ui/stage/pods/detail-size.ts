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
export function detailScale(maxFactor: number, available: Size, text: Size): number {
  const step =
    2 **
    (Math.ceil(Math.log2(neededScale(available, text)) * STEPS_PER_DOUBLING) / STEPS_PER_DOUBLING)
  return Math.max(1, Math.min(maxFactor, step))
}

/** Returns the factor by which `text` must shrink to fit in `available`. */
export function neededScale(available: Size, text: Size): number {
  return Math.max(text.width / available.width, text.height / available.height)
}

/** Returns whether lines of text fit in `available` if they may shrink by up to `maxFactor`. */
export function linesFit(maxFactor: number, available: Size, lines: readonly string[]): boolean {
  return neededScale(available, measureLines(lines)) <= maxFactor
}

/**
 * The number of font size steps between a size and its half. Sizes are quantized because each new
 * font size is expensive for the browser.
 */
const STEPS_PER_DOUBLING = 8

/** The font size, font weight and line height of detail text. They mirror the style sheet. */
const FONT_SIZE = 12
const WEIGHT = 600
const LINE = 17
/**
 * The extra width of a detail line, in pixels: its icon, the gaps between its parts, and its
 * padding.
 */
const LINE_EXTRA_WIDTH = 46

/**
 * Returns the size of a cell's text at the detail zoom level, including icons and padding. `count`
 * is the total number of lines, if `lines` holds only the longest.
 */
export function measureLines(lines: readonly string[], count = lines.length): Size {
  const width = lines.reduce(
    (widest, line) => Math.max(widest, widthOf(line, WEIGHT) * FONT_SIZE),
    0,
  )
  return { width: width + LINE_EXTRA_WIDTH, height: count * LINE + 2 }
}
