import {
  Circle,
  CircleDashed,
  CircleHelp,
  Crown,
  KeyRound,
  Pause,
  TriangleAlert,
  X,
} from 'lucide-react'
import { useSyncExternalStore } from 'react'
import type { Rect } from '../../base/rect'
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
import { tagPosition, tierOf, WORDED_WIDTH } from '../layout/component-slots'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { positionOf } from '../surface/placement'
import { LeaderTag } from './leader-tag'

interface Props {
  readonly machine: string
  readonly id: ComponentId
  readonly status: ComponentStatus
  /** The chip's place on its card. Undefined if the chip is part of the card's line of text. */
  readonly rect?: Rect
  /** Whether this is an etcd member that acts as the leader. */
  readonly hasCrown?: boolean
}

const STATE_WORDS = { running: 'Running', starting: 'Not ready', down: 'Down', unknown: 'Unknown' }
const STATE_ICONS = { running: Circle, starting: CircleDashed, down: X, unknown: CircleHelp }

/** A component on a machine's card. Its title gives its state. */
export function ComponentChip({ machine, id, status, rect, hasCrown }: Props) {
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
  const roleIcon = hasCrown ? Crown : active ? KeyRound : standby && Pause
  const Icon = (state === 'running' && roleIcon) || STATE_ICONS[state]
  const { layout } = useStageContext()
  const hasWord = !!tierOf(layout, machine)?.named.length
  const hasTwoLines = hasWord && !!rect && rect.width < WORDED_WIDTH
  return (
    <StageItem
      subject={componentSubject(machine, id)}
      className="component"
      style={rect && positionOf(rect)}
      aria-description={sentence}
      title={sentence}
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
      <Icon aria-hidden strokeWidth={3} className="component-state" />
      <span className="component-name">{label}</span>
      <span className="sr-only"> on {machine}</span>
      {isMarked && !(hasWord && mark?.type === 'held') && (
        <LeaderTag
          id={id}
          mark={mark}
          place={tagPosition(layout, { machine, component: id }, rect)}
        />
      )}
      {hasWord && <StateWord machine={machine} id={id} status={status} isBrief={hasTwoLines} />}
      {notice && <TriangleAlert aria-hidden className="component-notice" />}
    </StageItem>
  )
}

/** Returns the sentences about a component's unsimulated settings. Undefined if it has none. */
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
