// `useradd`, `adduser`, `groupadd` and `addgroup`, as far as Dockerfiles use them.

import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { makePath } from '../../files/make-path'
import { Accounts } from '../../shell/accounts'
import { Options, parseOptionsInto } from '../../shell/getopt'
import { type OptionRules, reportGap } from '../../shell/options'
import type { Process, Program } from '../../shell/process'
import { assumedGap } from '../servers/gaps'

interface NewAccount {
  readonly id: string | undefined
  readonly isSystem: boolean
  /** Undefined for a group. Without `group`, the user gets a new one of the same name. */
  readonly user?: { readonly [key in 'group' | 'home' | 'shell' | 'comment']: string | undefined }
  readonly createsHome?: boolean
}

const accountProgram = (
  names: Omit<OptionRules, 'usage'>,
  read: (options: Options) => NewAccount,
): Program =>
  function* (process) {
    const options = new Options()
    const error = parseOptionsInto(options, process.args.slice(1), names)
    const [name, ...others] = options.operands
    if (error || name === undefined || others.length > 0) {
      yield* reportGap(process, refusedGap('option', process.args.join(' ')))
      return 1
    }
    return yield* addAccount(process, name, read(options))
  }

function* addAccount(process: Process, name: string, account: NewAccount): Task<number> {
  const { files } = process
  const { id, isSystem, user, createsHome } = account
  const { users, groups } = new Accounts(files)
  const freeId = (used: readonly number[], from = isSystem ? 100 : 1000): number =>
    used.includes(from) ? freeId(used, from + 1) : from
  const append = (path: string, fields: readonly unknown[]) => {
    const read = files.read(path)
    return files.write(path, `${read.ok ? read.value : ''}${fields.join(':')}\n`).ok
  }
  const fail = function* (text: string): Task<number> {
    yield* process.reportError(text)
    return 1
  }
  if ((user ? users : groups).some((one) => one.name === name))
    return yield* fail(`${user ? 'user' : 'group'} '${name}' already exists`)
  const gids = groups.map(({ gid }) => gid)
  const usedIds = user ? users.map(({ uid }) => uid) : gids
  const ownId = Number(id ?? freeId(usedIds))
  if (usedIds.includes(ownId)) return yield* fail(`${user ? 'uid' : 'gid'} '${ownId}' in use`)
  const group = groups.find((one) => [one.name, `${one.gid}`].includes(user?.group ?? name))
  if (user?.group && !group) return yield* fail(`group '${user.group}' does not exist`)
  const gid = group?.gid ?? freeId(gids, ownId)
  const { home = `/home/${name}`, shell = '/bin/sh', comment = '' } = user ?? {}
  const isWritten =
    (group || append('/etc/group', [name, 'x', gid, ''])) &&
    (!user || append('/etc/passwd', [name, 'x', ownId, gid, comment, home, shell]))
  if (!isWritten) return yield* fail('Permission denied.')
  if (isSystem && id === undefined)
    process.computer.recordGap(assumedGap('operand', name, `${name} gets the ID ${ownId}`))
  if (createsHome) files.changeOwner(makePath(files, home), ownId, gid)
  return 0
}

const long = { uid: 'u', gid: 'g', shell: 's', system: 'r', comment: 'c', 'no-create-home': 'M' }

const addGroup = accountProgram({ short: 'g:rS', long: { gid: 'g', system: 'r' } }, (options) => ({
  id: options.value('g'),
  isSystem: options.has('r') || options.has('S'),
}))

const useradd = accountProgram(
  {
    short: 'u:g:d:s:c:mrMUl',
    redundant: 'M U l',
    long: { ...long, 'home-dir': 'd', 'create-home': 'm', 'user-group': 'U', 'no-log-init': 'l' },
  },
  (options) => ({
    id: options.value('u'),
    isSystem: options.has('r'),
    user: {
      group: options.value('g'),
      home: options.value('d'),
      shell: options.value('s'),
      comment: options.value('c'),
    },
    createsHome: options.has('m'),
  }),
)

/** BusyBox's `adduser` takes Debian's long options too. Its `-g` is the comment. */
const adduser = accountProgram(
  {
    short: 'u:G:h:s:g:SDH',
    redundant: 'D group',
    long: {
      uid: 'u',
      gid: 'G',
      home: 'h',
      shell: 's',
      gecos: 'g',
      comment: 'g',
      system: 'S',
      ingroup: 'G',
      group: '',
      'disabled-password': 'D',
      'no-create-home': 'H',
    },
  },
  (options) => ({
    id: options.value('u'),
    isSystem: options.has('S'),
    user: {
      group: options.value('G'),
      home: options.value('h'),
      shell: options.value('s'),
      comment: options.value('g'),
    },
    createsHome: !options.has('H'),
  }),
)

export const accountPrograms = { addgroup: addGroup, adduser, groupadd: addGroup, useradd }
