import './pod-name.css'
import { widthOf } from '../base/text-width'
import { REVISION_TAG_EM } from './revision-tag'

/**
 * The size of a pod's cell on the stage: the fewer pods, the larger their cells. `large` has two
 * lines, and `small` fits only short names. `tall` is for stacked pods, where a few cells fill the
 * card and show an icon per pod.
 */
export type CellSize = 'tall' | 'large' | 'medium' | 'slim' | 'small'

/** The font metrics of a pod name. They must match pod-cell.css. */
export interface NameMetrics {
  /** The pod name's font size, in pixels. */
  readonly size: number
  readonly weight: number
  /** The pod name's letter spacing, in em. */
  readonly spacing: number
}

export interface CellMetrics extends NameMetrics {
  /** The size of the state icon, in pixels. */
  readonly iconSize: number
  /** The width in pixels that the cell's border, icon and gaps take. */
  readonly reservedWidth: number
}

/** The metrics of each cell size. They must match pod-cell.css. */
export const CELL_METRICS: { readonly [size in CellSize]: CellMetrics } = {
  tall: { size: 15, weight: 600, spacing: -0.02, iconSize: 15, reservedWidth: 30 },
  large: { size: 15, weight: 600, spacing: -0.02, iconSize: 18, reservedWidth: 54 },
  medium: { size: 13, weight: 500, spacing: -0.02, iconSize: 14, reservedWidth: 34 },
  slim: { size: 12, weight: 500, spacing: -0.02, iconSize: 14, reservedWidth: 27 },
  small: { size: 12, weight: 500, spacing: -0.02, iconSize: 12, reservedWidth: 25 },
}
/** The font metrics of the status line below a pod name. They must match pod-cell.css. */
export const STATUS_FONT = { size: 12, weight: 500 }
/** The extra width in pixels that a countdown ring needs compared with a plain icon. */
const RING_WIDTH = 6
const RESTARTS_WIDTH = 32

/**
 * Returns the metrics of a cell size, with the font size raised to at least `minFontSize`, as
 * pod-cell.css does.
 */
export function cellMetrics(size: CellSize, minFontSize = 0): CellMetrics {
  const metrics = CELL_METRICS[size]
  return minFontSize > metrics.size ? { ...metrics, size: minFontSize } : metrics
}

interface CellExtras {
  readonly ring: boolean
  readonly restarts: number
  readonly revision: boolean
}

/** Returns the width in pixels that is left for the name in a cell of this width. */
export function availableNameWidth(
  metrics: CellMetrics,
  width: number,
  { ring, restarts, revision }: CellExtras,
): number {
  const others = (ring ? RING_WIDTH : 0) + (restarts > 0 ? RESTARTS_WIDTH : 0)
  return width - metrics.reservedWidth - others - (revision ? REVISION_TAG_EM * metrics.size : 0)
}

interface Props {
  readonly head: string
  /** The suffix that distinguishes the pods of one owner. It is never truncated. */
  readonly tail?: string
  /** The width available for the name, in pixels. */
  readonly maxWidth: number
  readonly metrics: NameMetrics
}

/**
 * Before a pod name is truncated, its letter spacing may shrink by this many em, and its font by
 * `SHRINK_FACTOR`.
 */
const SPACING_REDUCTION = 0.03
const SHRINK_FACTOR = 0.92

/**
 * Renders a pod name on one line, truncated in JavaScript. Truncating with CSS would cost a clip
 * per name in every frame.
 */
export function PodName({ head, tail = '', maxWidth, metrics }: Props) {
  const { text, tight, size } = fitName(head, tail, maxWidth, metrics)
  const style = tight
    ? {
        letterSpacing: `${metrics.spacing - SPACING_REDUCTION}em`,
        fontSize: size === 1 ? undefined : `${size}em`,
      }
    : undefined
  return (
    <span className="pod-name" style={style}>
      {text}
    </span>
  )
}

interface FittedName {
  readonly text: string
  readonly tight: boolean
  /** The font size, as a multiple of the cell's normal font size. */
  readonly size: number
}

/**
 * The minimum length of a truncated name prefix. A shorter prefix is meaningless, so it is dropped.
 */
const PREFIX_LENGTH_MIN = 3

/**
 * Fits a pod name into `maxWidth` pixels by tightening, shrinking and then truncating it. If not
 * even a short prefix fits, only the suffix remains, without its dash.
 */
export function fitName(
  head: string,
  tail: string,
  maxWidth: number,
  metrics: NameMetrics,
): FittedName {
  const widthAt = (text: string, spacing: number) =>
    (widthOf(text, metrics.weight) + text.length * spacing) * metrics.size
  const fullName = head + tail
  if (widthAt(fullName, metrics.spacing) <= maxWidth)
    return { text: fullName, tight: false, size: 1 }
  const spacing = metrics.spacing - SPACING_REDUCTION
  const needed = widthAt(fullName, spacing)
  if (needed <= maxWidth) return { text: fullName, tight: true, size: 1 }
  if (needed * SHRINK_FACTOR <= maxWidth)
    return { text: fullName, tight: true, size: SHRINK_FACTOR }
  const rest = maxWidth / SHRINK_FACTOR - widthAt(`…${tail}`, spacing)
  const prefixLength = Math.max(1, Math.floor((head.length * rest) / widthAt(head, spacing)))
  const short = `${head.slice(0, prefixLength)}…${tail}`
  return {
    text: prefixLength >= PREFIX_LENGTH_MIN ? short : tail.slice(1) || short,
    tight: true,
    size: SHRINK_FACTOR,
  }
}
