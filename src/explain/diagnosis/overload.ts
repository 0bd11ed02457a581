// Whether a workload's requests wait for CPU time.

import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { Pod } from '../../api/generated/core-v1'
import type { RequestQueue } from '../../api/kubelet-stats'
import { type KubeObject, keyOf } from '../../api/object'
import type { Verdict } from '../../lab/diagnosis/diagnosis'
import { names } from '../../lab/diagnosis/wording'
import { seconds } from '../../sim/time'
import { resourceFields } from './containers'
import type { DiagnosisContext } from './context'
import { fieldSource, remark, stuck } from './verdict'

/** Chance gives a pod that keeps up a shorter queue than this. */
const queueTimeMin = seconds(1)
/** Fewer than half of a workload's pods overload it only with such a queue. */
const longQueueTime = seconds(3)

type PodQueue = RequestQueue & { readonly pod: Pod }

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
  const hasTimeouts = !!context.machinery
    ?.requests()
    .some(
      ({ route, outcome, recent }) =>
        outcome === 'timeout' && recent > 0 && keys.has(route.pod ?? ''),
    )
  const { name, namespace } = workload.metadata
  const cause = {
    type: 'overloaded',
    workload: name,
    reason: queueReason(queues),
    hasTimeouts,
  } as const
  const source =
    first.heldBy === 'limit'
      ? context.podSource(first.pod, ...resourceFields(first.pod.spec, 'cpu', ['limits']))
      : fieldSource(workload, ['spec', 'replicas'])
  const mayScaleUp = context.objects
    .listIn<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', namespace)
    .some(({ spec }) => spec.scaleTargetRef.name === name && spec.maxReplicas > pods.length)
  return (hasTimeouts && !mayScaleUp ? stuck : remark)(cause, source)
}

/** Continues “Its requests wait” with what holds all of the pods back, if that is the same. */
function queueReason(queues: readonly PodQueue[]): string {
  if (queues.every(({ heldBy }) => heldBy === 'limit')) {
    return `because ${queues.length === 1 ? '1 pod is at its' : `${queues.length} pods are at their`} CPU limit`
  }
  if (queues.some(({ heldBy }) => heldBy !== 'node')) return 'for CPU time'
  const nodes = new Set(queues.map(({ pod }) => pod.spec.nodeName ?? ''))
  return `because the CPU of ${names([...nodes].sort(), 'node')} is full`
}
