// Ends a node's pods before its machine powers off: `podManager` in pkg/kubelet/nodeshutdown.
import { type Task, wait } from '../../sim/task'
import { millis, seconds } from '../../sim/time'
import { durationOf, type KubeletConfiguration } from './configuration'
import { systemCriticalPriority } from './eviction/eviction-manager'
import type { PodContext } from './pod-context'
import { shutdownReason } from './pod-status'
import type { PodWorker } from './pod-worker'

const message = 'Pod was terminated in response to imminent node shutdown.'
const pollInterval = millis(300)
/** The time until systemd stops the kubelet, in which it reports the last pods' statuses. */
const stopDelay = seconds(3)

/** Returns the stages of the shutdown, lowest priority first. The kubelet's `migrateConfig`. */
function stagesOf(configuration: KubeletConfiguration) {
  const listed = configuration.shutdownGracePeriodByPodPriority
  if (listed.length > 0) return [...listed].sort((a, b) => a.priority - b.priority)
  const total = durationOf(configuration.shutdownGracePeriod) / seconds(1)
  const critical = durationOf(configuration.shutdownGracePeriodCriticalPods) / seconds(1)
  return [
    { priority: 0, shutdownGracePeriodSeconds: Math.floor(total - critical) },
    { priority: systemCriticalPriority, shutdownGracePeriodSeconds: Math.floor(critical) },
  ]
}

/** Stops the pods stage by stage. A stage ends early once its pods have stopped. */
export function* shutDownPods(context: PodContext, workers: readonly PodWorker[]): Task<void> {
  const { env, recorder, options } = context
  const { clock } = env
  recorder.event(context.node(), 'Normal', 'Shutdown', 'Shutdown manager detected shutdown event')
  const stages = stagesOf(options.configuration)
  const stageOf = ({ pod }: PodWorker) =>
    stages.findLast(({ priority }) => priority <= (pod.spec.priority ?? 0)) ?? stages[0]
  for (const stage of stages) {
    const limit = stage.shutdownGracePeriodSeconds
    const group = workers.filter((worker) => worker.isActive && stageOf(worker) === stage)
    for (const worker of group) {
      const graceSeconds = Math.min(limit, worker.pod.spec.terminationGracePeriodSeconds ?? limit)
      // A static pod gets no final status, because it runs again after the next boot.
      if (worker.isStatic) worker.terminate(graceSeconds, true)
      else worker.evict({ reason: shutdownReason, message, graceSeconds, isDisruption: true })
    }
    const deadline = clock.monotonic() + seconds(limit)
    while (clock.monotonic() < deadline && !group.every(({ isReleased }) => isReleased))
      yield* wait(clock.sleep(pollInterval, 'kubelet.shutdown'))
  }
  yield* wait(clock.sleep(stopDelay, 'kubelet.shutdown'))
}
