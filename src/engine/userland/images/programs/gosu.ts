import type { Task } from '../../../sim/task'
import { Accounts } from '../../shell/accounts'
import type { Process } from '../../shell/process'
import { canSwitchUser } from '../servers/drop-privileges'
import { replaceProcess } from '../servers/execute'

/** `gosu USER[:GROUP] COMMAND…`, with which start scripts in the database images leave root. */
export function* gosu(process: Process): Task<number> {
  const [, spec = '', ...command] = process.args
  if (command.length === 0) {
    yield* process.errors.write('Usage: gosu user-spec command [args]\n')
    return 1
  }
  const accounts = new Accounts(process.files)
  const [name = '', group = ''] = spec.split(':')
  const numberOf = (text: string) => (/^\d+$/.test(text) ? Number(text) : undefined)
  const uid = accounts.userNamed(name)?.uid ?? numberOf(name)
  if (uid === undefined || process.files.user.uid !== 0 || !canSwitchUser(process)) {
    const reason =
      uid === undefined
        ? `unable to find user ${name}: no matching entries in passwd file`
        : 'operation not permitted'
    yield* process.errors.write(`error: failed switching to "${spec}": ${reason}\n`)
    return 1
  }
  const gid = accounts.groupNamed(group)?.gid ?? numberOf(group) ?? accounts.user(uid)?.gid ?? 0
  return yield* replaceProcess(process, command, { uid, gid })
}
