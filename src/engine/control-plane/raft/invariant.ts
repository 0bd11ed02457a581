/** Thrown when a Raft invariant is violated, which is always a bug. */
export class RaftInvariantError extends Error {
  override readonly name = 'RaftInvariantError'
}

/**
 * Throws a `RaftInvariantError`, because the member's state can no longer be trusted. Used where
 * etcd-io/raft panics.
 */
export function panic(message: string): never {
  throw new RaftInvariantError(message)
}

/** Formats a member id in hexadecimal, as etcd does. */
export function hex(id: number): string {
  return id.toString(16)
}
