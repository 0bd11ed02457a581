import type { KubeObject } from '#engine/api/object'
import type { Comparison } from '../kind'

/** Builds a comparison row for a desired and an observed value that should be equal. */
export function equalityRow(
  label: string,
  desired: number | string,
  observed: number | string,
): Comparison {
  return {
    label,
    desired: String(desired),
    observed: String(observed),
    matches: desired === observed,
  }
}

/** Builds a comparison row that shows a value next to its limit, without a match indicator. */
export function limitRow(label: string, desired: string, observed: number | string): Comparison {
  return { label, desired, observed: String(observed) }
}

/**
 * Returns the row that compares `generation` with `observedGeneration`, or no row if either is
 * missing.
 */
export function generationRow(object: KubeObject): readonly Comparison[] {
  const observed = observedGeneration(object)
  const { generation } = object.metadata
  if (observed === undefined || generation === undefined) return []
  return [equalityRow('Generation', generation, observed)]
}

function observedGeneration(object: KubeObject): number | undefined {
  const { status } = object as { status?: { observedGeneration?: unknown } }
  return typeof status?.observedGeneration === 'number' ? status.observedGeneration : undefined
}

/**
 * Returns whether the controller has yet to observe the latest spec, so that the object's status
 * describes an earlier generation.
 */
export function hasUnobservedGeneration(object: KubeObject): boolean {
  const observed = observedGeneration(object)
  const { generation } = object.metadata
  return generation !== undefined && observed !== undefined && observed < generation
}
