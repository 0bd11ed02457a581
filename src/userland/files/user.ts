import type { Ownership } from './node'

/** The credentials of a process, which Linux checks on file access. */
export interface User {
  readonly uid: number
  readonly gid: number
  /** The supplementary group IDs. */
  readonly groups?: readonly number[]
  /** Whether the process has lost CAP_DAC_OVERRIDE, so that file modes apply even to root. */
  readonly isBound?: boolean
}

export const root: User = { uid: 0, gid: 0 }

export const reads = 4
export const writes = 2
export const executes = 1

/**
 * Linux's permission check, `generic_permission`. Root may read and write every file, and execute
 * every file that has an execute bit.
 */
export function may(user: User, own: Ownership, wanted: number, isFolder = false): boolean {
  if (user.uid === 0 && !user.isBound) {
    return (wanted & executes) === 0 || isFolder || (own.mode & 0o111) !== 0
  }
  const isInGroup = user.gid === own.gid || user.groups?.includes(own.gid)
  const shift = user.uid === own.uid ? 6 : isInGroup ? 3 : 0
  return ((own.mode >> shift) & wanted) === wanted
}
