import type { FileMetadata } from './node'

/** The credentials of a process, which Linux checks on file access. */
export interface User {
  readonly uid: number
  readonly gid: number
  /** The supplementary group IDs. */
  readonly groups?: readonly number[]
  /** Whether the process has lost CAP_DAC_OVERRIDE, so that file modes apply even to root. */
  readonly lacksDacOverride?: boolean
  /** Whether the process has lost CAP_CHOWN, so that even root can't give a file away. */
  readonly lacksChown?: boolean
}

export const root: User = { uid: 0, gid: 0 }

/** The number of user and group IDs in a pod's user namespace. */
export const idsPerPod = 65_536

export const readAccess = 4
export const writeAccess = 2
export const executeAccess = 1

/**
 * Linux's permission check, `generic_permission`. Root may read and write every file, and execute
 * every file that has an execute bit.
 */
export function hasPermission(
  user: User,
  metadata: FileMetadata,
  access: number,
  isDirectory = false,
): boolean {
  if (user.uid === 0 && !user.lacksDacOverride) {
    return (access & executeAccess) === 0 || isDirectory || (metadata.mode & 0o111) !== 0
  }
  const isInGroup = user.gid === metadata.gid || user.groups?.includes(metadata.gid)
  const shift = user.uid === metadata.uid ? 6 : isInGroup ? 3 : 0
  return ((metadata.mode >> shift) & access) === access
}
