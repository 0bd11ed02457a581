import './machine.css'
import { CloudCog, Eye, EyeOff } from 'lucide-react'
import { memo } from 'react'
import { managedOf } from '#engine/lab/spec/spec'
import { managerName } from '../../kinds/cluster/provider'
import { useSession } from '../../session/owners/contexts'
import { curtainStore } from '../../session/view/curtain-state'
import { StageButton } from '../stage-item'

/**
 * The card that represents a provider-hosted control plane, with a button that shows or hides its
 * masters.
 */
export const CurtainCard = memo(function CurtainCard() {
  const managed = managedOf(useSession().spec)
  const { isOpen, toggle } = curtainStore.use()
  const Icon = isOpen ? EyeOff : Eye
  return (
    <div
      className="card entrance curtain"
      data-testid="curtain"
      data-noun="control plane"
      data-open={isOpen}
    >
      <CloudCog size={15} aria-hidden className="text-accent" />
      <span className="fitting flex-1 [--line-height:18px]">
        <b className="font-semibold">Masters</b>{' '}
        <span className="text-xs text-muted">
          {managed === 'plain' ? 'run by' : 'run and repaired by'} {managerName(managed)}
        </span>
      </span>
      <StageButton
        id="curtain"
        className="btn btn-quiet h-5 px-1 text-xs"
        data-noun="control plane"
        onClick={toggle}
      >
        <Icon size={13} aria-hidden />
        {isOpen ? 'Hide the masters' : 'Look behind the curtain'}
      </StageButton>
    </div>
  )
})
