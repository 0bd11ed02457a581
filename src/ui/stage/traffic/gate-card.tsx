import { DoorOpen, Waypoints } from 'lucide-react'
import { memo } from 'react'
import type { Rect } from '../../base/rect'
import type { Gate } from '../../kinds/gates'
import { StageItem } from '../stage-item'
import { sameRect } from '../surface/culling'
import { rectStyle } from './traffic-parts'

interface Props {
  readonly gate: Gate
  readonly rect: Rect
}

/**
 * The card of an Ingress or Gateway in the traffic arrangement. Shows its address, or that it has
 * none yet.
 */
export const TrafficGateCard = memo(
  function TrafficGateCard({ gate, rect }: Props) {
    const { path, kind, namespace, name, address } = gate
    const addressText = address || 'no address'
    const Icon = kind === 'Ingress' ? DoorOpen : Waypoints
    return (
      <StageItem
        subject={{ kind: 'object', key: path }}
        className="flow-card flow-gate"
        style={rectStyle(rect)}
        aria-description={`${kind} ${name}, ${addressText}`}
        title={`${kind} ${namespace}/${name}: ${addressText}`}
        data-testid="gate"
        data-kind={kind}
        data-name={name}
        data-state={address ? 'open' : 'closed'}
      >
        <p className="flex min-w-0 items-center gap-1 font-medium">
          <Icon size={13} aria-hidden className="shrink-0 text-accent" />
          <span className="truncate">{name}</span>
        </p>
        <p className={`truncate ${address ? 'text-muted' : 'text-amber'}`}>{addressText}</p>
      </StageItem>
    )
  },
  (a, b) => a.gate === b.gate && sameRect(a.rect, b.rect),
)
