// Makes room for a critical pod: `CriticalPodAdmissionHandler` in pkg/kubelet/preemption.
import { admitPod } from './admission'
import { isCritical } from './eviction/eviction-manager'
import type { PodContext } from './pod-context'
import type { PodWorker } from './pod-worker'

const reason = 'Preempting'
const message = 'Preempted in order to admit critical pod'

const qosRank = ({ pod }: PodWorker) =>
  ['Guaranteed', 'Burstable', 'BestEffort'].indexOf(pod.status.qosClass ?? '')

/** Ends other pods, of the lowest QoS class first, if a critical pod then fits. Returns whether it does. */
export function preemptFor(
  { node, recorder }: PodContext,
  worker: PodWorker,
  others: readonly PodWorker[],
): boolean {
  const fitsWith = (pods: readonly PodWorker[]) =>
    !admitPod(node(), worker.pod, worker.footprint, pods)
  const kept = others.filter(isCritical)
  if (!isCritical(worker) || !fitsWith(kept)) return false
  const candidates = others.filter((other) => !isCritical(other))
  for (const other of candidates.sort((a, b) => qosRank(a) - qosRank(b))) {
    if (fitsWith([...kept, other])) kept.push(other)
    else {
      recorder.event(other.pod, 'Warning', reason, message)
      other.evict({ reason, message, isDisruption: true })
    }
  }
  return true
}
