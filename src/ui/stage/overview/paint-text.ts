// Paints single lines of text on the overview canvas.
import type { Rect } from '../../base/rect'
import { FONT, widthOf } from '../../base/text-width'
import type { Palette } from '../../session/view/palette'

const TEXT_MIN = 8.5
const TEXT_MAX = 13
/** The gap between a name and its count, in multiples of the font size. */
const COUNT_GAP = 0.4
/** Keeps a rounding error from truncating text whose font was reduced to fit exactly. */
const ROUNDING_EM = 0.01

interface TextTarget {
  readonly ctx: CanvasRenderingContext2D
  readonly palette: Palette
}

interface TextStyle {
  readonly color: string
  readonly weight?: number
  readonly align?: CanvasTextAlign
  /** True to reduce the font size before truncating the text. */
  readonly shrinks?: boolean
  /** True to truncate at the start, for names that differ only at their ends. */
  readonly keepsEnd?: boolean
}

/**
 * Paints one line of text, truncated to fit `bounds`, and returns its width. Paints nothing if the
 * text would be too small to read.
 */
export function paintText(
  target: TextTarget,
  content: string,
  bounds: Rect,
  style: TextStyle,
): number {
  const { ctx } = target
  const weight = style.weight ?? 500
  const maxSize = Math.min(TEXT_MAX, bounds.height * 0.72)
  const fits = style.shrinks ? bounds.width / Math.max(1, widthOf(content, weight)) : maxSize
  const size = Math.min(maxSize, Math.max(TEXT_MIN, fits))
  if (size < TEXT_MIN || bounds.width < size) return 0
  const font = `${weight} ${size}px ${FONT}`
  if (ctx.font !== font) ctx.font = font
  ctx.fillStyle = style.color
  ctx.textBaseline = 'middle'
  ctx.textAlign = style.align ?? 'left'
  const truncated = truncate(content, style, bounds.width / size)
  const x = style.align === 'center' ? bounds.x + bounds.width / 2 : bounds.x
  ctx.fillText(truncated, x, bounds.y + bounds.height / 2)
  return widthOf(truncated, weight) * size
}

/**
 * Shortens text to `width`, in multiples of the font size. Keeps only the number if there is one,
 * as in `worker-17` or `3 pending`, since it is the most informative part.
 */
function truncate(content: string, { weight = 500, keepsEnd }: TextStyle, width: number): string {
  const fullWidth = widthOf(content, weight)
  if (fullWidth <= width + ROUNDING_EM) return content
  const number = (keepsEnd ? /^[a-z]+-(\d+)$/ : /-(\d+)$|^(\d+) /).exec(content)
  if (number) return number[1] ?? number[2]!
  const length = Math.max(1, Math.floor((content.length * width) / fullWidth) - 1)
  return keepsEnd ? `…${content.slice(-length)}` : `${content.slice(0, length)}…`
}

/** Paints a name and a count after it. Omits a count that doesn't fit, because `10…` misleads. */
export function paintNameAndCount(
  target: TextTarget,
  [name, count]: readonly [name: string, count: string],
  { bounds, ...style }: TextStyle & { readonly bounds: Rect },
): void {
  const [nameEm, countEm] = [widthOf(name, style.weight ?? 500), widthOf(count, 500)]
  const size = Math.min(TEXT_MAX, bounds.width / (nameEm + COUNT_GAP + countEm))
  if (count === '' || size < TEXT_MIN) {
    paintText(target, name, bounds, { ...style, shrinks: true })
    return
  }
  const used = paintText(
    target,
    name,
    { ...bounds, width: Math.max(1, nameEm) * size },
    { ...style, shrinks: true },
  )
  const rest = { ...bounds, x: bounds.x + used + COUNT_GAP * size, width: countEm * size }
  paintText(target, count, rest, { color: target.palette.muted, shrinks: true })
}
