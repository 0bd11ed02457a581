import type { Pod, Toleration } from '../../../generated/core-v1'
import type { RuntimeClass } from '../../../generated/node-v1'
import { semanticEqual } from '../../../machinery/semantic-equal'
import { PODS, RUNTIMECLASSES } from '../../../resources'
import { put } from '../../copy-on-write'
import { type AdmissionAttributes, isCreateOf } from '../attributes'
import type { AdmissionContext } from '../context'
import { type AdmissionPlugin, forbid, mutated } from '../plugin'

/**
 * Gives a pod the overhead, node selector and tolerations of its RuntimeClass
 * (`plugin/pkg/admission/runtimeclass`).
 */
export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  templateReuse: { dependency: classOf },
  handles: (target) => isCreateOf(target, PODS),
  mutate(attributes, context) {
    const result = withRuntimeClass(attributes.object as Pod, classOf(attributes, context))
    return result.ok ? mutated(result.pod) : forbid(attributes, result.reason)
  },
}

function classOf(
  { object }: AdmissionAttributes,
  context: AdmissionContext,
): RuntimeClass | undefined {
  const name = (object as Pod).spec?.runtimeClassName
  return name === undefined ? undefined : context.get(RUNTIMECLASSES, '', name)
}

/** The pod with its RuntimeClass applied, or the reason why the pod is rejected. */
type RuntimeClassResult =
  { readonly ok: true; readonly pod: Pod } | { readonly ok: false; readonly reason: string }

const reject = (reason: string): RuntimeClassResult => ({ ok: false, reason })

function withRuntimeClass(pod: Pod, found: RuntimeClass | undefined): RuntimeClassResult {
  const name = pod.spec?.runtimeClassName
  if (name !== undefined && !found) {
    return reject(`pod rejected: RuntimeClass "${name}" not found`)
  }
  const podOverhead = pod.spec?.overhead
  const hasOverhead = podOverhead !== undefined && Object.keys(podOverhead).length > 0
  const { overhead, scheduling } = found ?? {}
  if (hasOverhead && !overhead) {
    return reject(
      'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
    )
  }
  if (hasOverhead && !semanticEqual(overhead?.podFixed, podOverhead)) {
    return reject("pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead")
  }
  let { spec } = pod
  if (overhead) spec = put(spec, 'overhead', overhead.podFixed)
  if (scheduling) {
    const { nodeSelector = {}, tolerations = [] } = scheduling
    for (const [key, value] of Object.entries(nodeSelector)) {
      const podValue = spec.nodeSelector?.[key]
      if (podValue === undefined || podValue === value) continue
      return reject(
        `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${podValue}`,
      )
    }
    const merged = mergeTolerations([...(spec.tolerations ?? []), ...tolerations])
    spec = { ...spec, nodeSelector: { ...spec.nodeSelector, ...nodeSelector }, tolerations: merged }
  }
  return { ok: true, pod: put(pod, 'spec', spec) }
}

/**
 * Drops every toleration that another toleration covers, and keeps the first of any duplicates
 * (upstream's `MergeTolerations`).
 */
function mergeTolerations(all: readonly Toleration[]): readonly Toleration[] {
  const merged: Toleration[] = []
  for (const [i, toleration] of all.entries()) {
    const isCoveredByEarlier = merged.some((other) => covers(other, toleration))
    const isCoveredByLater = all
      .slice(i + 1)
      .some((other) => !semanticEqual(other, toleration) && covers(other, toleration))
    if (!isCoveredByEarlier && !isCoveredByLater) merged.push(toleration)
  }
  return merged
}

function covers(wide: Toleration, narrow: Toleration): boolean {
  if (semanticEqual(wide, narrow)) return true
  const exists = wide.operator === 'Exists'
  if ((wide.key ?? '') !== (narrow.key ?? '') && (wide.key || !exists)) return false
  if (wide.effect && wide.effect !== narrow.effect) return false
  if (wide.effect === 'NoExecute' && wide.tolerationSeconds !== undefined) {
    if ((narrow.tolerationSeconds ?? Infinity) > wide.tolerationSeconds) return false
  }
  return exists || (narrow.operator !== 'Exists' && (narrow.value ?? '') === (wide.value ?? ''))
}
