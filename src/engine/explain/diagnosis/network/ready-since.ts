import type { Pod } from '../../../api/generated/core-v1'
import { isReady, readyCondition } from '../../../api/machinery/conditions'
import type { KubeObject } from '../../../api/object'
import type { Micros } from '../../../sim/time'
import type { DiagnosisContext } from '../context'

/** Returns the later of a Service's last change and the time at which the first of its ready pods became ready. */
export function readySince(context: DiagnosisContext, service: KubeObject): Micros {
  const { objects } = context
  const since = objects
    .slicesOf(service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .map(({ targetRef }) => objects.get<Pod>('Pod', `${targetRef?.namespace}/${targetRef?.name}`))
    .filter(isReady)
    .map((pod) => context.timeOf(readyCondition(pod)?.lastTransitionTime))
  return Math.max(
    context.writtenAt(service),
    since.length > 0 ? Math.min(...since) : Number.NEGATIVE_INFINITY,
  )
}
