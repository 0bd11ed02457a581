import type { KubeObject } from '../../api/object'
import type { Comparison } from './kind'

/** Builds a comparison row for a desired and an observed value that should be equal. */
export function compared(what: string, wanted: number | string, seen: number | string): Comparison {
  return { what, wanted: String(wanted), seen: String(seen), agrees: wanted === seen }
}

/** Builds a comparison row that shows a value next to its limit, without a match indicator. */
export function bounded(what: string, wanted: string, seen: number | string): Comparison {
  return { what, wanted, seen: String(seen) }
}

/**
 * Returns the row that compares `generation` with `observedGeneration`, or no row if either is
 * missing.
 */
export function generationRow(object: KubeObject): readonly Comparison[] {
  const observed = observedGeneration(object)
  const { generation } = object.metadata
  if (observed === undefined || generation === undefined) return []
  return [compared('Generation', generation, observed)]
}

function observedGeneration(object: KubeObject): number | undefined {
  return (object as { status?: { observedGeneration?: number } }).status?.observedGeneration
}

/**
 * Returns whether the controller has yet to observe the latest spec, so that the object's status
 * describes an earlier generation.
 */
export function isUnseen(object: KubeObject): boolean {
  const observed = observedGeneration(object)
  const { generation } = object.metadata
  return generation !== undefined && observed !== undefined && observed < generation
}
