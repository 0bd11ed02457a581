import { mustQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import type { ProviderFlavor } from './flavors/flavor'

/** The hourly price of one core. All prices here are in mills: thousandths of a dollar. */
const millsPerCore = 30
const millsPerGib = 4
export const millsPerBalancer = 25
/** The hourly price of a hosted control plane. */
export const millsPerControlPlane = 100

/** The hourly price of disks, at $0.10 per GiB for a month of 730 hours. */
export const millsForDisks = (gibs: number): number => Math.round((gibs * 100) / 730)

const gib = 2 ** 30

export interface InstanceSize {
  readonly cpu: string
  readonly memory: string
}

export const coresOf = (cpu: string): number => quantityMilliValue(mustQuantity(cpu)) / 1000

export interface InstanceType {
  readonly name: string
  readonly cores: number
  readonly millsPerHour: number
}

/**
 * Returns the instance type for a machine size. A size that the provider doesn't offer is named
 * `custom-CPU-MEMORY`.
 */
export function instanceType(
  { instanceType: nameOf }: ProviderFlavor,
  size: InstanceSize,
): InstanceType {
  const { cpu, memory } = size
  const cores = coresOf(cpu)
  const gibs = quantityValue(mustQuantity(memory)) / gib
  const providerTypeName = Number.isInteger(cores) ? nameOf(cores, gibs) : undefined
  return {
    name: providerTypeName ?? `custom-${cpu}-${memory}`,
    cores,
    millsPerHour: Math.round(cores * millsPerCore + gibs * millsPerGib),
  }
}
