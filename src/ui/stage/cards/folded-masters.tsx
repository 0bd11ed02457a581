// On a phone, or where the workloads' rows leave little height, healthy masters share one card until the user opens it.
import './machine.css'
import './components.css'
import { ChevronDown, ChevronUp, Crown } from 'lucide-react'
import { quorumOf } from '#engine/lab/quorum'
import { componentCatalog } from '../../kinds/machine/component-catalog'
import { componentNames } from '../../kinds/machine/components'
import { useLab } from '../../session/sources/hooks'
import { bubbleStore, powerButtonId } from '../../session/view/bubble-state'
import { curtainStore } from '../../session/view/curtain-state'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'

/** A narrower card has no room for the name of etcd's leader. */
const WITH_LEADER_WIDTH = 306

export function FoldedMasters() {
  const { model, layout } = useStageContext()
  const { masters, hiddenMasters = masters, etcd } = model
  const { isOpen, toggle } = curtainStore.use()
  const leader = useLab((state) => quorumOf(state!).leader?.machine, [])
  const { bubble } = bubbleStore.use()
  const hidesBubble = !isOpen && hiddenMasters.some((id) => powerButtonId(id) === bubble?.button)
  const Chevron = isOpen ? ChevronUp : ChevronDown
  const names = componentNames.filter((name) => name !== 'etcd' || etcd.length === 0)
  return (
    <StageButton
      id="curtain"
      className="card entrance folded-masters nopan"
      aria-expanded={isOpen}
      data-testid="folded-masters"
      data-noun="master"
      data-bubble={hidesBubble ? 'Show masters' : undefined}
      onClick={toggle}
    >
      <span>
        <b className="mr-auto font-semibold">{hiddenMasters.length} masters, healthy</b>
        {(layout.curtain?.width ?? 0) >= WITH_LEADER_WIDTH && (
          <>
            <Crown size={13} role="img" aria-label="etcd leader" className="text-(--gold)" />
            <span className="text-xs text-muted">{leader} leads etcd</span>
          </>
        )}
        <Chevron size={16} aria-hidden />
      </span>
      <span hidden={isOpen || !!layout.rows}>
        {names.map((name) => (
          <span
            key={name}
            translate="no"
            className="component"
            data-noun={componentCatalog[name].label}
            data-state="running"
          >
            <i className="component-dot" />
            {componentCatalog[name].label}
          </span>
        ))}
      </span>
    </StageButton>
  )
}
