import { useSyncExternalStore } from 'react'
import { useWorkloadQueue, waitingText } from '../../kinds/load/bottlenecks'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { whatIfStore } from '../../session/work/what-if'
import { WAITING } from '../pods/pod-index'
import type { PodStatusText } from '../pods/pod-status'
import { useStageContext } from '../stage-context'
import type { Chip } from './workload-chains'

interface WorkloadStatus extends PodStatusText {
  readonly testId?: string
}

/** Returns the most urgent status for an object's card. Undefined if the icons of its pods already show its state. */
export function useWorkloadStatus(chip: Chip): WorkloadStatus | undefined {
  const { kind, key, stuck, note, replicas, tone } = chip
  const id = `${kind} ${key}`
  const { podIndex } = useStageContext().views
  const queue = useWorkloadQueue(id)
  const isHidden = spoilersStore.use(hidesExplanations)
  const isWeakSpot = whatIfStore.use(({ weakSpots }) => weakSpots.includes(id))
  const pending = useSyncExternalStore(podIndex.subscribe, () => {
    const pods = (chip.lacksComponent && podIndex.get().locations.get(WAITING)?.pods) || []
    return pods.filter(({ owner }) => owner === key).length
  })
  if (stuck) {
    const texts = pending > 0 ? [`${pending} Pending: ${stuck}`, stuck] : [stuck]
    return { texts, tone: 'red', testId: 'workload-note' }
  }
  if (note) return { texts: [note], tone: tone === 'red' ? 'red' : 'amber' }
  if (queue) {
    const waiting = waitingText(queue.count)
    const isNamed = queue.isBottleneck && !isHidden
    return {
      texts: isNamed ? [`Bottleneck, ${waiting}`, 'Bottleneck'] : [waiting],
      tone: 'amber',
      testId: 'queue',
    }
  }
  if (isWeakSpot) return { texts: ['Weak spot'], tone: 'red', testId: 'weak-spot' }
  if (replicas || chip.text === 'Stored') return undefined
  const texts = [`${kind}, ${chip.text}`, ...(tone ? [chip.text, chip.briefText] : [])]
  return { texts, tone: tone === 'red' || tone === 'amber' ? tone : undefined }
}
