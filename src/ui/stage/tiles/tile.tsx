import { memo, type ReactElement } from 'react'
import type { Rect } from '../../base/rect'
import type { Tone } from '../../kinds/kind'
import { ToneIcon, toneTextClass } from '../../marks/tone-icon'
import { stageCommands } from '../../session/stage-commands'
import type { Subject } from '../../session/ui-state'
import { StageItem } from '../stage-item'
import { sameRect } from '../surface/culling'

/** A workload, Service, Ingress or Gateway as shown in the tile overview. */
export interface Tile {
  readonly id: string
  /** The object that the tile selects. Undefined for a group that is not an API object. */
  readonly subject?: Subject
  readonly icon: ReactElement
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /** The tile's ready and total pods or endpoints, such as `2/3`. */
  readonly count: string
  readonly tone: Tone
  /** A short description of the object's status. */
  readonly word: string
  readonly parts: readonly TilePart[]
}

/** One segment of a tile's status bar: the number of pods or endpoints in one state. */
export interface TilePart {
  readonly state: string
  readonly tone: Tone
  readonly count: number
}

interface Props {
  readonly tile: Tile
  readonly rect: Rect
  readonly isDense: boolean
}

export const TileView = memo(
  function TileView({ tile, rect, isDense }: Props) {
    const { subject, icon, kind, name, namespace, count, tone, word, parts } = tile
    const states = parts.map((part) => `${part.count} ${part.state}`).join(', ')
    const description = [word, states].filter((text) => text !== '').join('. ')
    const shared = {
      className: 'tile',
      style: {
        transform: `translate(${rect.x}px, ${rect.y}px)`,
        width: rect.width,
        height: rect.height,
      },
      title: `${kind} ${namespace ? `${namespace}/` : ''}${name}: ${description}`,
      'data-testid': 'tile',
      'data-kind': kind,
      'data-name': name,
      'data-tone': tone,
    }
    const body = (
      <>
        <p>
          {isDense ? <ToneIcon tone={tone} size={13} /> : icon}
          <b>{name}</b>
          <span className="tile-count">{count}</span>
        </p>
        {!isDense && (
          <p className={toneTextClass[tone]}>
            <ToneIcon tone={tone} size={13} />
            <span className="truncate">{word}</span>
          </p>
        )}
        <div className="tile-parts">
          {parts.map((part) => (
            <i key={part.state} data-tone={part.tone} style={{ flexGrow: part.count }} />
          ))}
        </div>
      </>
    )
    if (!subject) return <div {...shared}>{body}</div>
    return (
      <StageItem
        {...shared}
        subject={subject}
        aria-description={`${kind} ${name}: ${description}`}
        onDoubleClick={() => stageCommands.reveal(subject)}
      >
        {body}
      </StageItem>
    )
  },
  (a, b) => a.tile === b.tile && a.isDense === b.isDense && sameRect(a.rect, b.rect),
)
