import { entryOf, machineId } from '#engine/lab/diagnosis/diagnosis'
import { formatCount, pluralize } from '../base/words'
import {
  cancelDrain,
  type Drain,
  dismissDrain,
  drainsStore,
  systemPodsText,
} from '../commands/machines/drain'
import { useEndAtNextAction } from '../commands/notice-rule'
import { useSession } from '../session/owners/contexts'
import { useLab, useObject } from '../session/sources/hooks'
import { Offer } from '../session/view/offer'

const PHASES = {
  running: { text: 'is being drained', rank: 'task', tone: 'busy' },
  done: { text: 'is drained', rank: 'guide', tone: 'good' },
  cancelled: { text: 'is no longer being drained', rank: 'guide', tone: 'plain' },
  failed: { text: "couldn't be drained", rank: 'task', tone: 'bad' },
} as const

/** Offers a message for each drain, with its progress and any rejected evictions. */
export function DrainOffers() {
  const drains = drainsStore.use((state) => state.drains)
  return drains.map((drain) => {
    const isOver = drain.phase === 'done' || drain.phase === 'cancelled'
    const One = isOver ? CordonedOffer : DrainOffer
    return <One key={drain.id} drain={drain} />
  })
}

/** A finished or canceled drain has a message until the next action, while the node is cordoned. */
function CordonedOffer({ drain }: { readonly drain: Drain }) {
  const session = useSession()
  const node = useObject(session.cluster.nodes, drain.node)
  useEndAtNextAction(drain.id, () => dismissDrain(session, drain.id))
  return node?.spec?.unschedulable ? <DrainOffer drain={drain} /> : null
}

function DrainOffer({ drain }: { readonly drain: Drain }) {
  const session = useSession()
  const { id, node, phase, total, evicted } = drain
  const isRunning = phase === 'running'
  // kubectl learns only at its next try that a budget has stopped blocking.
  const isFree = useLab(
    (lab) => {
      const entry = entryOf(lab?.diagnosis, machineId(node))
      return entry?.state === 'ok' && entry.cause?.type !== 'drainBlocked'
    },
    [node],
  )
  // kubectl lists the pods itself, and can find more than the page has.
  const hasCount = !isRunning || evicted + drain.terminating.length + drain.blocked.length > 0
  const count = `: ${evicted} of ${formatCount(total, 'pod')} gone.${systemPodsText(drain)}`
  const isBlocked = isRunning && drain.blocked.length > 0 && !isFree
  const progress = `${node} ${PHASES[phase].text}${hasCount ? count : '.'}`
  return (
    <Offer
      id="drain"
      {...PHASES[phase]}
      {...(isBlocked && { tone: 'warn', more: progress })}
      text={isBlocked ? `The drain of ${node} is blocked.` : progress}
      detail={detailOf(drain, isFree)}
      action={
        isRunning ? { label: 'Cancel drain', run: () => cancelDrain(session, id) } : undefined
      }
      onClose={isRunning ? undefined : () => dismissDrain(session, id)}
    />
  )
}

function detailOf({ phase, blocked, terminating, skipped, error }: Drain, isFree: boolean): string {
  if (error) return error
  const daemonSetNote =
    skipped === 0
      ? ''
      : ` ${formatCount(skipped, 'DaemonSet pod')} ${pluralize(skipped, 'was')} left in place.`
  if (phase === 'cancelled') return `The node is still cordoned.${daemonSetNote}`
  if (phase === 'done')
    return `No new pods start there until you uncordon it, except those of DaemonSets.${daemonSetNote}`
  const [first] = blocked
  if (first) return isFree ? 'kubectl retries its refused evictions every 5 s.' : first.why
  if (terminating.length > 0) return `Stopping: ${terminating.join(', ')}.${daemonSetNote}`
  return daemonSetNote.trim()
}
