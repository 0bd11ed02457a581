import { Crown, KeyRound, TriangleAlert } from 'lucide-react'
import { useSyncExternalStore } from 'react'
import {
  type ComponentId,
  componentCatalog,
  componentProcess,
  componentSubject,
} from '../../kinds/machine/component-catalog'
import { componentWord } from '../../kinds/machine/component-word'
import { type ComponentStatus, usesLeaderElection } from '../../kinds/machine/components'
import { leaderMark } from '../../kinds/machine/leader-mark'
import { usePage, useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { tierOf } from '../layout/component-slots'
import { SPACING } from '../layout/sizes'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'

interface Props {
  readonly machine: string
  readonly id: ComponentId
  readonly status: ComponentStatus
  /** Whether this is an etcd member that acts as the leader. */
  readonly hasCrown?: boolean
}

const STATE_WORDS = { running: 'Running', starting: 'Not ready', down: 'Down', unknown: 'Unknown' }

/** A component on a machine's card. Its title gives its state. */
export function ComponentChip({ machine, id, status, hasCrown }: Props) {
  const { label } = componentCatalog[id]
  const { state, active = false, standby, deposed, lapsed } = status
  const isHidden = spoilersStore.use(hidesExplanations)
  const notice = useNotice(machine, id)
  const stateSentence = isHidden
    ? `${STATE_WORDS[state]}${active ? ' and active' : ''}.`
    : status.sentence
  const isMarked = !isHidden && (id === 'etcd' || usesLeaderElection(id))
  const mark = useLab(
    (lab) => (lab && isMarked ? leaderMark(lab, { machine, component: id }, status) : undefined),
    [machine, id, status, isMarked],
  )
  const sentence = [stateSentence, mark?.sentence, notice].filter(Boolean).join(' ')
  // The crown or the key of a former leader is crossed out.
  const isCrossed = mark?.type === 'expiring' || mark?.type === 'former' || deposed || lapsed
  const isLeader = hasCrown || active || isCrossed
  const RoleIcon = id === 'etcd' ? Crown : KeyRound
  const tier = tierOf(useStageContext().layout, machine)
  const hasWord = !!tier?.named[0]
  const hasTwoLines = hasWord && tier.pitch > SPACING.roomy.componentRow
  return (
    <StageItem
      subject={componentSubject(machine, id)}
      className="component"
      aria-description={sentence}
      title={`${label}: ${sentence}`}
      data-testid="component"
      data-two-lines={hasTwoLines || undefined}
      data-name={id}
      data-state={state}
      data-active={active}
      data-crown={hasCrown || undefined}
      data-mark={mark?.type}
      data-standby={standby || undefined}
      data-deposed={deposed || lapsed}
    >
      <i className="component-dot" />
      <span className="component-name">{label}</span>
      <span className="sr-only"> on {machine}</span>
      {hasWord && <StateWord machine={machine} id={id} status={status} isBrief={hasTwoLines} />}
      {notice && <TriangleAlert size={12} aria-hidden className="component-notice" />}
      {isLeader && (
        <span className="component-role" data-crossed={isCrossed || undefined}>
          <RoleIcon size={12} strokeWidth={2.25} aria-hidden />
        </span>
      )}
    </StageItem>
  )
}

/** Returns the notice about a component's settings that aren't simulated. Undefined if it has no such settings. */
function useNotice(machine: string, component: ComponentId): string | undefined {
  const { lab } = useSession()
  return useSyncExternalStore(lab.subscribe, () => {
    const state = lab.get()?.machines.find(({ id }) => id === machine)
    return state && componentProcess(state, component)?.notice
  })
}

function StateWord({ machine, id, status, isBrief }: Props & { readonly isBrief: boolean }) {
  const page = usePage()
  const { lab } = useSession()
  const word = useSyncExternalStore(lab.subscribe, () =>
    componentWord(
      lab.get()!,
      { machine, component: id },
      { ...status, isBrief, spoilers: spoilersOf(page) },
    ),
  )
  return <span className="component-word">{word}</span>
}
