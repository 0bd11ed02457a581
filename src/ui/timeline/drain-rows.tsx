import { LogOut, X } from 'lucide-react'
import { Button } from '../base/button'
import { formatCount, pluralize } from '../base/words'
import { cancelDrain, type Drain, dismissDrain, drainsStore } from '../commands/machines/drain'
import { useSession } from '../session/owners/contexts'
import { useObject } from '../session/sources/hooks'

const PHASES: { readonly [phase in Drain['phase']]: string } = {
  running: 'is being drained',
  done: 'is drained',
  cancelled: 'drain cancelled',
  failed: "couldn't be drained",
}

/** Shows a row for each drain, with its progress, any rejected evictions and a Cancel button. */
export function DrainRows() {
  const drains = drainsStore.use((state) => state.drains)
  return drains.map((drain) => {
    const isOver = drain.phase === 'done' || drain.phase === 'cancelled'
    const Row = isOver ? CordonedRow : DrainRow
    return <Row key={drain.id} drain={drain} />
  })
}

/** The row of a finished or canceled drain, shown only while the node is still cordoned. */
function CordonedRow({ drain }: { readonly drain: Drain }) {
  const { cluster } = useSession()
  const node = useObject(cluster.nodes, drain.node)
  return node?.spec?.unschedulable ? <DrainRow drain={drain} /> : null
}

function DrainRow({ drain }: { readonly drain: Drain }) {
  const session = useSession()
  const { id, node, phase, total, evicted } = drain
  const running = phase === 'running'
  return (
    <div
      className="flex min-h-8 items-center gap-x-3 border-b border-line px-3.5 text-[13px] presenter:flex-wrap presenter:px-0.5"
      data-testid="drain"
      data-node={node}
      data-phase={phase}
      data-refused={drain.blocked.length}
    >
      <LogOut size={14} aria-hidden className="shrink-0 text-muted" />
      <span className="shrink-0 font-medium">
        {node} {PHASES[phase]}
      </span>
      <div
        role="progressbar"
        aria-label={`Drain of ${node}`}
        aria-valuenow={evicted}
        aria-valuemin={0}
        aria-valuemax={total}
        className="h-1.5 w-28 shrink-0 overflow-hidden rounded-full bg-grey-soft presenter:flex-1"
      >
        <div
          className="h-full rounded-full bg-accent transition-[width]"
          style={{ width: `${total === 0 ? 100 : (evicted / total) * 100}%` }}
        />
      </div>
      <span className="shrink-0 text-muted tabular-nums">
        {evicted} of {total} pods gone
      </span>
      {/* In presenter mode's large type, the detail needs a line of its own. */}
      <span
        className="min-w-0 flex-1 py-1 text-muted presenter:order-1 presenter:basis-full presenter:pt-0 presenter:leading-[1.3]"
        role="status"
      >
        {detailOf(drain)}
      </span>
      <Button
        className="h-6 px-2 text-xs"
        aria-label={running ? `Cancel the drain of ${node}` : `Hide the drain of ${node}`}
        onClick={() => (running ? cancelDrain(session, id) : dismissDrain(session, id))}
      >
        {running ? 'Cancel' : <X size={13} aria-hidden />}
      </Button>
    </div>
  )
}

function detailOf({ phase, blocked, terminating, skipped, error }: Drain): string {
  if (error) return error
  const daemonSetNote =
    skipped === 0
      ? ''
      : ` ${formatCount(skipped, 'DaemonSet pod')} ${pluralize(skipped, 'was')} left in place.`
  if (phase === 'cancelled') return `The node is still cordoned.${daemonSetNote}`
  if (phase === 'done') return `No new pods start there until you uncordon it.${daemonSetNote}`
  const [first] = blocked
  if (first) {
    const more = blocked.length > 1 ? ` ${blocked.length - 1} more can't be evicted yet.` : ''
    return `${first.pod}: ${first.why} Retrying every 5 s.${more}`
  }
  if (terminating.length > 0) return `Stopping: ${terminating.join(', ')}.${daemonSetNote}`
  return daemonSetNote.trim()
}
