import { Circle, CircleDashed, CircleHelp } from 'lucide-react'
import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import {
  type ComponentId,
  componentCatalog,
  componentSubject,
} from '../../kinds/machine/component-catalog'
import type { ComponentStatus } from '../../kinds/machine/components'
import { hidesExplanations, useSpoilers } from '../../session/spoilers'
import { StageItem } from '../stage-item'

interface Props {
  readonly machine: string
  readonly id: ComponentId
  readonly status: ComponentStatus
  /** The chip's place on its card. Undefined if the chip is part of the card's line of text. */
  readonly rect?: Rect
  readonly children?: ReactNode
}

const STATE_WORDS = { running: 'Running', starting: 'Not ready', down: 'Down', unknown: 'Unknown' }
const STATE_ICONS = { running: Circle, starting: CircleDashed, down: Circle, unknown: CircleHelp }

/** A component on a machine's card. Its tooltip gives its job and its state. */
export function ComponentChip({ machine, id, status, rect, children }: Props) {
  const { label, job } = componentCatalog[id]
  const { state, active = false, standby, deposed, lapsed } = status
  const isHidden = useSpoilers(hidesExplanations)
  const sentence = isHidden
    ? `${STATE_WORDS[state]}${active ? ' and active' : ''}.`
    : status.sentence
  const Icon = STATE_ICONS[state]
  return (
    <StageItem
      subject={componentSubject(machine, id)}
      className="component"
      style={rect && { left: rect.x, top: rect.y, width: rect.width, height: rect.height }}
      aria-description={`${label} on ${machine}. ${sentence}`}
      title={isHidden ? sentence : `${job}\n${sentence}`}
      data-testid="component"
      data-name={id}
      data-state={state}
      data-active={active}
      data-standby={standby || undefined}
      data-deposed={deposed || lapsed}
    >
      <Icon aria-hidden strokeWidth={3} className="component-state" />
      <span className="component-name">{label}</span>
      {children}
    </StageItem>
  )
}
