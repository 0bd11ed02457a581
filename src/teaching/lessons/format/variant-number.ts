// A variant's number selects one value from each list of `### Vary`. Results and progress store
// only the number, so the selection must not change.
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import type { VaryList } from './lesson'

/** Selects the first value of each list. Stored data without a number has this variant. */
export const firstVariant = 1
/** A learner's number has six digits. */
const learnerVariantMin = 100_000
const variantMax = 999_999

/** Reads a stored number. Undefined if it is missing or invalid. */
export function variantOf(value: unknown): number | undefined {
  if (typeof value !== 'number' || !Number.isInteger(value)) return undefined
  return value >= firstVariant && value <= variantMax ? value : undefined
}

const hashOf = (text: string): number => new DataView(sha256(utf8ToBytes(text)).buffer).getUint32(0)

/** Returns a learner's number for a name, or for a random string. */
export const variantFor = (key: string): number =>
  learnerVariantMin + (hashOf(key) % (variantMax + 1 - learnerVariantMin))

/**
 * A small number N selects the Nth value, wrapping around, so that a few plays cover all values.
 * A learner's number selects from each list independently.
 */
export function selectValue({ name, values }: VaryList, variant: number): string {
  const position =
    variant < learnerVariantMin ? variant - firstVariant : hashOf([variant, name, values].join())
  return values[position % values.length] ?? ''
}
