import type { Job } from '../../../api/generated/batch-v1'
import { countCommon, countIndexes, type Indexes, parseIndexes } from './indexes'

/**
 * Returns the condition message for the first rule of the Job's `successPolicy` that is met.
 * Undefined if none is met. Upstream's `matchSuccessPolicy`.
 */
export function matchSuccessPolicy(job: Job, succeeded: Indexes): string | undefined {
  if (succeeded.length === 0) return undefined
  const rules = job.spec.successPolicy?.rules ?? []
  const met = rules.findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined) {
      return succeededCount !== undefined && countIndexes(succeeded) >= succeededCount
    }
    const required = parseIndexes(succeededIndexes, job.spec.completions ?? 0)
    if (required.length === 0) return false
    return countCommon(required, succeeded) >= (succeededCount ?? countIndexes(required))
  })
  return met < 0 ? undefined : `Matched rules at index ${met}`
}
