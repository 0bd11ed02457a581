// The inverse of the kubelet's `GetNodeAllocatableReservation`: a configuration from its result.
import { mustQuantity, quantityMilliValue, quantityValue } from '../../api/machinery/quantity'
import type { ListedNode } from '../../lab/spec/spec'
import { systemDiskBytes } from '../../userland/files/machine-space'

/** The kubelet's default hard eviction thresholds for memory and for the disk. */
const memoryThresholdBytes = 100 * 2 ** 20
const diskThresholdFraction = 0.1

/**
 * Returns the lines of a `KubeletConfiguration` that reduce a listed node's capacity to its
 * allocatable. The eviction thresholds get up to their defaults, and `systemReserved` the rest.
 */
export function reservationLines({ capacity, allocatable }: ListedNode): string {
  const gapOf = (name: string, toNumber = quantityValue) =>
    toNumber(mustQuantity(capacity[name] ?? 0)) - toNumber(mustQuantity(allocatable[name] ?? 0))
  const [memory, disk] = [gapOf('memory'), gapOf('ephemeral-storage')]
  // The simulated disk has a fixed size, whatever capacity the Node reports.
  const reportedBytes = quantityValue(mustQuantity(capacity['ephemeral-storage'] ?? 0))
  const diskBytes = Math.min(reportedBytes, systemDiskBytes)
  const memoryThreshold = Math.min(memory, memoryThresholdBytes)
  const diskThreshold = Math.min(disk, Math.floor(diskBytes * diskThresholdFraction))
  return `evictionHard:
  memory.available: "${memoryThreshold || '0%'}"
  nodefs.available: "${diskThreshold || '0%'}"
maxPods: ${quantityValue(mustQuantity(allocatable.pods ?? 0))}
systemReserved:
  cpu: ${gapOf('cpu', quantityMilliValue)}m
  ephemeral-storage: "${disk - diskThreshold}"
  memory: "${memory - memoryThreshold}"
`
}
