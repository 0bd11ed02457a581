// The control flow builtins: `break`, `continue`, `exit`, `return`, `eval`, `shift` and `source`.

import { wait } from '../../../../sim/task'
import { losslessTextOf } from '../../../../std/bytes'
import { guessedGap } from '../../../../std/gap'
import { absolute } from '../../../files/walk'
import { readAll } from '../../streams'
import { FunctionReturn, LoopControl, ShellError, ShellExit } from '../control'
import { findCommandPath } from '../lookup'
import { streamForPath } from '../redirect'
import { ShellSource } from '../source'
import { type Builtin, failWith } from './builtin'

function* leaveLoop(...[shell, process]: Parameters<Builtin>) {
  const [kind = '', count = '1'] = process.args
  if (shell.loops === 0) {
    if (shell.dialect === 'bash') {
      yield* shell.reportError("only meaningful in a `for', `while', or `until' loop", kind)
    }
    return 0
  }
  if (!/^[1-9]\d*$/.test(count)) return yield* failWith(shell, process, ['badNumber', count, 2])
  throw new LoopControl(kind as 'break' | 'continue', Math.min(Number(count), shell.loops))
}

export const flow: { readonly [name: string]: Builtin } = {
  break: leaveLoop,
  continue: leaveLoop,

  *exit(shell, process) {
    const [, operand] = process.args
    if (shell.isInteractive && !shell.onPrompt && shell.dialect === 'bash') {
      yield* shell.printError('exit\n')
    }
    if (operand === undefined) throw new ShellExit(shell.status)
    if (process.args.length > 2 && shell.dialect === 'bash') {
      yield* shell.reportError('too many arguments', 'exit')
      throw new ShellExit(1)
    }
    if (!/^-?\d+$/.test(operand)) {
      throw new ShellExit(yield* failWith(shell, process, ['badNumber', operand, 2]))
    }
    throw new ShellExit(Number(operand) & 255)
  },

  *return(shell, process) {
    const [, operand] = process.args
    if (shell.callers.length === 0 && !shell.isSourced && shell.dialect === 'bash') {
      yield* shell.reportError("can only `return' from a function or sourced script", 'return')
      return 1
    }
    if (operand !== undefined && !/^-?\d+$/.test(operand)) {
      return yield* failWith(shell, process, ['badNumber', operand, 2])
    }
    throw new FunctionReturn(operand === undefined ? shell.status : Number(operand) & 255)
  },

  *eval(shell, process) {
    const words = process.args[1] === '--' ? process.args.slice(2) : process.args.slice(1)
    const before = shell.nestedName
    shell.nestedName = 'eval'
    try {
      const first = shell.dialect === 'bash' ? shell.line - 1 : 0
      return yield* shell.runText(new ShellSource(words.join(' '), first))
    } finally {
      shell.nestedName = before
    }
  },

  *shift(shell, process) {
    const count = Number(process.args[1] ?? 1)
    if (Number.isNaN(count)) {
      return yield* failWith(shell, process, ['badNumber', process.args[1] ?? '', 2])
    }
    if (count > shell.parameters.length) {
      if (shell.dialect === 'dash') throw new ShellError("can't shift that many", 2, false, 'shift')
      return 1
    }
    shell.parameters = shell.parameters.slice(count)
    return 0
  },

  '.': source,
  source,
}

function* source(...[shell, process]: Parameters<Builtin>) {
  const [name = '', path, ...args] = process.args
  const { dialect } = shell
  if (path === undefined) {
    if (dialect !== 'bash') return 0
    yield* shell.reportError('filename argument required', name)
    yield* shell.printError(`${name}: usage: ${name} filename [arguments]\n`)
    return 2
  }
  const found = path.includes('/') ? path : (findSourceFile(shell, path) ?? path)
  const opened = streamForPath(shell, found)?.input
  const content = opened
    ? ({ ok: true, value: yield* readAll(opened) } as const)
    : shell.files.read(found)
  if (!content.ok) {
    const { fallback } = shell.process.computer
    const mayExist =
      content.error === 'ENOENT' && fallback?.noteMissingFile(absolute(shell.files.cwd, found))
    if (mayExist && !process.isTyped) {
      const gap = guessedGap('program', path, `guessing that this image has ${path}. Skipping it.`)
      yield* shell.printError(`kubarium: ${process.computer.recordGap(gap)}\n`)
      return 0
    }
    if (dialect === 'bash') {
      yield* shell.reportError(`${path}: No such file or directory`)
      return 1
    }
    const isNamed = path.includes('/') || dialect === 'ash'
    const message =
      dialect === 'ash'
        ? `can't open '${path}': No such file or directory`
        : isNamed
          ? `cannot open ${path}: No such file`
          : `${path}: not found`
    throw new ShellError(message, 2, false, name)
  }
  const { parameters, isSourced, nestedName } = shell
  if (shell.dialect !== 'bash') shell.nestedName = path
  if (args.length > 0) shell.parameters = args
  shell.isSourced = true
  const pause = shell.process.busy(content.value.length >> 6)
  if (pause) yield* wait(pause)
  try {
    return yield* shell.runText(new ShellSource(losslessTextOf(content.value), 0, path))
  } catch (thrown) {
    if (thrown instanceof FunctionReturn) return thrown.code
    throw thrown
  } finally {
    shell.isSourced = isSourced
    shell.nestedName = nestedName
    if (args.length > 0) shell.parameters = parameters
  }
}

/**
 * Finds the file for `source` when its name has no slash: in PATH, and then, except in dash, in the
 * working directory.
 */
function findSourceFile(shell: Parameters<Builtin>[0], name: string): string | undefined {
  return findCommandPath(shell, name) ?? (shell.dialect === 'dash' ? undefined : name)
}
