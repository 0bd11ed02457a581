import type { Task } from '../../../sim/task'
import { losslessTextOf } from '../../../std/bytes'
import { defaultPath } from '../execute'
import { reportUnsimulated } from '../options'
import type { Process } from '../process'
import { reportShellOptions, setOptions } from './builtins/options'
import { Stream } from './descriptors'
import { runToExit } from './fork'
import type { Jobs } from './jobs'
import type { Dialect } from './messages'
import { runInput, runSource } from './session'
import { Shell } from './shell'
import { ShellSource } from './source'
import { registerInteractive } from './typing/interactive'

const bashVersion = '5.2.15(1)-release'

/**
 * The `main` of a shell: parses its command line, then runs `-c` text, a script file or standard
 * input.
 */
export function* runShell(process: Process, dialect: Dialect): Task<number> {
  if (dialect === 'bash' && process.args[1] === '--version') {
    yield* process.print(`GNU bash, version ${bashVersion} (x86_64-pc-linux-gnu)\n`)
    return 0
  }
  const shell = newShell(process, dialect)
  const invocation = parseArguments(shell, process.args.slice(1))
  if (typeof invocation === 'string') {
    yield* shell.printError(
      `${shell.name}: ${dialect === 'dash' ? '0: Illegal option ' : ''}${invocation}\n`,
    )
    return 2
  }
  yield* reportShellOptions(shell, process)
  yield* reportUnsimulated(process, invocation.ignored)
  // The functions that `export -f` has put into the environment.
  for (const [key, value] of dialect === 'bash' ? process.variables : []) {
    const [, name] = /^BASH_FUNC_([\w:.-]+)%%$/.exec(key) ?? []
    if (name && value.startsWith('() ')) yield* runSource(shell, new ShellSource(name + value))
  }
  shell.traps.catchInterruptAsInit()
  const [first, ...rest] = invocation.operands
  if (shell.options.has('-c')) {
    if (first === undefined) {
      yield* shell.printError(
        `${shell.name}: ${dialect === 'dash' ? '0: ' : ''}${missingCommandMessages[dialect]}\n`,
      )
      return 2
    }
    shell.mode = 'text'
    const [name, ...parameters] = rest
    if (name !== undefined) shell.name = name
    shell.parameters = parameters
    const source = new ShellSource(first)
    return yield* runToExit(shell, process, () => runSource(shell, source, true))
  }
  if (first !== undefined && !shell.options.has('-s')) {
    shell.parameters = rest
    return yield* runFile(shell, process, first)
  }
  shell.parameters = invocation.operands
  shell.mode = 'input'
  shell.options.add('-s')
  if (shell.options.has('-i') || process.terminal) {
    becomeInteractive(shell)
    shell.options.add('-i')
    if (process.terminal) shell.options.add('monitor')
    if (dialect === 'bash') shell.options.add('histexpand')
  }
  return yield* runToExit(shell, process, function* () {
    if (invocation.isLogin || shell.isInteractive) yield* runStartupFiles(shell, invocation.isLogin)
    return yield* runInput(shell)
  })
}

/**
 * Makes a shell interactive. Its subshells are not interactive, but they inherit `expand_aliases`
 * and so still expand its aliases.
 */
function becomeInteractive(shell: Shell): void {
  shell.isInteractive = true
  registerInteractive(shell)
  if (shell.dialect === 'bash') shell.options.add('expand_aliases').add('history')
  shell.traps.becomeInteractive()
}

const missingCommandMessages = {
  ash: "option requires an argument -- 'c'",
  dash: '-c requires an argument',
  bash: '-c: option requires an argument',
}

/**
 * Runs an interactive bash without a terminal. It calls `onPrompt` instead of printing a prompt. Its
 * lines come from lessons and programs, so `!!` stays text, as in a script.
 */
export function* runWithoutTerminal(
  process: Process,
  onPrompt: (status: number, jobs: Jobs) => void,
): Task<number> {
  const shell = newShell(process, 'bash')
  shell.mode = 'input'
  becomeInteractive(shell)
  shell.onPrompt = (status) => onPrompt(status, shell.jobs)
  return yield* runToExit(shell, process, function* () {
    yield* runStartupFiles(shell, false)
    return yield* runInput(shell)
  })
}

function* runFile(shell: Shell, process: Process, path: string): Task<number> {
  const { dialect, name } = shell
  const content = shell.files.read(path)
  if (!content.ok) {
    const isDirectory = content.error === 'EISDIR'
    const why = content.error === 'EACCES' ? 'Permission denied' : 'No such file or directory'
    if (dialect === 'bash') {
      const message = isDirectory ? `${path}: Is a directory` : `${path}: ${why}`
      yield* shell.printError(isDirectory ? `${path}: ${message}\n` : `${name}: ${message}\n`)
      return isDirectory || why === 'Permission denied' ? 126 : 127
    }
    const message =
      dialect === 'ash' ? `can't open '${path}': ${why}` : `0: cannot open ${path}: No such file`
    yield* shell.printError(`${name}: ${message}\n`)
    return 2
  }
  shell.name = path
  shell.mode = 'file'
  const source = new ShellSource(losslessTextOf(content.value))
  return yield* runToExit(shell, process, () => runSource(shell, source))
}

function newShell(process: Process, dialect: Dialect): Shell {
  const shell = new Shell(process, dialect)
  const { variables, files, descriptors } = shell
  descriptors.set(0, new Stream({ input: process.input }))
  descriptors.set(1, new Stream({ output: process.output }))
  descriptors.set(2, new Stream({ output: process.errors }))
  for (const [number, ends] of process.others) descriptors.set(number, new Stream(ends))
  for (const [name, value] of process.variables) {
    // Only dash drops a variable whose name isn't an identifier. The other shells pass it on.
    if (dialect !== 'dash' || /^[A-Za-z_]\w*$/.test(name))
      Object.assign(variables.getOrCreate(name), { value, isExported: true })
  }
  variables.getOrCreate('IFS').value = ' \t\n'
  const inheritedPwd = variables.text('PWD')
  const real = inheritedPwd?.startsWith('/') ? files.realPath(inheritedPwd) : undefined
  const pwd = real?.ok && real.value === files.cwd ? inheritedPwd : files.cwd
  Object.assign(variables.getOrCreate('PWD'), { value: pwd, isExported: true })
  variables.getOrCreate('OPTIND').value = '1'
  variables.getOrCreate('PATH').value ??= defaultPath
  variables.getOrCreate('PPID').value = String(
    process.computer.processes.find(process.pid)?.parent ?? 0,
  )
  // Always read the host name, because a script can depend on it. The read keeps the container
  // runtime from reusing this container's startup result for containers with other host names.
  const { hostname } = process.computer
  if (dialect !== 'dash') variables.getOrCreate('HOSTNAME').value ??= hostname
  if (dialect === 'bash') {
    const level = String(Number(variables.text('SHLVL') ?? 0) + 1)
    Object.assign(variables.getOrCreate('SHLVL'), { value: level, isExported: true })
    variables.getOrCreate('BASH_VERSION').value = bashVersion
    variables.getOrCreate('UID').value = String(files.user.uid)
    variables.getOrCreate('EUID').value = String(files.user.uid)
  }
  return shell
}

interface Invocation {
  readonly operands: readonly string[]
  readonly isLogin: boolean
  /** Bash's long options that have no effect. */
  readonly ignored: readonly string[]
}

/**
 * Parses the shell's command line and applies its options. Returns an error message for an unknown
 * option.
 */
function parseArguments(shell: Shell, words: readonly string[]): Invocation | string {
  const rest = [...words]
  const ignored: string[] = []
  let isLogin = shell.name.startsWith('-')
  while (/^[-+]./.test(rest[0] ?? '')) {
    const word = rest.shift() as string
    if (word === '--') break
    if (word.startsWith('--') && shell.dialect === 'bash') {
      if (word === '--login') isLogin = true
      else if (!/^--(no(rc|profile|editing))$/.test(word)) ignored.push(word)
      if (word === '--rcfile' || word === '--init-file') rest.shift()
      continue
    }
    const setLetters = word.slice(1).replace(/[cisl]/g, (letter) => {
      if (letter === 'l') isLogin = true
      else shell.options.add(`-${letter}`)
      return ''
    })
    if (setLetters === '') continue
    const others = setLetters.endsWith('o') ? [rest.shift() ?? ''] : []
    const unknown = setOptions(shell, [word.slice(0, 1) + setLetters, ...others])
    if (typeof unknown === 'string') {
      return shell.dialect === 'bash' ? `${unknown}: invalid option` : unknown
    }
  }
  return { operands: rest, isLogin, ignored }
}

/** Runs the startup files that exist, such as `/etc/profile` or `~/.bashrc`. */
function* runStartupFiles(shell: Shell, isLogin: boolean): Task<void> {
  const home = shell.variables.text('HOME') ?? ''
  const paths = isLogin
    ? ['/etc/profile', `${home}/.profile`]
    : shell.dialect === 'bash'
      ? ['/etc/bash.bashrc', `${home}/.bashrc`]
      : [shell.variables.text('ENV') ?? '']
  for (const path of paths) {
    const content = path === '' ? undefined : shell.files.read(path)
    if (content?.ok) yield* runSource(shell, new ShellSource(losslessTextOf(content.value)))
  }
}
