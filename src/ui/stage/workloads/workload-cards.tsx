import { memo } from 'react'
import type { Rect } from '../../base/rect'
import { usePage } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { openMenu } from '../../session/view/ui-state'
import { Card } from '../cards/card'
import { MORE_BUTTON } from '../layout/workload-cards'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { subjectId } from '../surface/surface-geometry'
import { WorkloadCard } from './workload-card'
import type { Chip } from './workload-chains'
import { labelOf } from './workload-chains'

/** The cards of the workloads and other objects, in the layouts that don't give each workload its own row. */
export const WorkloadCards = memo(function WorkloadCards() {
  const { views, layout } = useStageContext()
  const chains = useValue(views.chains)
  const rectOf = ({ subject }: Chip) => layout.chips.get(subjectId(subject))?.rect
  const hidden = chains.flatMap(({ root }) =>
    rectOf(root) ? [] : { subject: root.subject, label: labelOf(root) },
  )
  return (
    <>
      {layout.moreChips && <MoreButton choices={hidden} rect={layout.moreChips} />}
      {chains.map((chain) => {
        const rect = rectOf(chain.root)
        return (
          rect && <WorkloadCard key={subjectId(chain.root.subject)} chain={chain} rect={rect} />
        )
      })}
    </>
  )
})

interface MoreProps {
  readonly choices: readonly { readonly subject: Subject; readonly label: string }[]
  readonly rect: Rect
}

/** The button whose menu lists the objects without a card, newest first. */
export function MoreButton({ choices, rect }: MoreProps) {
  const page = usePage()
  return (
    <Card rect={rect} isMagnified>
      <StageButton
        id={MORE_BUTTON}
        className="quiet-button nopan"
        aria-haspopup="menu"
        title="Show the other objects"
        data-testid="more-deployments"
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect()
          openMenu(page, {
            choices: choices.toReversed(),
            x: left,
            y: bottom,
            opener: currentTarget,
          })
        }}
      >
        +{choices.length} <span className="sr-only">more</span>
      </StageButton>
    </Card>
  )
}
