import './wire.css'
import { type KeyboardEvent, memo } from 'react'
import type { Point, Rect } from '../../base/rect'
import { type Subject, sameSubject, useUi } from '../../session/ui-state'
import { StageItem } from '../stage-item'

export type WireTone = 'calm' | 'good' | 'warn' | 'dead'

const TONE_CLASSES: { readonly [tone in WireTone]: string } = {
  calm: '',
  good: 'wire-ready',
  warn: 'wire-not-ready',
  dead: 'wire-dead',
}

interface Props {
  /** The key of the wire's subject, used for selection. */
  readonly wireKey: string
  /** The wire's line, as SVG path data. */
  readonly path: string
  readonly tone: WireTone
}

/**
 * Draws the line of a connection. The line is not focusable; keyboard users reach its `WireTag`.
 */
export const Wire = memo(function Wire({ wireKey, path, tone }: Props) {
  const subject = { kind: 'wire', key: wireKey } as const
  const isSelected = useUi((state) => sameSubject(state.selection, subject))
  return (
    <>
      <WireHit path={path} subject={subject} />
      <path
        d={path}
        className={`wire ${TONE_CLASSES[tone]} ${isSelected ? 'wire-lit' : ''}`}
        data-testid="wire"
        data-tone={tone}
        data-key={wireKey}
      />
    </>
  )
})

interface HitProps {
  readonly path: string
  readonly subject: Subject
  readonly title?: string
}

/**
 * A wide, invisible copy of a wire that serves as its click target. Render it directly before the
 * wire, so that the hover style applies.
 */
export function WireHit({ path, subject, title }: HitProps) {
  const select = useUi((state) => state.select)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the items at its ends offer keyboard access
    <path
      d={path}
      className="wire-hit"
      data-wire={subject.key}
      onClick={(event) => {
        event.stopPropagation()
        select(subject)
      }}
      onKeyDown={(event: KeyboardEvent) => {
        if (event.key === 'Enter') select(subject)
      }}
    >
      {title && <title>{title}</title>}
    </path>
  )
}

interface TagProps {
  readonly wireKey: string
  readonly x: number
  readonly y: number
  /** The accessible name of the connection. */
  readonly label: string
  readonly tone: WireTone
  /** Text to show on the wire instead of a dot. */
  readonly text?: string
}

const TAG_SIZE = 14

/** Returns the rectangle of a wire's tag, centered on the given point. */
export function tagRect({ x, y }: Point): Rect {
  return { x: x - TAG_SIZE / 2, y: y - TAG_SIZE / 2, width: TAG_SIZE, height: TAG_SIZE }
}

/** The dot or label on a wire. It receives keyboard focus and opens the wire's menu. */
export const WireTag = memo(function WireTag({ wireKey, x, y, label, tone, text }: TagProps) {
  return (
    <StageItem
      subject={{ kind: 'wire', key: wireKey }}
      title={label}
      className="wire-tag"
      data-testid="wire-tag"
      data-tone={tone}
      data-key={wireKey}
      data-text={text !== undefined}
      style={{ left: x, top: y }}
    >
      {text}
    </StageItem>
  )
})
