import { ChevronDown, CircleCheck } from 'lucide-react'
import { formatCount } from '../../base/words'
import { usePage } from '../../session/owners/contexts'
import { widenFocus } from '../../session/view/direction-state'
import { Card } from '../cards/card'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'

/** Bars such as "3 workers, healthy", which replace healthy machines that aren't in focus. A click expands one. */
export function FoldedTiers() {
  const page = usePage()
  return useStageContext().layout.tiers?.map(({ role, ids, folded, line }) => {
    const noun = `${folded.length < ids.length ? 'more ' : ''}${role === 'etcd' ? 'etcd machine' : role}`
    return (
      <Card key={role} rect={line}>
        <StageButton
          id={`folded:${role}`}
          className="card entrance folded-tier nopan"
          aria-expanded={false}
          data-testid="folded-tier"
          onClick={() => widenFocus(page, { type: 'machines', role })}
        >
          <CircleCheck size={13} aria-hidden />
          {formatCount(folded.length, noun)}, healthy
          <ChevronDown size={14} aria-hidden />
        </StageButton>
      </Card>
    )
  })
}
