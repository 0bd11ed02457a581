/**
 * A violated invariant, which is always a bug. The simulation kernel adds the seed, the time and
 * the process when it reports the error.
 */
export class InvariantError extends Error {
  override readonly name = 'InvariantError'
}

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message)
}
