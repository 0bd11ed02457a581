// A pod's own limits on local storage. The eviction manager's `localStorageEviction`.
import type { Pod } from '../../../api/generated/core-v1'
import { formatQuantity, mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import { podAmounts } from '../../../api/workloads/pod-resources'
import type { PodUsage } from '../pod-usage'
import { containersOf, initContainersOf, isSidecar } from '../pod-view'

export interface StorageViolation {
  readonly message: string
  readonly usedBytes: number
  readonly limitBytes: number
}

export function hasStorageLimit(pod: Pod): boolean {
  const isLimited = ({ resources }: Pod['spec']['containers'][number]) =>
    resources?.limits?.['ephemeral-storage'] !== undefined
  const hasSizeLimit = pod.spec.volumes?.some(({ emptyDir }) => emptyDir?.sizeLimit) ?? false
  return hasSizeLimit || containersOf(pod).some(isLimited) || initContainersOf(pod).some(isLimited)
}

/** Returns the first limit that a pod exceeds. Undefined if it is within all of them. */
export function findViolation(pod: Pod, usage: PodUsage): StorageViolation | undefined {
  const checks: [usedBytes: number, limit: string | number | undefined, message: string][] = []
  for (const { name, emptyDir } of pod.spec.volumes ?? []) {
    const limit = emptyDir?.sizeLimit
    const message = `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `
    checks.push([usage.emptyDirs.get(name) ?? 0, limit, message])
  }
  const sum = podAmounts(pod.spec, 'limits').get('ephemeral-storage')
  const total = sum && formatQuantity(sum)
  const podMessage = `Pod ephemeral local storage usage exceeds the total limit of containers ${total}. `
  checks.push([usage.ephemeralBytes, total, podMessage])
  for (const { name, resources } of [
    ...containersOf(pod),
    ...initContainersOf(pod).filter(isSidecar),
  ]) {
    const limit = resources?.limits?.['ephemeral-storage']
    const { rootfsBytes = 0, logBytes = 0 } =
      usage.containers.find((one) => one.name === name) ?? {}
    const message = `Container ${name} exceeded its local ephemeral storage limit "${limit}". `
    checks.push([rootfsBytes + logBytes, limit, message])
  }
  for (const [usedBytes, limit = 0, message] of checks) {
    const limitBytes = quantityValue(mustQuantity(limit))
    if (limitBytes > 0 && usedBytes > limitBytes) return { message, usedBytes, limitBytes }
  }
  return undefined
}
