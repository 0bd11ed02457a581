import type { UserFiles } from '../files/file-system'
import { programIn, type RegularFile } from '../files/node'
import { executeAccess } from '../files/user'
import { absolute } from '../files/walk'
import type { BadScript, Computer, Program, Style } from './process'

/** The program that a command resolves to, with its arguments. */
export interface Executable {
  readonly program: Program
  /**
   * The program's argv. For a script, it starts with the interpreter and the interpreter's option.
   */
  readonly args: readonly string[]
  readonly style: Style
}

/**
 * The result of resolving a command. On failure, the code is 127 if the command does not exist and
 * 126 if it cannot be executed.
 */
export type ExecutableResult =
  | { readonly ok: true; readonly value: Executable }
  | {
      readonly ok: false
      readonly code: 126 | 127
      readonly why: 'not found' | 'Permission denied' | 'Is a directory' | 'Exec format error'
      /** The name of the program or interpreter, if a real computer may have it installed. */
      readonly missing?: string | undefined
      /** Set if the command is a script that exists, and only its interpreter doesn't. */
      readonly badScript?: BadScript
    }

export const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
const systemProgram = /^(?:\/usr(?:\/local)?)?\/s?bin\/([^/\r]+)$/
const interpretersMax = 4
/** The prefix that marks a binary as the GNU variant of a program, as in `gnu/ls`. */
const gnuPrefix = 'gnu/'
/**
 * The prefix of a program that acts on the machine, such as `machine/crictl`. The machine provides
 * it, also to a container that has mounted its executable.
 */
export const machineProgramPrefix = 'machine/'

/**
 * Resolves a command to a program as `execvp` does: a name without a slash is searched for in PATH.
 * If the command is missing from a partly described image, returns a guess for it.
 */
export function findExecutable(
  computer: Computer,
  files: UserFiles,
  variables: ReadonlyMap<string, string>,
  args: readonly string[],
): ExecutableResult {
  const found = findInstalled(computer, files, variables, args)
  if (!found.ok && found.missing) computer.noteMissingProgram?.(found.missing)
  if (!found.ok && found.badScript) computer.noteBadScript?.(found.badScript)
  const isFound = found.ok || found.code !== 127 || found.badScript
  return isFound ? found : (guessFor(computer, files, args) ?? found)
}

function guessFor(
  { fallback }: Computer,
  { cwd }: UserFiles,
  args: readonly string[],
): ExecutableResult | undefined {
  const [name = ''] = args
  const program = fallback?.missingProgram(name.includes('/') ? absolute(cwd, name) : name)
  return program && { ok: true, value: { program, args, style: 'gnu' } }
}

/** Like `findExecutable`, but only among the computer's files. */
export function findInstalled(
  computer: Computer,
  files: UserFiles,
  variables: ReadonlyMap<string, string>,
  args: readonly string[],
): ExecutableResult {
  const [name = ''] = args
  if (name.includes('/')) return executableAt(computer, files, name, args, 0)
  const directories = (variables.get('PATH') ?? defaultPath).split(':')
  for (const directory of name === '' ? [] : directories) {
    const found = executableAt(computer, files, `${directory || '.'}/${name}`, args, 0)
    if (found.ok || found.badScript || (found.code === 126 && found.why !== 'Is a directory'))
      return found
  }
  return { ok: false, code: 127, why: 'not found', missing: name }
}

function executableAt(
  computer: Computer,
  files: UserFiles,
  path: string,
  args: readonly string[],
  depth: number,
): ExecutableResult {
  const found = files.find(path)
  const node = found.ok ? found.value.node : undefined
  if (!node) {
    const isDenied = !found.ok && found.error === 'EACCES'
    return isDenied
      ? { ok: false, code: 126, why: 'Permission denied' }
      : { ok: false, code: 127, why: 'not found', missing: systemProgram.exec(path)?.[1] }
  }
  if (node.type === 'folder') return { ok: false, code: 126, why: 'Is a directory' }
  if (node.type !== 'file' || !files.canAccess(path, executeAccess)) {
    return { ok: false, code: 126, why: 'Permission denied' }
  }
  const program = programIn(node.content)
  if (program !== undefined) return executableNamed(computer, program, args)
  return scriptAt(computer, files, { path, node, args, depth })
}

function executableNamed(
  computer: Computer,
  name: string,
  args: readonly string[],
): ExecutableResult {
  const isGnu = name.startsWith(gnuPrefix)
  const program =
    computer.program(isGnu ? name.slice(gnuPrefix.length) : name) ??
    computer.fallback?.unknownProgram
  if (!program) return { ok: false, code: 126, why: 'Exec format error', missing: args[0] }
  return { ok: true, value: { program, args, style: isGnu ? 'gnu' : 'busybox' } }
}

interface Script {
  readonly path: string
  readonly node: RegularFile
  readonly args: readonly string[]
  readonly depth: number
}

/**
 * Resolves a script with a shebang line such as `#!/usr/bin/env python3`. The interpreter receives
 * the script's path and arguments. As in Linux, a carriage return is part of the line's last word.
 */
function scriptAt(computer: Computer, files: UserFiles, script: Script): ExecutableResult {
  const { path, node, args, depth } = script
  const [, interpreter, option] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*)/.exec(node.content) ?? []
  if (!interpreter || depth >= interpretersMax) {
    return { ok: false, code: 126, why: 'Exec format error' }
  }
  const argv = [
    interpreter,
    ...(option ? [option.replace(/[ \t]+$/, '')] : []),
    path,
    ...args.slice(1),
  ]
  const found = executableAt(computer, files, interpreter, argv, depth + 1)
  if (found.ok || found.code !== 127) return found
  return guessFor(computer, files, argv) ?? { ...found, badScript: { path, interpreter } }
}
