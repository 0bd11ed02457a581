import { parseQuantity, quantityMilliValue } from '../../api/machinery/quantity'

/**
 * The minimum of a quantity in the cluster spec: in milli-units for comparing, and as text for the
 * error message.
 */
interface Limit {
  readonly label: string
  readonly leastMilli: number
  readonly least: string
}

export type QuantityField = 'workerCpu' | 'workerMemory' | 'masterCpu' | 'masterMemory'

const MIB = 1024 ** 2 * 1000
/**
 * The minimum machine sizes. A master's static pods request 650m of CPU, and every node's system
 * pods need some memory.
 */
const LIMITS: { readonly [field in QuantityField]: Limit } = {
  workerCpu: { label: 'CPU per worker', leastMilli: 100, least: '100m' },
  workerMemory: { label: 'memory per worker', leastMilli: 128 * MIB, least: '128Mi' },
  masterCpu: { label: 'CPU per master', leastMilli: 1000, least: '1' },
  masterMemory: { label: 'memory per master', leastMilli: 512 * MIB, least: '512Mi' },
}

/**
 * Validates a machine's CPU or memory. Returns the error message, or undefined if the quantity is
 * valid.
 */
export function quantityFault(field: QuantityField, text: string): string | undefined {
  const { label, leastMilli, least } = LIMITS[field]
  const read = parseQuantity(text)
  if (!read.ok) return `"${text}" isn't a quantity. Use a value like 4, 500m or 8Gi.`
  if (quantityMilliValue(read.quantity) < leastMilli)
    return `The ${label} must be at least ${least}.`
  return undefined
}

const LABEL = /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/
const ZONES_MAX = 12

/** Validates zone names. Returns the error message, or undefined if they are valid. */
export function zonesFault(zones: readonly string[]): string | undefined {
  const bad = zones.find((zone) => !LABEL.test(zone))
  if (bad !== undefined)
    return `"${bad}" isn't a valid zone name. Use up to 63 letters, digits, "-", "_" or ".".`
  return zones.length > ZONES_MAX ? `Use at most ${ZONES_MAX} zones.` : undefined
}
