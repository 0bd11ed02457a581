import type { Lesson } from '../format/lesson'

/** Whether an exam's review has any solution or explanation. False after `withoutReview`. */
export function hasReview({ steps }: Lesson): boolean {
  return steps.some(({ solutions: [solution = []], why }) => solution.length + why.length > 0)
}
