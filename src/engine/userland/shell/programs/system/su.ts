// Programs that switch to another user: `su`, `sudo` and `login`.
import type { Task } from '../../../../sim/task'
import type { User } from '../../../files/user'
import { type Account, Accounts } from '../../accounts'
import { execProgram } from '../../child'
import { defaultPath } from '../../execute'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { reportSpawnError } from './spawn-error'

const rules: OptionRules = {
  short: 'mplc:s:',
  long: { login: 'l', command: 'c', shell: 's', 'preserve-environment': 'm' },
  gnu: { short: 'Pg:G:w:' },
  ignored: 'P g G w',
  usage: '[-lmp] [-s SH] [-] [USER [FILE ARGS]]',
}

export function* su(process: Process): Task<number> {
  const args = process.args.slice(1)
  const dash = args.indexOf('-')
  if (dash >= 0) args.splice(dash, 1, '-l')
  const options = yield* parseOptions(process, rules, args)
  if (typeof options === 'number') return options
  const [name = 'root', ...shellArgs] = options.operands
  const isGnu = process.style === 'gnu'
  const account = new Accounts(process.files).userNamed(name)
  if (!account) {
    const gnuMessage = `user ${name} does not exist or the user entry does not contain all the required fields`
    yield* process.reportError(isGnu ? gnuMessage : `unknown user ${name}`)
    return 1
  }
  if (process.files.user.uid !== 0) {
    yield* promptForPassword(process)
    yield* process.reportError(isGnu ? 'Authentication failure' : 'incorrect password')
    return 1
  }
  const command = options.value('c')
  return yield* execUserShell(process, account, {
    isLogin: options.has('l'),
    preservesEnvironment: options.has('m') || options.has('p'),
    shell: options.value('s'),
    shellArgs: [...(command === undefined ? [] : ['-c', command]), ...shellArgs],
  })
}

/**
 * Prompts for a password and discards the input. No simulated account has a password, so
 * authentication always fails.
 */
function* promptForPassword(process: Process): Task<void> {
  yield* process.errors.write('Password: ')
  for (let byte = yield* process.input.read(1); byte !== '' && byte !== '\n';) {
    byte = yield* process.input.read(1)
  }
  yield* process.errors.write('\n')
}

interface UserShellOptions {
  readonly isLogin: boolean
  readonly preservesEnvironment?: boolean
  readonly shell?: string | undefined
  readonly shellArgs: readonly string[]
}

/** Replaces the process with an account's shell, running as that user. */
function* execUserShell(
  process: Process,
  account: Account,
  options: UserShellOptions,
): Task<number> {
  const accounts = new Accounts(process.files)
  const files = process.files.copy(accounts.login(account))
  const shell = options.shell ?? (account.shell || '/bin/sh')
  if (/\/(nologin|false)$/.test(shell)) {
    if (shell.endsWith('nologin'))
      yield* process.print('This account is currently not available.\n')
    return 1
  }
  const term = process.variables.get('TERM')
  const variables = options.isLogin
    ? new Map(term ? [['TERM', term]] : [])
    : new Map(process.variables)
  if (!options.preservesEnvironment) {
    for (const [name, value] of [
      ['HOME', account.home],
      ['SHELL', shell],
      ['USER', account.name],
      ['LOGNAME', account.name],
    ]) {
      variables.set(name as string, value as string)
    }
  }
  if (options.isLogin) {
    const home = files.stat(account.home)
    files.cwd = home.ok && home.value.type === 'folder' ? account.home : '/'
    variables.set('PATH', account.uid === 0 ? defaultPath : '/usr/local/bin:/usr/bin:/bin')
  }
  const argv = [shell, ...(options.isLogin ? ['-l'] : []), ...options.shellArgs]
  const result = yield* execProgram(process, argv, { files, variables })
  return typeof result === 'number' ? result : yield* reportSpawnError(process, shell, result)
}

const sudoRules: OptionRules = {
  short: '+u:g:EHniskSbp:K',
  long: { user: 'u', login: 'i', shell: 's', 'preserve-env': '::', 'non-interactive': 'n' },
  ignored: 'g b',
  redundant: 'E n k S p K preserve-env',
  usage: '[-EHnis] [-u user] [VAR=value] [command]',
}

export function* sudo(process: Process): Task<number> {
  const options = yield* parseOptions(process, sudoRules)
  if (typeof options === 'number') return options
  const accounts = new Accounts(process.files)
  const { uid } = process.files.user
  const isSudoer =
    uid === 0 || accounts.groupNamed('sudo')?.members.includes(accounts.userName(uid))
  if (!isSudoer) {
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
  const argv = [...options.operands]
  const variables = new Map(process.variables)
  while (/^\w+=/.test(argv[0] ?? '')) {
    const [, key = '', value = ''] = /^(\w+)=(.*)$/s.exec(argv.shift() as string) ?? []
    variables.set(key, value)
  }
  if (argv.length === 0 || options.has('i') || options.has('s')) {
    const command = argv.length > 0 ? ['-c', argv.join(' ')] : []
    return yield* execUserShell(process, account, { isLogin: options.has('i'), shellArgs: command })
  }
  if (options.has('H')) variables.set('HOME', account.home)
  const user: User = accounts.login(account)
  const invokingUser = accounts.userName(uid)
  for (const [key, value] of [
    ['SUDO_USER', invokingUser],
    ['SUDO_UID', String(uid)],
    ['USER', account.name],
  ]) {
    variables.set(key as string, value as string)
  }
  const result = yield* execProgram(process, argv, { files: process.files.copy(user), variables })
  if (typeof result === 'number') return result
  yield* process.reportError(`${argv[0]}: command not found`)
  return 1
}

/**
 * The `login` program. Only root can log a user in, with `-f`, which skips authentication. Every
 * password is rejected.
 */
export function* login(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'ph:f',
    ignored: 'p h',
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
    return yield* execUserShell(process, account, { isLogin: true, shellArgs: [] })
  }
  yield* promptForPassword(process)
  yield* process.print('Login incorrect\n')
  return 1
}
