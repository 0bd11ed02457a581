import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'

/**
 * Runs `action` for each operand, and returns the exit code. `action` returns an error to print,
 * `''` to fail silently, or undefined on success.
 */
export function* forEachOperand(
  process: Process,
  operands: readonly string[],
  action: (operand: string) => Task<string | undefined> | string | undefined,
): Task<number> {
  let code = 0
  for (const operand of operands) {
    const result = action(operand)
    const error = typeof result === 'object' ? yield* result : result
    if (error) yield* process.reportError(error)
    if (error !== undefined) code = 1
  }
  return code
}
