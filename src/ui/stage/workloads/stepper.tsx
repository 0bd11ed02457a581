import '../surface/controls.css'
import { Minus, Plus } from 'lucide-react'
import type { ReactNode } from 'react'
import { type Count, countsOf, countTables } from '../../kinds/workloads/counts'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { moreButtonId, useBubble } from '../../session/view/bubble-state'
import { ItemButton } from '../stage-item'
import { subjectId } from '../surface/surface-geometry'

/** Presses that follow each other within this time become one command. */
const waitMs = 250

export function useCounts(subject: Subject): readonly Count[] {
  const { cluster } = useSession()
  return useDerived(
    () => derive(Object.values(countTables(cluster)), () => countsOf(cluster, subject)),
    [cluster, subject],
  )
}

interface Props {
  /** The stage item that the buttons belong to. */
  readonly subject: Subject
  readonly count: Count
  /** Set if the stepper is always shown on the item's card. */
  readonly isOnCard?: boolean
  readonly children?: ReactNode
}

/** The − and + buttons that change a count such as `replicas`, on either side of `children`. */
export function Stepper({ subject, count, isOnCard, children }: Props) {
  const session = useSession()
  const { object, field, value, min = 0, max = Number.POSITIVE_INFINITY } = count
  const bubble = useBubble(moreButtonId(subject.key))
  const verb = field === 'replicas' ? 'Scale' : `Set ${field} of`
  const button = (step: number, icon: ReactNode) => {
    const to = Math.min(max, Math.max(min, value + step))
    const press = async () =>
      (await import('../../commands/workloads/scale')).stepCount(session, count, { step, waitMs })
    const label = `${verb} ${object.metadata.name} to ${to}`
    return (
      <ItemButton
        subject={subject}
        label={label}
        aria-disabled={to === value}
        data-bubble={step > 0 ? bubble : undefined}
        onPress={press}
      >
        {icon}
      </ItemButton>
    )
  }
  return (
    <span className="stepper" data-stepper={isOnCard ? subjectId(subject) : undefined}>
      {button(-1, <Minus size={14} aria-hidden />)}
      {children}
      {button(1, <Plus size={14} aria-hidden />)}
    </span>
  )
}
