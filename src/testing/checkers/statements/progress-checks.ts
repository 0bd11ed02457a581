// Checks the statements of progress. They get no time to catch up with the cluster.
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { runtimeOf } from '#engine/cluster/observe/inspection'
import { leaderInspectors } from '#engine/cluster/observe/programs'
import type { progressKinds } from '#engine/explain/statements/progress-kinds'
import { jsonEqual } from '#engine/std/json-equal'
import { specOf } from './action-checks'
import { activeMachine, servesApi } from './cluster-checks'
import { type ChecksOf, type Evidence, isAlive } from './evidence'
import type { Named } from './witness'
import { hasSucceeded, isFresh } from './workload-checks'

/** A pod that runs, but is out of the control plane's reach, may count either way. */
function countsAsReady(e: Evidence, pods: readonly Pod[], count: number): boolean {
  const running = pods.filter((pod) => isReady(pod) && e.runs(pod))
  const reached = running.filter(({ spec }) => e.isInTouch(spec.nodeName ?? ''))
  return reached.length <= count && count <= running.length
}

const isDone = (e: Evidence, workload: Named) =>
  workload.kind.endsWith('Job') ||
  hasSucceeded(e, workload) ||
  e.readyPodsOf(workload).length >= e.wanted(workload)

/** Whether the runtime on a pod's machine is pulling one of its images. */
function awaitsPull(e: Evidence, { spec }: Pod): boolean {
  const machine = e.machine(spec.nodeName)
  const pulls = (machine && runtimeOf(machine)?.pulls) ?? []
  return [...(spec.initContainers ?? []), ...spec.containers].some(({ image = '' }) =>
    pulls.some((pull) => pull.image.includes(image)),
  )
}

export const progressChecks: ChecksOf<typeof progressKinds> = {
  readyOf({ workload, ready, wanted, reported }, e) {
    const pods = e.podsOf(workload)
    const isReported =
      reported === undefined || pods.filter((pod) => isReady(pod)).length === reported
    return isReported && countsAsReady(e, pods, ready) && e.wanted(workload) === wanted
  },
  workloadsDone: ({ done }, e) => done.every((one) => isDone(e, one)),
  replacing({ workload, fresh, wanted }, e) {
    const pods = e.podsOf(workload).filter((pod) => isFresh(e, pod, workload))
    return countsAsReady(e, pods, fresh) && e.wanted(workload) === wanted
  },
  newTemplate: ({ workload }, e) =>
    e
      .writesTo(workload)
      .some(({ before, after }) => !jsonEqual(specOf(before).template, specOf(after).template)),
  noPodsYet: ({ workload }, e) => e.podsOf(workload).length === 0,
  surplus: ({ workload }, e) => e.podsOf(workload).length > e.wanted(workload),
  asksFor: ({ workload, wanted }, e) => e.wanted(workload) === wanted,
  awaitsSchedule: ({ workload }, e) =>
    !specOf(e.get(workload)).suspend && e.podsOf(workload).length === 0,
  startsPod: ({ workload }, e) =>
    e.ever.writesOf('Job').some(({ after }) => after && e.belongs(after, workload)),
  pulling: (_, e) => e.list<Pod>('Pod').some((pod) => isAlive(pod) && awaitsPull(e, pod)),
  autoscalerWaits({ autoscaler, isDown }, e) {
    const { sim, spec } = e.witness.cluster
    const key = `${autoscaler.namespace}/${autoscaler.name}`
    const planned = leaderInspectors(sim, spec).autoscaler?.(key)?.forecast?.replicas
    const target = e.get<HorizontalPodAutoscaler>(autoscaler)?.spec.scaleTargetRef
    if (!target || planned === undefined) return false
    const wanted = e.wanted({ ...autoscaler, ...target })
    return isDown ? planned < wanted : planned > wanted
  },
  worksAgain: (_, e) => servesApi(e),
  awaitsInit: ({ workload, container }, e) =>
    e
      .podsOf(workload)
      .some(({ status }) =>
        status.initContainerStatuses?.some(
          ({ name, state }) => name === container && state?.terminated?.exitCode !== 0,
        ),
      ),
  unreplaced: ({ workloads }, e) =>
    !activeMachine(e, 'kube-controller-manager') &&
    workloads.every((one) => e.podsOf(one).length < e.wanted(one)),
  unscheduled: ({ pods }, e) =>
    !activeMachine(e, 'kube-scheduler') &&
    pods.map((one) => e.get<Pod>(one)).every((pod) => isAlive(pod) && !pod.spec.nodeName),
}
