// `id`, `whoami` and `groups`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import type { User } from '../../../files/user'
import { type Account, Accounts } from '../../accounts'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'ugGnr',
  gnu: { short: 'az', long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r' } },
  ignored: 'z',
  redundant: 'a',
  usage: '[-ugGnr] [USER]',
}

export function* id(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const accounts = new Accounts(process.files)
  const [name] = options.operands
  const isGnu = process.style === 'gnu'
  const account = name === undefined ? undefined : accountOf(accounts, name)
  if (name !== undefined && !account) {
    yield* process.reportError(isGnu ? `'${name}': no such user` : `unknown user ${name}`)
    return 1
  }
  const identity = account ? accounts.login(account) : process.files.user
  const selectors = ['u', 'g', 'G'].filter((letter) => options.has(letter))
  const lacksSelector = selectors.length === 0 && (options.has('n') || options.has('r'))
  if (selectors.length > 1 || lacksSelector) {
    if (!isGnu) return yield* reportUsageError(process, rules)
    const text = lacksSelector
      ? 'cannot print only names or real IDs in default format'
      : 'cannot print "only" of more than one choice'
    yield* process.reportError(text)
    return 1
  }
  // For the current process, busybox prints the groups as the kernel reports them: sorted, with the
  // primary group among them.
  const usesKernelOrder = account === undefined && !isGnu
  const groups = usesKernelOrder ? groupsOf(identity).toSorted((a, b) => a - b) : groupsOf(identity)
  const user = (uid: number) => (options.has('n') ? accounts.userName(uid) : String(uid))
  const group = (gid: number) => (options.has('n') ? accounts.groupName(gid) : String(gid))
  const outputs = new Map([
    ['u', user(identity.uid)],
    ['g', group(identity.gid)],
    ['G', groups.map(group).join(' ')],
  ])
  // Busybox omits `groups=` if there is only the primary group, unless a user was named.
  const hasGroups = isGnu || account !== undefined || groups.length > 1
  yield* process.print(
    `${outputs.get(selectors[0] ?? '') ?? formatIdLine(accounts, identity, hasGroups ? groups : [])}\n`,
  )
  return 0
}

function formatIdLine(accounts: Accounts, identity: User, groups: readonly number[]): string {
  const formatId = (number: number, name: string | undefined) =>
    name ? `${number}(${name})` : `${number}`
  const group = (gid: number) => formatId(gid, accounts.group(gid)?.name)
  const parts = [
    `uid=${formatId(identity.uid, accounts.user(identity.uid)?.name)}`,
    `gid=${group(identity.gid)}`,
  ]
  if (groups.length > 0) parts.push(`groups=${groups.map(group).join(',')}`)
  return parts.join(' ')
}

function groupsOf({ gid, groups = [] }: User): readonly number[] {
  return [...new Set([gid, ...groups])]
}

function accountOf(accounts: Accounts, name: string): Account | undefined {
  return accounts.userNamed(name) ?? (/^\d+$/.test(name) ? accounts.user(Number(name)) : undefined)
}

export function* whoami(process: Process): Task<number> {
  const whoamiRules: OptionRules = { short: '', usage: '' }
  const options = yield* parseOptions(process, whoamiRules)
  if (typeof options === 'number') return options
  const [extra] = options.operands
  if (extra !== undefined)
    return yield* reportUsageError(process, whoamiRules, `extra operand '${extra}'`)
  const { uid } = process.files.user
  const account = new Accounts(process.files).user(uid)
  if (account) yield* process.print(`${account.name}\n`)
  else {
    const isGnu = process.style === 'gnu'
    yield* process.reportError(isGnu ? `cannot find name for user ID ${uid}` : `unknown uid ${uid}`)
  }
  return account ? 0 : 1
}

export function* groups(process: Process): Task<number> {
  const options = yield* parseOptions(process, { short: '', usage: '[USER]' })
  if (typeof options === 'number') return options
  const accounts = new Accounts(process.files)
  const isGnu = process.style === 'gnu'
  const formatGroups = (identity: User) =>
    groupsOf(identity)
      .map((gid) => accounts.groupName(gid))
      .join(' ')
  if (options.operands.length === 0) {
    yield* process.print(`${formatGroups(process.files.user)}\n`)
    return 0
  }
  let code = 0
  for (const name of options.operands) {
    const account = accounts.userNamed(name)
    if (account)
      yield* process.print(`${isGnu ? `${name} : ` : ''}${formatGroups(accounts.login(account))}\n`)
    else {
      yield* process.reportError(isGnu ? `'${name}': no such user` : `unknown user ${name}`)
      code = 1
    }
  }
  return code
}
