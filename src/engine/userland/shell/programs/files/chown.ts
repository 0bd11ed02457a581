// `chown` and `chgrp`, in the variants of busybox and GNU coreutils.
import { type Task, wait } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { joinPath } from './paths'
import { reportPathError } from './report-errors'

const rules: OptionRules = {
  short: 'RhLHPcvf',
  gnu: {
    long: {
      recursive: 'R',
      'no-dereference': 'h',
      changes: 'c',
      verbose: 'v',
      silent: 'f',
      quiet: 'f',
      from: ':',
      reference: ':',
    },
  },
  ignored: 'L H from',
  redundant: 'P',
  usage: '[-RhLHPcvf]... USER[:[GRP]] FILE...',
}

/** The IDs to assign to a file. An undefined ID is left unchanged. */
interface Owner {
  readonly uid: number | undefined
  readonly gid: number | undefined
}

export function* chown(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.has('reference')) return yield* copyOwner(process, options, true)
  const [text, ...paths] = options.operands
  if (text === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  if (paths.length === 0)
    return yield* reportUsageError(process, rules, `missing operand after '${text}'`)
  const owner = parseOwner(new Accounts(process.files), text)
  if (typeof owner === 'object') return yield* changeOwners(process, options, owner, paths)
  const isGnu = process.style === 'gnu'
  const what = text.includes(':') ? 'user/group' : 'user'
  yield* process.reportError(isGnu ? `invalid ${owner}: '${text}'` : `unknown ${what} ${text}`)
  return 1
}

export function* chgrp(process: Process): Task<number> {
  const groupRules = { ...rules, usage: '[-RhLHPcvf]... GROUP FILE...' }
  const options = yield* parseOptions(process, groupRules)
  if (typeof options === 'number') return options
  if (options.has('reference')) return yield* copyOwner(process, options, false)
  const [text, ...paths] = options.operands
  if (text === undefined) return yield* reportUsageError(process, groupRules, 'missing operand')
  if (paths.length === 0) {
    return yield* reportUsageError(process, groupRules, `missing operand after '${text}'`)
  }
  const gid = resolveId(text, new Accounts(process.files).groupNamed(text)?.gid)
  if (gid !== undefined)
    return yield* changeOwners(process, options, { uid: undefined, gid }, paths)
  const isGnu = process.style === 'gnu'
  yield* process.reportError(isGnu ? `invalid group: '${text}'` : `unknown group ${text}`)
  return 1
}

/**
 * Parses `USER`, `USER:GROUP`, `:GROUP` or `USER:`. Returns `'user'` or `'group'` if that part is
 * unknown.
 */
function parseOwner(accounts: Accounts, text: string): Owner | 'user' | 'group' {
  const [user = '', group] = text.split(text.includes(':') ? ':' : '.')
  const account = accounts.userNamed(user)
  const uid = user === '' ? undefined : resolveId(user, account?.uid)
  if (user !== '' && uid === undefined) return 'user'
  if (group === undefined) return { uid, gid: undefined }
  if (group === '') return { uid, gid: account?.gid }
  const gid = resolveId(group, accounts.groupNamed(group)?.gid)
  return gid === undefined ? 'group' : { uid, gid }
}

/**
 * Returns the ID of the matching account, or else `text` as a numeric ID. Undefined if there is
 * neither.
 */
function resolveId(text: string, accountId: number | undefined): number | undefined {
  return accountId ?? (/^\d+$/.test(text) ? Number(text) : undefined)
}

function* changeOwners(
  process: Process,
  options: Options,
  owner: Owner,
  paths: readonly string[],
): Task<number> {
  let code = 0
  const { files } = process
  const { uid, gid } = owner
  const apply = function* (path: string, isOperand: boolean): Task<void> {
    const pause = process.busy()
    if (pause) yield* wait(pause)
    const follow = isOperand && !options.has('h')
    const found = files.stat(path, follow)
    if (!found.ok) {
      code = 1
      if (!options.has('f')) yield* reportPathError(process, 'cannot access', path, found.error)
      return
    }
    const before = { uid: found.value.uid, gid: found.value.gid }
    const changed = files.changeOwner(path, uid, gid, follow)
    if (!changed.ok)
      code = yield* reportPathError(process, 'changing ownership of', path, changed.error)
    else {
      const isChanged = (uid ?? before.uid) !== before.uid || (gid ?? before.gid) !== before.gid
      if (options.has('v') || (options.has('c') && isChanged)) {
        yield* process.print(`${describeChange(process, path, before, owner)}\n`)
      }
    }
    if (found.value.type !== 'folder' || !options.has('R')) return
    const names = files.list(path)
    for (const name of names.ok ? names.value : []) yield* apply(joinPath(path, name), false)
  }
  for (const path of paths) yield* apply(path, true)
  return code
}

function describeChange(
  { files, style }: Process,
  path: string,
  before: { readonly uid: number; readonly gid: number },
  { uid, gid }: Owner,
): string {
  if (style !== 'gnu')
    return `changed ownership of '${path}' to ${uid ?? before.uid}:${gid ?? before.gid}`
  const accounts = new Accounts(files)
  const formatOwner = (user: number, group: number) =>
    [
      ...(uid === undefined ? [] : [accounts.userName(user)]),
      ...(gid === undefined ? [] : [accounts.groupName(group)]),
    ].join(':')
  const oldOwner = formatOwner(before.uid, before.gid)
  const newOwner = formatOwner(uid ?? before.uid, gid ?? before.gid)
  const what = uid === undefined ? 'group' : 'ownership'
  return oldOwner === newOwner
    ? `${what} of '${path}' retained as ${newOwner}`
    : `changed ${what} of '${path}' from ${oldOwner} to ${newOwner}`
}

/** Gives the operands the group of the `--reference` file, and its user if `copiesUser` is set. */
function* copyOwner(process: Process, options: Options, copiesUser: boolean): Task<number> {
  const reference = options.value('reference') ?? ''
  const found = process.files.stat(reference)
  if (!found.ok) {
    return yield* reportPathError(process, 'failed to get attributes of', reference, found.error)
  }
  const owner = { uid: copiesUser ? found.value.uid : undefined, gid: found.value.gid }
  return yield* changeOwners(process, options, owner, options.operands)
}
