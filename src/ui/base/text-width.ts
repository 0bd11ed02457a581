/** The page's font family, for drawing and measuring text on a canvas. */
export const FONT = '"Inter Variable", system-ui, sans-serif'

const SAMPLE_PIXELS = 100
const WIDTHS_MAX = 5000
/** Measured once: measuring costs more than drawing. */
const widths = new Map<string, number>()
let measureContext: OffscreenCanvasRenderingContext2D | undefined

/**
 * The width of a string in the page's font at a font size of 1 px. Multiply it by the actual size.
 */
export function widthOf(text: string, weight: number): number {
  const key = `${weight} ${text}`
  let width = widths.get(key)
  if (width === undefined) {
    measureContext ??= new OffscreenCanvas(1, 1).getContext('2d')!
    measureContext.font = `${weight} ${SAMPLE_PIXELS}px ${FONT}`
    width = measureContext.measureText(text).width / SAMPLE_PIXELS
    if (widths.size > WIDTHS_MAX) widths.clear()
    widths.set(key, width)
  }
  return width
}
