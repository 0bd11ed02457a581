import './machine.css'
import { Laptop, SquareTerminal } from 'lucide-react'
import { memo } from 'react'
import { healthText } from '../../kinds/machine/api-targets'
import { useApiTargets, useMachine } from '../../marks/machine-hooks'
import { spoilersStore } from '../../session/teaching/spoilers'
import { useSideText } from '../split/use-split'
import { StageGroup } from '../stage-item'
import { physicalState } from './machine-words'
import { PowerButton } from './power-button'

/** The card of the client, which represents the user's kubectl or this page. */
export const ClientCard = memo(function ClientCard({ id }: { readonly id: string }) {
  const side = useSideText(id)
  return (
    <div
      className="card entrance justify-center px-2"
      data-testid="you"
      title="Your computer, with this page or kubectl"
    >
      <Laptop size={15} aria-hidden />
      <span className="fitting [--line-height:18px]">
        <b className="client-name font-semibold">You</b>{' '}
        <span className="client-name text-muted">{side ?? 'kubectl'}</span>
      </span>
    </div>
  )
})

/** The tag "You" on the card of the machine that the user's terminal runs on. */
export function YouTag() {
  return (
    <b
      className="node-mark flex items-center gap-1 text-xs"
      data-testid="you"
      title="Your terminal runs on this machine"
    >
      <SquareTerminal size={13} aria-hidden />
      You
    </b>
  )
}

/** The card of the load balancer in front of the API servers, with its health checks' results. */
export const BalancerCard = memo(function BalancerCard({ id }: { readonly id: string }) {
  const facts = useMachine(id)
  const targets = useApiTargets()
  const side = useSideText(id)
  const isQuestionOpen = spoilersStore.use((state) => state.isQuestionOpen)
  if (!facts) return null
  const { machine, view } = facts
  const health = targets && !isQuestionOpen && healthText(targets)
  const isDegraded = targets?.some(({ isHealthy }) => !isHealthy)
  const state = physicalState(view)
  const note = state?.texts[0] ?? side ?? (isDegraded && health)
  return (
    <StageGroup
      subject={{ kind: 'machine', key: id }}
      aria-label={`Machine ${id}, API load balancer, ${machine.power}${health ? `, ${health}` : ''}`}
      data-testid="machine"
      data-name={id}
      data-role="load-balancer"
      data-power={machine.power}
      data-physical={view.physical}
      data-ready=""
      className="card entrance api-door"
      title={health || undefined}
    >
      <div className="fitting">
        <span>API load balancer</span>{' '}
        {note && (
          <span className="state-words machine-state" data-tone={state?.tone ?? 'amber'}>
            {note}
          </span>
        )}
      </div>
      <PowerButton machine={machine} />
    </StageGroup>
  )
})
