// How servers and their images' entrypoints go from root to the server's user.
import type { Task } from '../../../sim/task'
import { errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import type { User } from '../../files/user'
import { Accounts } from '../../shell/accounts'
import { lacksCapability } from '../../shell/hardware'
import type { Process } from '../../shell/process'
import { changeOwnerRecursively } from './data-files'
import { replaceProcess } from './execute'

export interface ServiceUser extends User {
  readonly name: string
}

/** Whether root has the capabilities to become another user. */
export const canSwitchUser = ({ computer }: Process): boolean =>
  !lacksCapability(computer, 'SETUID') && !lacksCapability(computer, 'SETGID')

/** Gives the data directory to the user, and executes the command as that user, like `gosu`. */
export function* dropPrivileges(
  process: Process,
  command: readonly string[],
  { user, directory }: { readonly user: ServiceUser; readonly directory: string },
): Task<number> {
  const failure = changeOwnerRecursively(process.files, directory, user)
  if (!failure && canSwitchUser(process)) return yield* replaceProcess(process, command, user)
  yield* process.errors.write(
    failure
      ? `chown: changing ownership of '${failure.path}': ${errorText(failure.error)}\n`
      : `error: failed switching to "${user.name}": operation not permitted\n`,
  )
  return 1
}

/**
 * Returns the files as a web server's workers see them. Under root, they switch to the user and
 * group of the configuration, each a name or `#ID`, or to `fallback` if there is no such user.
 */
export function workerFiles(
  { files }: Process,
  [userName = '', groupName = '']: readonly (string | undefined)[],
  fallback: User,
): UserFiles {
  if (files.user.uid !== 0) return files.copy()
  const accounts = new Accounts(files)
  const account = accounts.userNamed(userName)
  const user = account ? accounts.login(account) : fallback
  const idOf = (name: string) => (/^#\d+$/.test(name) ? Number(name.slice(1)) : undefined)
  const gid = idOf(groupName) ?? accounts.groupNamed(groupName)?.gid ?? user.gid
  return files.copy({ ...user, uid: idOf(userName) ?? user.uid, gid })
}
