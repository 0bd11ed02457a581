import type { Program } from '../../process'

/**
 * A program that ends where JavaScript does: texts longer than it can hold, calls nested deeper than
 * its stack. For the process that is the end of its memory; for the cluster it must be nothing.
 */
function bounded(program: Program): Program {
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

export function allBounded<Name extends string>(
  programs: {
    readonly [name in Name]: Program
  },
): { readonly [name in Name]: Program } {
  const entries = Object.entries<Program>(programs).map(([name, program]) => [
    name,
    bounded(program),
  ])
  return Object.fromEntries(entries)
}
