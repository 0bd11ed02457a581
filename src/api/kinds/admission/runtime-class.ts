import type { Pod, Toleration } from '../../generated/core-v1'
import type { RuntimeClass } from '../../generated/node-v1'
import { semanticEqual } from '../../machinery/semantic-equal'
import { put } from '../sharing'

/** The pod with its RuntimeClass applied, or the reason why the pod is rejected. */
type Classed =
  | { readonly ok: true; readonly pod: Pod }
  | { readonly ok: false; readonly why: string }

const refused = (why: string): Classed => ({ ok: false, why })

/**
 * The RuntimeClass admission plugin: a pod gets the overhead, node selector and tolerations of its
 * RuntimeClass.
 */
export function withRuntimeClass(
  pod: Pod,
  classes: (name: string) => RuntimeClass | undefined,
): Classed {
  const name = pod.spec?.runtimeClassName
  const found = name === undefined ? undefined : classes(name)
  if (name !== undefined && !found) {
    return refused(`pod rejected: RuntimeClass "${name}" not found`)
  }
  const given = pod.spec?.overhead
  const isGiven = given !== undefined && Object.keys(given).length > 0
  const { overhead, scheduling } = found ?? {}
  if (isGiven && !overhead) {
    return refused(
      'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
    )
  }
  if (isGiven && !semanticEqual(overhead?.podFixed, given)) {
    return refused("pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead")
  }
  let { spec } = pod
  if (overhead) spec = put(spec, 'overhead', overhead.podFixed)
  if (scheduling) {
    const { nodeSelector = {}, tolerations = [] } = scheduling
    for (const [key, value] of Object.entries(nodeSelector)) {
      const own = spec.nodeSelector?.[key]
      if (own === undefined || own === value) continue
      return refused(
        `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${own}`,
      )
    }
    const merged = mergedTolerations([...(spec.tolerations ?? []), ...tolerations])
    spec = { ...spec, nodeSelector: { ...spec.nodeSelector, ...nodeSelector }, tolerations: merged }
  }
  return { ok: true, pod: put(pod, 'spec', spec) }
}

/**
 * Drops every toleration that another toleration covers, and keeps the first of any duplicates
 * (upstream's `MergeTolerations`).
 */
function mergedTolerations(all: readonly Toleration[]): readonly Toleration[] {
  const merged: Toleration[] = []
  for (const [i, one] of all.entries()) {
    const isKept = merged.some((other) => covers(other, one))
    const later = all.slice(i + 1).some((other) => !semanticEqual(other, one) && covers(other, one))
    if (!isKept && !later) merged.push(one)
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
