import { Unplug } from 'lucide-react'
import { useWorkloadQueue, waitingText } from '../kinds/load/bottlenecks'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { whatIfStore } from '../session/work/what-if'

interface Props {
  /** Such as `Deployment default/web`. */
  readonly id: string
}

/** The badge on the edge of a workload's card in App: the queue of all its pods, or else a weak spot. */
export function WorkloadMark(props: Props) {
  const queue = useWorkloadQueue(props.id)
  const isHidden = spoilersStore.use(hidesExplanations)
  if (!queue) return <WeakSpot {...props} />
  return (
    <span
      title="The requests that wait for CPU time in this workload's pods."
      data-testid="queue"
      className="pointer-events-auto absolute -top-2.5 right-2 rounded-lg bg-amber px-1.5 text-xs font-semibold whitespace-nowrap text-surface tabular-nums"
    >
      {queue.isBottleneck && !isHidden && 'Bottleneck, '}
      {waitingText(queue.count)}
    </span>
  )
}

/** Marks a workload in which What if? found a weak spot. */
function WeakSpot({ id }: Props) {
  if (!whatIfStore.use(({ weakSpots }) => weakSpots.includes(id))) return null
  return (
    <span
      role="img"
      aria-label="Weak spot"
      title="The last report of What if? found a weak spot here."
      data-testid="weak-spot"
      className="pointer-events-auto absolute -top-2 right-2 flex h-4 items-center gap-1 rounded-lg border border-red bg-surface px-1.5 text-xs font-semibold text-red"
    >
      <Unplug size={11} strokeWidth={2.5} aria-hidden />
      Weak spot
    </span>
  )
}
