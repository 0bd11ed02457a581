// The builtins for the working directory: `cd`, `pwd`, `pushd`, `popd` and `dirs`.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, lettersOf } from './builtin'

/**
 * Removes `.` and `..` from a path lexically, without resolving symbolic links, as `cd` does by
 * default.
 */
function tidied(from: string, path: string): string {
  const steps: string[] = []
  for (const step of (path.startsWith('/') ? path : `${from}/${path}`).split('/')) {
    if (step === '..') steps.pop()
    else if (step !== '' && step !== '.') steps.push(step)
  }
  return `/${steps.join('/')}`
}

function* enter(shell: Shell, process: Applet, path: string, isPhysical = false): Task<number> {
  const { files, variables, dialect } = shell
  const here = variables.text('PWD') ?? files.cwd
  const wanted = isPhysical ? path : tidied(here, path)
  const found = files.realPath(wanted)
  const node = files.stat(wanted)
  const fault = !found.ok
    ? found.error
    : node.ok && node.value.type !== 'folder'
      ? 'ENOTDIR'
      : undefined
  const isSecret = !fault && !files.canAccess(wanted, 1)
  if (!found.ok || fault || isSecret) {
    const why = errorText(fault ?? 'EACCES')
    const words = {
      ash: `can't cd to ${path}: ${why}`,
      dash: `can't cd to ${path}`,
      bash: `${path}: ${why}`,
    }
    yield* shell.complain(words[dialect], process.args[0])
    return dialect === 'bash' ? 1 : 2
  }
  files.cwd = found.value
  variables.own('OLDPWD').value = here
  variables.own('PWD').value = isPhysical ? found.value : wanted
  return 0
}

export const folders: { readonly [name: string]: Builtin } = {
  *cd(shell, process) {
    const { letters, operands } = lettersOf(process.args.slice(1))
    const [given] = operands
    if (operands.length > 1 && shell.dialect === 'bash') {
      yield* shell.complain('too many arguments', 'cd')
      return 1
    }
    const path =
      given === '-' ? shell.variables.text('OLDPWD') : (given ?? shell.variables.text('HOME'))
    if (path === undefined) {
      if (given === '-' && shell.dialect !== 'bash') return 0
      const name = given === '-' ? 'OLDPWD' : 'HOME'
      if (shell.dialect !== 'bash') return 0
      yield* shell.complain(`${name} not set`, 'cd')
      return 1
    }
    const code = yield* enter(shell, process, path, letters.has('P'))
    if (code === 0 && given === '-') yield* process.print(`${shell.variables.text('PWD')}\n`)
    return code
  },

  *pwd(shell, process) {
    const { letters } = lettersOf(process.args.slice(1))
    const logical = shell.variables.text('PWD')
    const isTrue = logical !== undefined && shell.files.realPath(logical).ok
    yield* process.print(`${letters.has('P') || !isTrue ? shell.files.cwd : logical}\n`)
    return 0
  },

  *pushd(shell, process) {
    const [, path] = process.args
    const here = shell.variables.text('PWD') ?? shell.files.cwd
    const target = path ?? shell.folders[0]
    if (target === undefined) {
      yield* shell.complain('no other directory', 'pushd')
      return 1
    }
    const code = yield* enter(shell, process, target)
    if (code !== 0) return code
    shell.folders = [here, ...(path === undefined ? shell.folders.slice(1) : shell.folders)]
    return yield* list(shell, process)
  },

  *popd(shell, process) {
    const [target, ...rest] = shell.folders
    if (target === undefined) {
      yield* shell.complain('directory stack empty', 'popd')
      return 1
    }
    const code = yield* enter(shell, process, target)
    if (code !== 0) return code
    shell.folders = rest
    return yield* list(shell, process)
  },

  dirs: list,
}

function* list(shell: Shell, process: Applet): Task<number> {
  const home = shell.variables.text('HOME')
  const all = [shell.variables.text('PWD') ?? shell.files.cwd, ...shell.folders]
  const shown = all.map((path) =>
    home && home !== '/' && (path === home || path.startsWith(`${home}/`))
      ? `~${path.slice(home.length)}`
      : path,
  )
  yield* process.print(`${shown.join(' ')}\n`)
  return 0
}
