import { FileSystem } from '../../userland/files/file-system'
import { FileTree } from '../../userland/files/tree'
import { root, type User } from '../../userland/files/user'
import type { Image } from '../../userland/images/image'
import { hasCapability } from './capabilities'
import type { ContainerConfig } from './cri'

interface Account {
  readonly name: string
  readonly uid: number
  readonly gid: number
  readonly home: string
}

interface Group {
  readonly name: string
  readonly gid: number
  readonly members: readonly string[]
}

interface Accounts {
  readonly accounts: readonly Account[]
  readonly groups: readonly Group[]
}

/**
 * The user and home directory of a container's processes, or the error if the user doesn't exist.
 */
export type ResolvedUser =
  | { readonly ok: true; readonly user: User; readonly home: string }
  | { readonly ok: false; readonly error: string }

/**
 * Resolves a container's user from the security context, or else from the image's USER. Names and
 * supplementary groups come from the image's `/etc/passwd` and `/etc/group`, as in containerd's
 * `WithUser`.
 */
export function resolveContainerUser(config: ContainerConfig, image: Image): ResolvedUser {
  return resolveInAccounts(accountsOf(image), config, image.user)
}

function resolveInAccounts(
  { accounts, groups }: Accounts,
  config: ContainerConfig,
  imageUser = '',
): ResolvedUser {
  const { user = { groups: [] } } = config
  const [fromImage = '', group = ''] = user.uid === undefined ? imageUser.split(':') : []
  const requested = user.uid === undefined ? fromImage || '0' : String(user.uid)
  const account = accounts.find(({ name, uid }) => name === requested || String(uid) === requested)
  if (!account && !/^\d+$/.test(requested)) {
    return {
      ok: false,
      error: `unable to find user ${requested}: no matching entries in passwd file`,
    }
  }
  const named = groups.find(({ name, gid }) => name === group || String(gid) === group)?.gid
  const gid = user.gid ?? named ?? (group === '' ? (account?.gid ?? 0) : Number(group))
  const member = user.hasStrictGroups ? undefined : account?.name
  const memberships = groups.filter(({ members }) => member && members.includes(member))
  // Linux keeps supplementary groups sorted.
  const groupIds = [
    ...new Set([gid, ...memberships.map((membership) => membership.gid), ...user.groups]),
  ]
  const credentials = {
    groups: groupIds.sort((a, b) => a - b),
    ...(hasCapability(config, 'DAC_OVERRIDE') ? {} : { lacksDacOverride: true }),
    ...(hasCapability(config, 'CHOWN') ? {} : { lacksChown: true }),
  }
  return {
    ok: true,
    home: account?.home ?? '/',
    user: { uid: account?.uid ?? Number(requested), gid, ...credentials },
  }
}

function accountsOf(image: Image): Accounts {
  const tree = new FileTree(image.files())
  const files = new FileSystem([{ at: '', tree }], () => 0).for(root)
  const fieldsOf = (path: string): string[][] => {
    const read = files.read(path)
    const lines = read.ok ? read.value.split('\n') : []
    return lines.flatMap((line) => (line.includes(':') ? [line.split(':')] : []))
  }
  return {
    accounts: fieldsOf('/etc/passwd').map(([name = '', , uid, gid, , home = '/']) => ({
      name,
      home,
      uid: Number(uid),
      gid: Number(gid),
    })),
    groups: fieldsOf('/etc/group').map(([name = '', , gid, members = '']) => ({
      name,
      gid: Number(gid),
      members: members.split(','),
    })),
  }
}
