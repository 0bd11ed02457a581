// Programs that switch to another user: `su`, `sudo` and `login`.
import type { Task } from '../../../../sim/task'
import type { User } from '../../../files/user'
import { type Account, Accounts } from '../../accounts'
import { execProgram } from '../../child'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { cannotRun } from './cannot-run'

const rules: OptionRules = {
  short: 'mplc:s:',
  long: { login: 'l', command: 'c', shell: 's', 'preserve-environment': 'm' },
  gnu: { short: 'Pg:G:w:' },
  usage: '[-lmp] [-s SH] [-] [USER [FILE ARGS]]',
}

export function* su(process: Process): Task<number> {
  const args = process.args.slice(1)
  const dash = args.indexOf('-')
  if (dash >= 0) args.splice(dash, 1, '-l')
  const options = yield* parseOptions(process, rules, args)
  if (typeof options === 'number') return options
  const [name = 'root', ...words] = options.operands
  const isGnu = process.style === 'gnu'
  const account = new Accounts(process.files).userNamed(name)
  if (!account) {
    const gnu = `user ${name} does not exist or the user entry does not contain all the required fields`
    yield* process.reportError(isGnu ? gnu : `unknown user ${name}`)
    return 1
  }
  if (process.files.user.uid !== 0) {
    yield* askPassword(process)
    yield* process.reportError(isGnu ? 'Authentication failure' : 'incorrect password')
    return 1
  }
  const command = options.value('c')
  return yield* enter(process, account, {
    isLogin: options.has('l'),
    keepsVariables: options.has('m') || options.has('p'),
    shell: options.value('s'),
    words: [...(command === undefined ? [] : ['-c', command]), ...words],
  })
}

/**
 * Prompts for a password and discards the input. No simulated account has a password, so
 * authentication always fails.
 */
function* askPassword(process: Process): Task<void> {
  yield* process.errors.write('Password: ')
  for (let byte = yield* process.input.read(1); byte !== '' && byte !== '\n'; ) {
    byte = yield* process.input.read(1)
  }
  yield* process.errors.write('\n')
}

interface Entry {
  readonly isLogin: boolean
  readonly keepsVariables?: boolean
  readonly shell?: string | undefined
  readonly words: readonly string[]
}

/** Replaces the process with an account's shell, running as that user. */
function* enter(process: Process, account: Account, entry: Entry): Task<number> {
  const accounts = new Accounts(process.files)
  const files = process.files.copy(accounts.login(account))
  const shell = entry.shell ?? (account.shell || '/bin/sh')
  if (/\/(nologin|false)$/.test(shell)) {
    if (shell.endsWith('nologin'))
      yield* process.print('This account is currently not available.\n')
    return 1
  }
  const term = process.variables.get('TERM')
  const kept = entry.isLogin ? new Map(term ? [['TERM', term]] : []) : new Map(process.variables)
  if (!entry.keepsVariables) {
    for (const [name, value] of [
      ['HOME', account.home],
      ['SHELL', shell],
      ['USER', account.name],
      ['LOGNAME', account.name],
    ]) {
      kept.set(name as string, value as string)
    }
  }
  if (entry.isLogin) {
    const place = files.stat(account.home)
    files.cwd = place.ok && place.value.type === 'folder' ? account.home : '/'
    const usual =
      account.uid === 0
        ? '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
        : '/usr/local/bin:/usr/bin:/bin'
    kept.set('PATH', usual)
  }
  const words = [shell, ...(entry.isLogin ? ['-l'] : []), ...entry.words]
  const ended = yield* execProgram(process, words, { files, variables: kept })
  return typeof ended === 'number' ? ended : yield* cannotRun(process, shell, ended)
}

const sudoRules: OptionRules = {
  short: '+u:g:EHniskSbp:K',
  long: { user: 'u', login: 'i', shell: 's', 'preserve-env': '::', 'non-interactive': 'n' },
  usage: '[-EHnis] [-u user] [VAR=value] [command]',
}

export function* sudo(process: Process): Task<number> {
  const options = yield* parseOptions(process, sudoRules)
  if (typeof options === 'number') return options
  const accounts = new Accounts(process.files)
  const { uid } = process.files.user
  const mayAct = uid === 0 || accounts.groupNamed('sudo')?.members.includes(accounts.userName(uid))
  if (!mayAct) {
    yield* process.errors.write(`${accounts.userName(uid)} is not in the sudoers file.\n`)
    return 1
  }
  const name = options.value('u') ?? 'root'
  const account =
    accounts.userNamed(name.replace(/^#/, '')) ?? accounts.user(Number(name.replace('#', '')))
  if (!account) {
    yield* process.reportError(`unknown user ${name}`)
    return 1
  }
  const words = [...options.operands]
  const variables = new Map(process.variables)
  while (/^\w+=/.test(words[0] ?? '')) {
    const [, key = '', value = ''] = /^(\w+)=(.*)$/s.exec(words.shift() as string) ?? []
    variables.set(key, value)
  }
  if (words.length === 0 || options.has('i') || options.has('s')) {
    const command = words.length > 0 ? ['-c', words.join(' ')] : []
    return yield* enter(process, account, { isLogin: options.has('i'), words: command })
  }
  const user: User = accounts.login(account)
  const owner = accounts.userName(uid)
  for (const [key, value] of [
    ['SUDO_USER', owner],
    ['SUDO_UID', String(uid)],
    ['USER', account.name],
  ]) {
    variables.set(key as string, value as string)
  }
  const ended = yield* execProgram(process, words, { files: process.files.copy(user), variables })
  if (typeof ended === 'number') return ended
  yield* process.reportError(`${words[0]}: command not found`)
  return 1
}

/**
 * The `login` program. Only root can log a user in, with `-f`, which skips authentication. Every
 * password is rejected.
 */
export function* login(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'ph:f',
    usage: '[-p] [-h HOST] [[-f] USER]',
  })
  if (typeof options === 'number') return options
  if (!process.terminal) {
    yield* process.reportError('standard input is not a terminal')
    return 1
  }
  const [name = ''] = options.operands
  const account = new Accounts(process.files).userNamed(name)
  if (account && options.has('f') && process.files.user.uid === 0) {
    return yield* enter(process, account, { isLogin: true, words: [] })
  }
  yield* askPassword(process)
  yield* process.print('Login incorrect\n')
  return 1
}
