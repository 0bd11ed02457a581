import './pod-cell.css'
import type { ReactNode } from 'react'
import { Fragment } from 'react'
import { firstFitting, fitText, pixelWidth, shorten } from '../../base/text-width'
import type { CubeLook } from '../../marks/pod-cube'
import { Cube } from '../../marks/pod-cube'
import type { CellSize } from '../layout/cell-grid'
import type { PodStatusText } from './pod-status'

interface Props {
  readonly size: CellSize
  /** The cell's size in pixels. */
  readonly width: number
  readonly height: number
  /** One cube, or one for each container. */
  readonly cubes: readonly CubeLook[]
  readonly name: string
  /** The start of the pod's name, if `name` is only its random suffix. It is in the DOM, but hidden. */
  readonly nameStart?: string | undefined
  readonly status: PodStatusText
}

/** These must match pod-cell.css. */
const PADDING = { tile: 4, beside: 16 }
const GAP = 6
const SUFFIX_WIDTH = 37
/** A tile of this height has room for a status of two lines. */
const TALL_TILE = 96
/** Words don't fill their lines, so two lines hold less than twice as much as one. */
const TWO_LINES_FACTOR = 1.55

/** The content of any pod's or stack's cell: a cube, a name and one status. */
export function CellLabel({ size, width, height, cubes, name, nameStart, status }: Props) {
  if (size === 'cube') return <Cubes looks={cubes.slice(0, 1)} size={Math.min(width, height) - 2} />
  const cube = Math.min(
    size === 'tile' ? Math.min(48, height - (height >= TALL_TILE ? 58 : 40)) : height - 5,
    size === 'tile' ? width : width < 130 ? 19 : 30,
  )
  const room = size === 'tile' ? width - PADDING.tile : width - PADDING.beside - cube
  const words =
    size === 'tile' || size === 'card'
      ? {
          name: shorten(name, room),
          status: fitText(
            status.texts,
            size === 'tile' && height >= TALL_TILE ? room * TWO_LINES_FACTOR : room,
          ),
        }
      : shareLine(name, status, room, cube + GAP)
  return (
    <>
      {!('hidesCube' in words) && <Cubes looks={cubes} size={cube} />}
      <span className="pod-words">
        <span className="pod-name">
          {nameStart && size === 'tile' && <span className="text-muted">Pod </span>}
          {nameStart && <span hidden>{nameStart}</span>}
          {nameStart ? <code>{words.name}</code> : words.name}
        </span>{' '}
        <span className="pod-status" data-tone={status.tone}>
          {size === 'tile' ? withBreaks(words.status) : words.status}
        </span>
      </span>
    </>
  )
}

/** Fits a name and a status in one line by shortening the name. A warning may displace the name, and then the cube. */
function shareLine(
  name: string,
  { texts, tone, isImplied }: PodStatusText,
  room: number,
  cubeRoom: number,
) {
  const end = Math.min(Math.max(pixelWidth(name), SUFFIX_WIDTH), SUFFIX_WIDTH + 14)
  const beside = (width: number) => firstFitting(texts, room - width - GAP)
  const whole = beside(Math.max(end, pixelWidth(name)))
  const status = isImplied ? undefined : (whole ?? beside(end))
  if (status) return { name: shorten(name, room - pixelWidth(status) - GAP), status }
  if (!tone) return { name: shorten(name, room), status: '' }
  const alone = !firstFitting(texts, room) && firstFitting(texts, room + cubeRoom)
  return alone
    ? { name: '', status: alone, hidesCube: true }
    : { name: '', status: fitText(texts, room) }
}

/** Lets a word such as `CrashLoopBackOff` wrap before a capital. */
const withBreaks = (text: string): ReactNode =>
  text.split(/(?<=[a-z:])(?=[A-Z])/).map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a part is its position
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ))

function Cubes({ looks, size }: { readonly looks: readonly CubeLook[]; readonly size: number }) {
  if (looks.length === 1) return <Cube look={looks[0]!} size={size} />
  const each = Math.floor(size / Math.ceil(Math.sqrt(looks.length)))
  return (
    <span data-noun="container" className="pod-cubes" style={{ width: size, height: size }}>
      {looks.map((look, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a container keeps its position
        <Cube key={index} look={look} size={each} />
      ))}
    </span>
  )
}
