// The builtins for the working directory: `cd`, `pwd`, `pushd`, `popd` and `dirs`.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, parseBuiltinFlags } from './builtin'

/**
 * Removes `.` and `..` from a path lexically, without resolving symbolic links, as `cd` does by
 * default.
 */
function logicalPath(from: string, path: string): string {
  const segments: string[] = []
  for (const segment of (path.startsWith('/') ? path : `${from}/${path}`).split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return `/${segments.join('/')}`
}

function* changeDirectory(
  shell: Shell,
  process: Applet,
  path: string,
  isPhysical = false,
): Task<number> {
  const { files, variables, dialect } = shell
  const cwd = variables.text('PWD') ?? files.cwd
  const destination = isPhysical ? path : logicalPath(cwd, path)
  const found = files.realPath(destination)
  const node = files.stat(destination)
  const errno = !found.ok
    ? found.error
    : node.ok && node.value.type !== 'folder'
      ? 'ENOTDIR'
      : undefined
  const isDenied = !errno && !files.canAccess(destination, 1)
  if (!found.ok || errno || isDenied) {
    const reason = errorText(errno ?? 'EACCES')
    const messages = {
      ash: `can't cd to ${path}: ${reason}`,
      dash: `can't cd to ${path}`,
      bash: `${path}: ${reason}`,
    }
    yield* shell.reportError(messages[dialect], process.args[0])
    return dialect === 'bash' ? 1 : 2
  }
  files.cwd = found.value
  variables.getOrCreate('OLDPWD').value = cwd
  variables.getOrCreate('PWD').value = isPhysical ? found.value : destination
  return 0
}

export const directoryBuiltins: { readonly [name: string]: Builtin } = {
  *cd(shell, process) {
    const { letters, operands } = parseBuiltinFlags(process.args.slice(1))
    const [operand] = operands
    if (operands.length > 1 && shell.dialect === 'bash') {
      yield* shell.reportError('too many arguments', 'cd')
      return 1
    }
    const path =
      operand === '-' ? shell.variables.text('OLDPWD') : (operand ?? shell.variables.text('HOME'))
    if (path === undefined) {
      if (operand === '-' && shell.dialect !== 'bash') return 0
      const name = operand === '-' ? 'OLDPWD' : 'HOME'
      if (shell.dialect !== 'bash') return 0
      yield* shell.reportError(`${name} not set`, 'cd')
      return 1
    }
    const code = yield* changeDirectory(shell, process, path, letters.has('P'))
    if (code === 0 && operand === '-') yield* process.print(`${shell.variables.text('PWD')}\n`)
    return code
  },

  *pwd(shell, process) {
    const { letters } = parseBuiltinFlags(process.args.slice(1))
    const logical = shell.variables.text('PWD')
    const isValid = logical !== undefined && shell.files.realPath(logical).ok
    yield* process.print(`${letters.has('P') || !isValid ? shell.files.cwd : logical}\n`)
    return 0
  },

  *pushd(shell, process) {
    const [, path] = process.args
    const cwd = shell.variables.text('PWD') ?? shell.files.cwd
    const target = path ?? shell.directoryStack[0]
    if (target === undefined) {
      yield* shell.reportError('no other directory', 'pushd')
      return 1
    }
    const code = yield* changeDirectory(shell, process, target)
    if (code !== 0) return code
    shell.directoryStack = [
      cwd,
      ...(path === undefined ? shell.directoryStack.slice(1) : shell.directoryStack),
    ]
    return yield* printStack(shell, process)
  },

  *popd(shell, process) {
    const [target, ...rest] = shell.directoryStack
    if (target === undefined) {
      yield* shell.reportError('directory stack empty', 'popd')
      return 1
    }
    const code = yield* changeDirectory(shell, process, target)
    if (code !== 0) return code
    shell.directoryStack = rest
    return yield* printStack(shell, process)
  },

  dirs: printStack,
}

function* printStack(shell: Shell, process: Applet): Task<number> {
  const home = shell.variables.text('HOME')
  const all = [shell.variables.text('PWD') ?? shell.files.cwd, ...shell.directoryStack]
  const abbreviated = all.map((path) =>
    home && home !== '/' && (path === home || path.startsWith(`${home}/`))
      ? `~${path.slice(home.length)}`
      : path,
  )
  yield* process.print(`${abbreviated.join(' ')}\n`)
  return 0
}
