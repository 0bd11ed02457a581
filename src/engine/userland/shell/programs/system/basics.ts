// Small programs such as `true`, `false`, `pwd`, `tty`, `stty`, `clear` and `mountpoint`.
import type { Task } from '../../../../sim/task'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

// biome-ignore lint/correctness/useYield: a program is a task, but `true` never waits
function* succeed(): Task<number> {
  return 0
}

// biome-ignore lint/correctness/useYield: a program is a task, but `false` never waits
function* fail(): Task<number> {
  return 1
}

export { fail as falseProgram, succeed as trueProgram }

export function* pwd(process: Process): Task<number> {
  const { args, style, files } = process
  if (style === 'gnu' && args.slice(1).some((arg) => !arg.startsWith('-'))) {
    yield* process.reportError('ignoring non-option arguments')
  }
  yield* process.print(`${files.cwd}\n`)
  return 0
}

const ttyRules: OptionRules = {
  short: 's',
  long: { silent: 's', quiet: 's' },
  operandsMax: 0,
  usage: '[-s]',
  usageExitCodes: { busybox: 2, gnu: 2 },
}

export function* tty(process: Process): Task<number> {
  const options = yield* parseOptions(process, ttyRules)
  if (typeof options === 'number') return options
  if (!options.has('s')) {
    yield* process.print(process.terminal ? '/dev/pts/0\n' : 'not a tty\n')
  }
  return process.terminal ? 0 : 1
}

export function* clear(process: Process): Task<number> {
  yield* process.print(process.style === 'gnu' ? '\x1b[H\x1b[2J\x1b[3J' : '\x1b[H\x1b[J')
  return 0
}

export function* reset(process: Process): Task<number> {
  if (process.terminal) process.terminal.isRaw = false
  yield* process.print('\x1bc\x1b(B\x1b[m\x1b[J\x1b[?25h')
  return 0
}

const loggerRules: OptionRules = {
  short: 'st:p:i',
  gnu: { short: 'e', long: { stderr: 's', tag: 't', priority: 'p', id: 'i' } },
  redundant: 'p i e',
  usage: '[-s] [-t TAG] [-p PRIO] [MESSAGE]',
}

/**
 * The `logger` program. A container has no syslog daemon, so the message is discarded unless `-s`
 * prints it to standard error.
 */
export function* logger(process: Process): Task<number> {
  const options = yield* parseOptions(process, loggerRules)
  if (typeof options === 'number') return options
  const tag = options.value('t') ?? process.variables.get('USER') ?? 'root'
  const text = `${tag}: ${options.operands.join(' ')}\n`
  if (options.has('s')) yield* process.errors.write(text)
  return 0
}

const sttyRules = {
  short: 'agF:',
  long: { all: 'a', save: 'g', file: 'F' },
  ignored: 'g F',
  operandsMax: 0,
  usage: '[-a|g] [-F DEVICE] [SETTING]...',
}

export function* stty(process: Process): Task<number> {
  // Terminal settings such as `-echo` look like options, so they are filtered out before the
  // options are parsed.
  const args = process.args.slice(1)
  const isSetting = (arg: string) => /^-[a-z]{3,}$/.test(arg) || !arg.startsWith('-')
  const options = yield* parseOptions(
    process,
    sttyRules,
    args.filter((arg) => !isSetting(arg)),
  )
  if (typeof options === 'number') return options
  const { terminal, style } = process
  if (!terminal) {
    const name = style === 'gnu' ? "'standard input'" : 'standard input'
    yield* process.reportError(`${name}: Inappropriate ioctl for device`)
    return 1
  }
  const { rows, columns } = terminal
  const settings = args.filter(isSetting)
  if (settings.length === 0) {
    const size = options.has('a') ? ` rows ${rows}; columns ${columns};` : ''
    yield* process.print(
      `speed 38400 baud;${size} line = 0;\n${terminal.isRaw ? '-icanon -echo\n' : ''}`,
    )
    return 0
  }
  for (const [i, setting] of settings.entries()) {
    if (setting === 'size') yield* process.print(`${rows} ${columns}\n`)
    else if (['raw', '-icanon', 'cbreak'].includes(setting)) terminal.isRaw = true
    else if (['sane', 'cooked', 'icanon', '-raw'].includes(setting)) terminal.isRaw = false
    else if (setting === 'rows' || setting === 'columns' || setting === 'cols') {
      const value = Number(settings[i + 1])
      if (value > 0) terminal[setting === 'rows' ? 'rows' : 'columns'] = value
    }
  }
  return 0
}

/** The `who` and `users` programs print nothing, because login sessions are not recorded. */
// biome-ignore lint/correctness/useYield: a program is a task, but `who` never waits
export function* who(): Task<number> {
  return 0
}

export function* nologin(process: Process): Task<number> {
  yield* process.print('This account is not available\n')
  return 1
}

/**
 * The `mountpoint` program, which checks whether a file system is mounted at exactly the given
 * path.
 */
export function* mountpoint(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'qdxn',
    ignored: 'd x n',
    operandsMax: 1,
    usage: '[-q] { [-dn] DIR | -x DEVICE }',
  })
  if (typeof options === 'number') return options
  const [path = ''] = options.operands
  const found = process.files.find(path)
  const isMount =
    found.ok && found.value.node !== undefined && found.value.mount.at === found.value.path
  if (!options.has('q')) yield* process.print(`${path} is ${isMount ? '' : 'not '}a mountpoint\n`)
  return isMount ? 0 : process.style === 'gnu' ? 32 : 1
}
