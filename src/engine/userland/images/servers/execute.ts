import { Future, type Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import type { User } from '../../files/user'
import { findExecutable } from '../../shell/execute'
import type { Process, ProcessImage } from '../../shell/process'
import { noInput, outputTo } from '../../shell/streams'

/**
 * Replaces the process with a command, like `exec "$@"` at the end of an entrypoint script. With
 * `user`, the command runs as that user.
 */
export function* replaceProcess(
  process: Process,
  args: readonly string[],
  user?: User,
): Task<number> {
  const { computer, variables, input, output, errors } = process
  const files = user ? process.files.copy(user) : process.files
  const found = findExecutable(computer, files, variables, args)
  if (found.ok) {
    const image: ProcessImage = { variables, files, input, output, errors, ...found.value }
    return yield* process.exec(image)
  }
  const script = process.args[0]?.split('/').at(-1)
  yield* errors.write(`${script}: exec: ${args[0]}: ${found.why}\n`)
  return found.code
}

/**
 * Runs a command as a child process that inherits the standard streams, and returns its exit code.
 */
export function* runChild(process: Process, args: readonly string[]): Task<number> {
  const { computer, files, variables, input, output, errors, pid } = process
  const found = findExecutable(computer, files, variables, args)
  if (!found.ok) return found.code
  const child = computer.processes.start({
    ...found.value,
    variables,
    files: files.copy(),
    input,
    output,
    errors,
    parent: pid,
  })
  if (!child) return 126
  if (!child.exited.done) yield child.exited
  return child.exited.value as number
}

/**
 * Runs a command as a child process, and resolves with its combined stdout and stderr and its exit
 * code.
 */
export function runAndCapture(
  process: Process,
  args: readonly string[],
): Future<{ readonly output: string; readonly code: number }> {
  const { computer, variables, pid } = process
  const result = new Future<{ readonly output: string; readonly code: number }>()
  const files = process.files.copy()
  const found = findExecutable(computer, files, variables, args)
  let bytes = ''
  const output = outputTo((part) => {
    bytes += part
  })
  const child = found.ok
    ? computer.processes.start({
        ...found.value,
        variables,
        files,
        input: noInput,
        output,
        errors: output,
        parent: pid,
      })
    : undefined
  if (!child) result.resolve({ output: '', code: 127 })
  else child.exited.onDone((code) => result.resolve({ output: textOf(bytes), code }))
  return result
}
