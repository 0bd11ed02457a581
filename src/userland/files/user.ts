import type { Ownership } from './node'

/** Whom a process belongs to, as the kernel sees it. */
export interface User {
  readonly uid: number
  readonly gid: number
  /** Further groups. */
  readonly groups?: readonly number[]
  /** Root that may not pass over modes: it has lost CAP_DAC_OVERRIDE. */
  readonly isBound?: boolean
}

export const root: User = { uid: 0, gid: 0 }

export const reads = 4
export const writes = 2
export const executes = 1

/** Root may read and write all, and execute what anybody may. */
export function may(user: User, own: Ownership, wanted: number, isFolder = false): boolean {
  if (user.uid === 0 && !user.isBound) {
    return (wanted & executes) === 0 || isFolder || (own.mode & 0o111) !== 0
  }
  const isInGroup = user.gid === own.gid || user.groups?.includes(own.gid)
  const shift = user.uid === own.uid ? 6 : isInGroup ? 3 : 0
  return ((own.mode >> shift) & wanted) === wanted
}
