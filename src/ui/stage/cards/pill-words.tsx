import './service.css'
import type { ReactNode } from 'react'
import { firstFitting, fitText, pixelWidth, shorten } from '../../base/text-width'
import { useStageContext } from '../stage-context'

interface Props {
  /** The card's key in the layout's `trafficCards`. */
  readonly cardKey: string
  readonly icon: ReactNode
  /** Shown before the name if there is room. */
  readonly kind?: string | undefined
  readonly name: string
  /** Shown after the name, as many as fit. */
  readonly notes?: readonly string[]
  /** Alternative wordings of the state at the card's end, the longest first. */
  readonly states: readonly string[]
  readonly tone?: 'red' | 'amber' | undefined
}

/** These must match service.css. */
const PADDING = 18
const ICON_WIDTH = 20
const GAP = 6
const NAME_FONT = { size: 13, weight: 600 }
/** To make room for a warning or an error, the name may be shortened down to this width. */
const NAME_WIDTH_MIN = 44

/** The line of a Service, an Ingress, a Gateway or a load balancer: its name, and then its state. */
export function PillWords({ cardKey, icon, kind, name, notes = [], states, tone }: Props) {
  const { trafficCards, magnification } = useStageContext().layout
  const width = (trafficCards.get(cardKey)?.width ?? 0) / magnification - PADDING
  const nameWidth = pixelWidth(name, NAME_FONT)
  const state =
    firstFitting(states, width - nameWidth - GAP) ??
    (tone ? fitText(states, width - Math.min(nameWidth, NAME_WIDTH_MIN) - GAP) : '')
  const room = width - (state ? pixelWidth(state) + GAP : 0)
  const hasIcon = nameWidth + ICON_WIDTH <= room
  const hasKind = kind && nameWidth + ICON_WIDTH + pixelWidth(kind) + 2 * GAP <= room
  return (
    <>
      {hasIcon && icon}
      <span className="fitting">
        {hasKind && <span className="text-muted">{kind} </span>}
        <b>{shorten(name, room, NAME_FONT)}</b>{' '}
        {notes.map((note) => (
          <span key={note} className="state-words">
            {note}{' '}
          </span>
        ))}
      </span>
      {state && (
        <span className="state-words" data-tone={tone}>
          {state}
        </span>
      )}
    </>
  )
}
