// How many pods of a Job have to succeed, and how many run for that.
import type { JobSpec } from '../generated/batch-v1'

/** A work queue has no `completions`. It is complete once a pod has succeeded, and all have ended. */
export const isWorkQueue = ({ completions, parallelism }: JobSpec): boolean =>
  completions === undefined && parallelism !== undefined

export const successesNeeded = ({ completions = 1 }: JobSpec): number => completions

/** Returns the number of pods that a Job should currently have running. */
export function desiredActive(spec: JobSpec, succeeded: number, active: number): number {
  const { parallelism = 1, suspend } = spec
  if (suspend) return 0
  if (isWorkQueue(spec)) return succeeded > 0 ? active : parallelism
  return Math.max(0, Math.min(parallelism, successesNeeded(spec) - succeeded))
}
