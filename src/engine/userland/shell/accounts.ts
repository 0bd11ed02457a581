import { textOf } from '../../std/bytes'
import type { UserFiles } from '../files/file-system'
import type { User } from '../files/user'

export interface Account {
  readonly name: string
  readonly uid: number
  readonly gid: number
  readonly comment: string
  readonly home: string
  readonly shell: string
}

export interface UnixGroup {
  readonly name: string
  readonly gid: number
  readonly members: readonly string[]
}

/** A snapshot of the users and groups in `/etc/passwd` and `/etc/group`. */
export class Accounts {
  readonly users: readonly Account[]
  readonly groups: readonly UnixGroup[]

  constructor(files: UserFiles) {
    this.users = linesOf(files, '/etc/passwd').map((line) => {
      const [name = '', , uid, gid, comment = '', home = '/', shell = ''] = line.split(':')
      return { name, uid: Number(uid), gid: Number(gid), comment, home, shell }
    })
    this.groups = linesOf(files, '/etc/group').map((line) => {
      const [name = '', , gid, members = ''] = line.split(':')
      return { name, gid: Number(gid), members: members.split(',').filter((item) => item !== '') }
    })
  }

  user(uid: number): Account | undefined {
    return this.users.find((account) => account.uid === uid)
  }

  userNamed(name: string): Account | undefined {
    return this.users.find((account) => account.name === name)
  }

  group(gid: number): UnixGroup | undefined {
    return this.groups.find((group) => group.gid === gid)
  }

  groupNamed(name: string): UnixGroup | undefined {
    return this.groups.find((group) => group.name === name)
  }

  /** Returns the name of a user, or the UID as a string if no account has it. */
  userName(uid: number): string {
    return this.user(uid)?.name ?? String(uid)
  }

  groupName(gid: number): string {
    return this.group(gid)?.name ?? String(gid)
  }

  /** Returns the credentials of an account after login, including its supplementary groups. */
  login({ name, uid, gid }: Account): User {
    const groups = this.groups
      .filter(({ members }) => members.includes(name))
      .map((group) => group.gid)
    return { uid, gid, groups }
  }
}

function linesOf(files: UserFiles, path: string): readonly string[] {
  const content = files.read(path)
  if (!content.ok) return []
  return textOf(content.value)
    .split('\n')
    .filter((line) => line.includes(':'))
}
