import { type Task, wait } from '../../sim/task'
import type { UserFiles } from '../files/file-system'
import { findExecutable } from './execute'
import type { Process } from './process'
import type { UnixProcess } from './running-process'
import type { Input, Output } from './streams'

/** The settings in which a child process differs from its parent. It inherits all others. */
interface ChildOverrides {
  readonly input?: Input
  readonly output?: Output
  readonly errors?: Output
  readonly variables?: ReadonlyMap<string, string>
  readonly files?: UserFiles
  /**
   * Whether the child gets its own process group, so that terminal signals for the parent do not
   * reach it.
   */
  readonly hasOwnGroup?: boolean
}

/**
 * Why a program could not be started: the kernel's error message, and the conventional exit code
 * for it.
 */
export interface SpawnError {
  readonly code: 126 | 127
  readonly why: string
}

function resolveProgram(process: Process, args: readonly string[], overrides: ChildOverrides) {
  const files = overrides.files ?? process.files.copy()
  const variables = overrides.variables ?? process.variables
  const found = findExecutable(process.computer, files, variables, args)
  if (found.ok) return { ...found.value, files, variables, others: process.others }
  const why = found.why === 'not found' ? 'No such file or directory' : found.why
  const error: SpawnError = {
    code: found.code,
    why: why === 'Is a directory' ? 'Permission denied' : why,
  }
  return error
}

/** Starts a program, looked up in PATH, as a child of the process. */
export function startChild(
  process: Process,
  args: readonly string[],
  overrides: ChildOverrides = {},
): UnixProcess | SpawnError {
  const { computer, input, output, errors, terminal } = process
  const found = resolveProgram(process, args, overrides)
  if (!('program' in found)) return found
  const self = computer.processes.find(process.pid)
  const child = computer.processes.start({
    input,
    output,
    errors,
    terminal,
    ...overrides,
    ...found,
    parent: process.pid,
    ...(self && !overrides.hasOwnGroup ? { group: self.group } : {}),
    ignored: self?.ignored ?? [],
  })
  return child ?? { code: 126, why: 'Resource temporarily unavailable' }
}

/** Replaces the process's program with another one, like `execvp`. */
export function* execProgram(
  process: Process,
  args: readonly string[],
  overrides: ChildOverrides = {},
): Task<number | SpawnError> {
  const { input, output, errors } = process
  const found = resolveProgram(process, args, overrides)
  if (!('program' in found)) return found
  return yield* process.exec({ input, output, errors, ...overrides, ...found })
}

/** Runs a program as a child of the process and waits for its exit code. */
export function* runChild(process: Process, args: readonly string[]): Task<number | SpawnError> {
  const child = startChild(process, args)
  return 'exited' in child ? yield* wait(child.exited) : child
}
