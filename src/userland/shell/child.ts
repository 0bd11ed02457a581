import { type Task, wait } from '../../sim/task'
import type { UserFiles } from '../files/file-system'
import { findExecutable } from './execute'
import type { Process } from './process'
import type { RunningProcess } from './running-process'
import type { Input, Output } from './streams'

/** What a child has of its own; all else is its parent's. */
interface Changes {
  readonly input?: Input
  readonly output?: Output
  readonly errors?: Output
  readonly variables?: ReadonlyMap<string, string>
  readonly files?: UserFiles
  /** A job of its own: it does not get what is typed for its parent. */
  readonly isApart?: boolean
}

/** Why a program did not begin, as the kernel says it, and the usual exit code for that. */
export interface Refusal {
  readonly code: 126 | 127
  readonly why: string
}

function find(process: Process, args: readonly string[], changes: Changes) {
  const files = changes.files ?? process.files.copy()
  const variables = changes.variables ?? process.variables
  const found = findExecutable(process.computer, files, variables, args)
  if (found.ok) return { ...found.value, files, variables }
  const why = found.why === 'not found' ? 'No such file or directory' : found.why
  const refusal: Refusal = {
    code: found.code,
    why: why === 'Is a directory' ? 'Permission denied' : why,
  }
  return refusal
}

/** Begins another program, found in PATH, as a child of this process. */
export function startChild(
  process: Process,
  args: readonly string[],
  changes: Changes = {},
): RunningProcess | Refusal {
  const { computer, input, output, errors, terminal } = process
  const found = find(process, args, changes)
  if (!('program' in found)) return found
  const self = computer.processes.find(process.pid)
  const child = computer.processes.start({
    input,
    output,
    errors,
    terminal,
    ...changes,
    ...found,
    parent: process.pid,
    ...(self && !changes.isApart ? { group: self.group } : {}),
    ignored: self?.ignored ?? [],
  })
  return child ?? { code: 126, why: 'Resource temporarily unavailable' }
}

/** Goes on as another program. */
export function* become(
  process: Process,
  args: readonly string[],
  changes: Changes = {},
): Task<number | Refusal> {
  const { input, output, errors } = process
  const found = find(process, args, changes)
  if (!('program' in found)) return found
  return yield* process.become({ input, output, errors, ...changes, ...found })
}

/** Runs another program to its end. */
export function* runChild(
  process: Process,
  args: readonly string[],
  changes?: Changes,
): Task<number | Refusal> {
  const child = startChild(process, args, changes)
  return 'exited' in child ? yield* wait(child.exited) : child
}
