import './pod-name.css'
import { widthOf } from '../base/text-width'
import { REVISION_PART } from './revision-tag'

/**
 * The size of a pod's cell on the stage: the fewer pods, the larger their cells. `large` has two
 * lines, and `small` fits only short names. `tall` is for stacked pods, where a few cells fill the
 * card and show an icon per pod.
 */
export type CellSize = 'tall' | 'large' | 'medium' | 'slim' | 'small'

/** The font metrics of a pod name. They must match pod-cell.css. */
export interface NameLook {
  /** The font size, in pixels. */
  readonly size: number
  readonly weight: number
  /** The letter spacing, in em. */
  readonly spacing: number
}

export interface CellLook extends NameLook {
  /** The size of the state icon, in pixels. */
  readonly sign: number
  /** The width in pixels that the cell's border, icon and gaps take. */
  readonly beside: number
}

/** The metrics of each cell size. They must match pod-cell.css. */
export const CELL_LOOKS: { readonly [size in CellSize]: CellLook } = {
  tall: { size: 15, weight: 600, spacing: -0.02, sign: 15, beside: 30 },
  large: { size: 15, weight: 600, spacing: -0.02, sign: 18, beside: 54 },
  medium: { size: 13, weight: 500, spacing: -0.02, sign: 14, beside: 34 },
  slim: { size: 12, weight: 500, spacing: -0.02, sign: 14, beside: 27 },
  small: { size: 12, weight: 500, spacing: -0.02, sign: 12, beside: 25 },
}
/** The font metrics of the status line below a pod name. They must match pod-cell.css. */
export const WORD = { size: 12, weight: 500 }
/** The extra width in pixels that a countdown ring needs compared with a plain icon. */
const RING = 6
const RESTARTS = 20

/**
 * Returns the metrics of a cell size, with the font size raised to at least `minFontSize`, as
 * pod-cell.css does.
 */
export function cellLook(size: CellSize, leastText = 0): CellLook {
  const look = CELL_LOOKS[size]
  return leastText > look.size ? { ...look, size: leastText } : look
}

interface Beside {
  readonly ring: boolean
  readonly restarts: number
  readonly revision: boolean
}

/** Returns the width in pixels that is left for the name in a cell of this width. */
export function nameRoom(
  look: CellLook,
  width: number,
  { ring, restarts, revision }: Beside,
): number {
  const others = (ring ? RING : 0) + (restarts > 0 ? RESTARTS : 0)
  return width - look.beside - others - (revision ? REVISION_PART * look.size : 0)
}

interface Props {
  readonly head: string
  /** The suffix that distinguishes the pods of one owner. It is never truncated. */
  readonly tail?: string
  /** The width available for the name, in pixels. */
  readonly room: number
  readonly look: NameLook
}

/**
 * Before a name is truncated, its letter spacing may shrink by this many em, and its font by the
 * factor below.
 */
const TIGHTER = 0.03
const SMALLER = 0.92

/**
 * Renders a pod name on one line, truncated in JavaScript. Truncating with CSS would cost a clip
 * per name in every frame.
 */
export function PodName({ head, tail = '', room, look }: Props) {
  const { text, tight, size } = fitName(head, tail, room, look)
  const style = tight
    ? {
        letterSpacing: `${look.spacing - TIGHTER}em`,
        fontSize: size === 1 ? undefined : `${size}em`,
      }
    : undefined
  return (
    <span className="pod-name" style={style}>
      {text}
    </span>
  )
}

interface Fitted {
  readonly text: string
  readonly tight: boolean
  /** The font size, as a multiple of the cell's normal font size. */
  readonly size: number
}

/**
 * The minimum length of a truncated name prefix. A shorter prefix is meaningless, so it is dropped.
 */
const LETTERS_MIN = 3

/**
 * Fits a pod name into `maxWidth` pixels by tightening, shrinking and then truncating it. If not
 * even a short prefix fits, only the suffix remains, without its dash.
 */
export function fitName(head: string, tail: string, room: number, look: NameLook): Fitted {
  const widthAt = (text: string, spacing: number) =>
    (widthOf(text, look.weight) + text.length * spacing) * look.size
  const whole = head + tail
  if (widthAt(whole, look.spacing) <= room) return { text: whole, tight: false, size: 1 }
  const spacing = look.spacing - TIGHTER
  const needed = widthAt(whole, spacing)
  if (needed <= room) return { text: whole, tight: true, size: 1 }
  if (needed * SMALLER <= room) return { text: whole, tight: true, size: SMALLER }
  const rest = room / SMALLER - widthAt(`…${tail}`, spacing)
  const letters = Math.max(1, Math.floor((head.length * rest) / widthAt(head, spacing)))
  const short = `${head.slice(0, letters)}…${tail}`
  return {
    text: letters >= LETTERS_MIN ? short : tail.slice(1) || short,
    tight: true,
    size: SMALLER,
  }
}
