import type { Pod, Toleration } from '../../../generated/core-v1'
import { PODS } from '../../../resources'
import { isCreateOf, isUpdateOf } from '../attributes'
import { type AdmissionPlugin, mutated } from '../plugin'

const defaultSeconds = 300
const NOT_READY = 'node.kubernetes.io/not-ready'
const UNREACHABLE = 'node.kubernetes.io/unreachable'

/**
 * Makes a pod tolerate a not-ready or unreachable node for some time, unless it has its own
 * toleration (`plugin/pkg/admission/defaulttolerationseconds`).
 */
export const defaultTolerationSeconds = (
  notReadySeconds = defaultSeconds,
  unreachableSeconds = defaultSeconds,
): AdmissionPlugin => ({
  name: 'DefaultTolerationSeconds',
  templateReuse: 'always',
  handles: (target) => isCreateOf(target, PODS) || isUpdateOf(target, PODS),
  mutate({ object, oldObject }) {
    const pod = object as Pod
    if (pod.spec === (oldObject as Pod | undefined)?.spec) return undefined
    return mutated(withDefaultTolerations(pod, notReadySeconds, unreachableSeconds))
  },
})

function withDefaultTolerations(
  pod: Pod,
  notReadySeconds: number,
  unreachableSeconds: number,
): Pod {
  const tolerations = pod.spec?.tolerations ?? []
  const untolerated = [NOT_READY, UNREACHABLE].filter(
    (key) => !tolerations.some((toleration) => tolerates(toleration, key)),
  )
  if (untolerated.length === 0) return pod
  const added = untolerated.map(
    (key): Toleration => ({
      key,
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds: key === NOT_READY ? notReadySeconds : unreachableSeconds,
    }),
  )
  return { ...pod, spec: { ...pod.spec, tolerations: [...tolerations, ...added] } }
}

function tolerates(toleration: Toleration, key: string): boolean {
  if (toleration.key && toleration.key !== key) return false
  return !toleration.effect || toleration.effect === 'NoExecute'
}
