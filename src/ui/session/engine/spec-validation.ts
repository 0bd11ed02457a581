import { parseQuantity, quantityMilliValue } from '#engine/api/machinery/quantity'

/**
 * The minimum of a quantity in the cluster spec: in milli-units for comparing, and as text for the
 * error message.
 */
interface Limit {
  readonly label: string
  readonly minMilli: number
  readonly minText: string
}

export type QuantityField = 'workerCpu' | 'workerMemory' | 'masterCpu' | 'masterMemory'

const MIB = 1024 ** 2 * 1000
/**
 * The minimum machine sizes. A master's static pods request 650m of CPU, and every node's system
 * pods need some memory.
 */
const LIMITS: { readonly [field in QuantityField]: Limit } = {
  workerCpu: { label: 'CPU per worker', minMilli: 100, minText: '100m' },
  workerMemory: { label: 'memory per worker', minMilli: 128 * MIB, minText: '128Mi' },
  masterCpu: { label: 'CPU per master', minMilli: 1000, minText: '1' },
  masterMemory: { label: 'memory per master', minMilli: 512 * MIB, minText: '512Mi' },
}

/**
 * Validates a machine's CPU or memory. Returns the error message, or undefined if the quantity is
 * valid.
 */
export function validateSpecQuantity(field: QuantityField, text: string): string | undefined {
  const { label, minMilli, minText } = LIMITS[field]
  const parsed = parseQuantity(text)
  if (!parsed.ok) return `"${text}" isn't a quantity. Use a value like 4, 500m or 8Gi.`
  if (quantityMilliValue(parsed.quantity) < minMilli)
    return `The ${label} must be at least ${minText}.`
  return undefined
}

const LABEL_VALUE = /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/
const ZONES_MAX = 12

/** Validates zone names. Returns the error message, or undefined if they are valid. */
export function validateZoneNames(zones: readonly string[]): string | undefined {
  const invalid = zones.find((zone) => !LABEL_VALUE.test(zone))
  if (invalid !== undefined)
    return `"${invalid}" isn't a valid zone name. Use up to 63 letters, digits, "-", "_" or ".".`
  return zones.length > ZONES_MAX ? `Use at most ${ZONES_MAX} zones.` : undefined
}
