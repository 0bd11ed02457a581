/** The page's font family, for drawing and measuring text on a canvas. */
export const FONT = '"Inter Variable", system-ui, sans-serif'

const SAMPLE_PIXELS = 100
const WIDTHS_MAX = 5000
/**
 * Caches text widths by font weight and text, up to `WIDTHS_MAX`. Without this cache, three
 * measurements for each of the 600 pods of `bench:page nodes-30` take 5 ms per frame instead of 0.7
 * ms.
 */
const textWidthCache = new Map<string, number>()
let measureContext: OffscreenCanvasRenderingContext2D | undefined

/**
 * The width of a string in the page's font at a font size of 1 px. Multiply it by the actual size.
 */
export function widthOf(text: string, weight: number): number {
  const key = `${weight} ${text}`
  let width = textWidthCache.get(key)
  if (width === undefined) {
    measureContext ??= new OffscreenCanvas(1, 1).getContext('2d')!
    measureContext.font = `${weight} ${SAMPLE_PIXELS}px ${FONT}`
    width = measureContext.measureText(text).width / SAMPLE_PIXELS
    if (textWidthCache.size > WIDTHS_MAX) textWidthCache.clear()
    textWidthCache.set(key, width)
  }
  return width
}
