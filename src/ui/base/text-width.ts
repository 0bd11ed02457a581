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

export interface Font {
  /** In pixels. */
  readonly size: number
  readonly weight: number
}

/** The font of most words on the stage. */
export const SMALL_FONT: Font = { size: 12, weight: 500 }

/** A canvas doesn't apply the page's font features, which make some letters wider. */
const FEATURE_SLACK = 1.03

/** Returns a text's width in pixels. All digits count alike, so that a countdown keeps its form. */
export const pixelWidth = (text: string, { size, weight }: Font = SMALL_FONT): number =>
  widthOf(text.replace(/\d/g, '0'), weight) * size * FEATURE_SLACK

/** Returns the first of a text's forms that fits into `width` pixels. Undefined if none does. */
export const firstFitting = (forms: readonly string[], width: number, font?: Font) =>
  forms.find((form) => pixelWidth(form, font) <= width)

/** What tells the names of replicas and machines apart: `-1`, `…x2x9k`, or a final count or number. */
const NAME_END = /[-…]\w{1,5}$|×?\d+$/

/** Shortens a text to `width` pixels. A name keeps its end, so that `data-web-1` becomes `dat…-1`. */
export function shorten(text: string, width: number, font?: Font): string {
  if (pixelWidth(text, font) <= width) return text
  const tail = NAME_END.exec(text)?.[0] ?? ''
  const end = `…${tail.replace('…', '')}`
  let head = text.slice(0, text.length - tail.length)
  while (head && pixelWidth(head + end, font) > width) head = head.slice(0, -1)
  return head.trimEnd() + end
}

/** Returns the first form that fits, or else the last one, shortened. */
export const fitText = (forms: readonly string[], width: number, font?: Font): string =>
  firstFitting(forms, width, font) ?? shorten(forms.at(-1) ?? '', width, font)
