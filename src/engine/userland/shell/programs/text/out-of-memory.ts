import type { Program } from '../../process'

/**
 * Wraps a program so that a JavaScript `RangeError` (a string that is too long, or a stack
 * overflow) ends the process with an out-of-memory message and does not affect the cluster.
 */
function withOutOfMemoryGuard(program: Program): Program {
  return function* run(process) {
    try {
      return yield* program(process)
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      yield* process.reportError(process.style === 'gnu' ? 'memory exhausted' : 'out of memory')
      return process.style === 'gnu' ? 2 : 1
    }
  }
}

/** Applies `withOutOfMemoryGuard` to every program in a table. */
export function withOutOfMemoryGuards<Name extends string>(
  programs: {
    readonly [name in Name]: Program
  },
): { readonly [name in Name]: Program } {
  const entries = Object.entries<Program>(programs).map(([name, program]) => [
    name,
    withOutOfMemoryGuard(program),
  ])
  return Object.fromEntries(entries)
}
