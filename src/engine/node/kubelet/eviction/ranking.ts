// Which pod the kubelet evicts under pressure, and with which message: `rankMemoryPressure`,
// `rankDiskPressureFunc` and `evictionMessage`.
import type { Pod } from '../../../api/generated/core-v1'
import {
  formatQuantity,
  mustQuantity,
  quantityOf,
  quantityValue,
} from '../../../api/machinery/quantity'
import { podAmounts } from '../../../api/workloads/pod-resources'
import type { PodUsage } from '../pod-usage'
import { containersOf, initContainersOf } from '../pod-view'
import { resourceOf, type SignalObservation, type StarvedResource } from './pressure'

export interface EvictionCandidate {
  readonly pod: Pod
  /** Undefined if the pod isn't running. */
  readonly usage: PodUsage | undefined
}

export interface Standing {
  readonly usedBytes: number
  readonly requestBytes: number
  readonly priority: number
}

/**
 * Sorts pods into the order of eviction: those that use more than they requested, then the lowest
 * priority, then the most use above the request. The QoS class itself plays no part.
 */
export function rankForEviction<T extends EvictionCandidate>(
  candidates: readonly T[],
  resource: StarvedResource,
): (T & Standing)[] {
  const excess = ({ usedBytes, requestBytes }: Standing) => usedBytes - requestBytes
  return candidates
    .map((candidate) => ({ ...candidate, ...standingOf(candidate, resource) }))
    .sort(
      (a, b) =>
        Number(!b.usage) - Number(!a.usage) ||
        Number(excess(b) > 0) - Number(excess(a) > 0) ||
        a.priority - b.priority ||
        excess(b) - excess(a),
    )
}

function standingOf({ pod, usage }: EvictionCandidate, resource: StarvedResource): Standing {
  const request = podAmounts(pod.spec, 'requests').get(resource)
  return {
    usedBytes: (resource === 'memory' ? usage?.memoryBytes : usage?.ephemeralBytes) ?? 0,
    requestBytes: request ? quantityValue(request) : 0,
    priority: pod.spec.priority ?? 0,
  }
}

const formatBytes = (bytes: number): string => formatQuantity(quantityOf(bytes, 'BinarySI'))
/** Formats a measurement, which Linux makes in whole pages or blocks. */
const formatPages = (bytes: number, round: (pages: number) => number): string =>
  formatBytes(round(bytes / 4_096) * 4_096)

export function evictionMessage(
  { pod, usage }: EvictionCandidate,
  observation: SignalObservation,
): string {
  const { threshold, thresholdBytes, availableBytes } = observation
  const resource = resourceOf(threshold.signal)
  let message = `The node was low on resource: ${resource}. `
  message += `Threshold quantity: ${formatBytes(thresholdBytes)}, available: ${formatPages(availableBytes, Math.floor)}. `
  for (const { name, resources } of [...containersOf(pod), ...initContainersOf(pod)]) {
    const used = usage?.containers.find((container) => container.name === name)
    if (!used) continue
    const bytes = resource === 'memory' ? used.workingSetBytes : used.rootfsBytes + used.logBytes
    const request = resources?.requests?.[resource] ?? '0'
    if (bytes <= quantityValue(mustQuantity(request))) continue
    message += `Container ${name} was using ${formatPages(bytes, Math.ceil)}, request is ${request}, has larger consumption of ${resource}. `
  }
  return message
}
