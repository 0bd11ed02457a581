// Whether a workload's requests wait for CPU time.

import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import type { Pod } from '../../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
import { resourceFields } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark, stuck } from '../verdict'

/** A queue that is shorter than this can form by chance, even in a pod that keeps up with its requests. */
const queueTimeMin = seconds(1)
/** If fewer than half of a workload's pods have a queue, it is overloaded only if one queue is this long. */
const longQueueTime = seconds(3)

/** `pods` are the workload's ready pods. Undefined if they keep up. */
export function overloadVerdict(
  context: DiagnosisContext,
  workload: KubeObject,
  pods: readonly Pod[],
): Verdict | undefined {
  const queues = pods.flatMap((pod) => {
    const queue = context.machinery?.queueOf(pod)
    return queue && queue.waitMicros >= queueTimeMin ? { ...queue, pod } : []
  })
  const long = queues.filter(({ waitMicros }) => waitMicros >= longQueueTime)
  const [first] = queues
  if (!first || (2 * queues.length < pods.length && long.length === 0)) return undefined
  const keys = new Set(long.map(({ pod }) => keyOf(pod)))
  const timeouts = context.machinery?.requests().filter(({ outcome }) => outcome === 'timeout')
  const hasTimeouts = !!timeouts?.some(({ route, recent }) => recent && keys.has(route.pod ?? ''))
  const { name, namespace } = workload.metadata
  const behind = queues.map(({ pod, heldBy }) => ({ machine: pod.spec.nodeName ?? '', heldBy }))
  const cause = { type: 'overloaded', workload: name, pods: behind, hasTimeouts } as const
  const source =
    first.heldBy === 'limit'
      ? context.podSource(first.pod, ...resourceFields(first.pod.spec, 'cpu', ['limits']))
      : fieldSource(workload, ['spec', 'replicas'])
  const mayScaleUp = context.objects
    .listIn<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', namespace)
    .some(({ spec }) => spec.scaleTargetRef.name === name && spec.maxReplicas > pods.length)
  return (hasTimeouts && !mayScaleUp ? stuck : remark)(cause, source)
}
