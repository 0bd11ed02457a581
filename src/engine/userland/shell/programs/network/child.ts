import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { findExecutable } from '../../execute'
import type { Process } from '../../process'
import { inputOf, outputTo } from '../../streams'

/**
 * Runs a command as a child process with the given standard input, and returns its standard output.
 */
export function* captureOutput(
  process: Process,
  args: readonly string[],
  input: Bytes,
): Task<Bytes> {
  const { computer, variables, errors, pid } = process
  const files = process.files.copy()
  const found = findExecutable(computer, files, variables, args)
  if (!found.ok) {
    yield* process.reportError(`can't execute '${args[0]}': No such file or directory`)
    return ''
  }
  let output = ''
  const child = computer.processes.start({
    ...found.value,
    variables,
    files,
    errors,
    parent: pid,
    input: inputOf(input),
    output: outputTo((bytes) => {
      output += bytes
    }),
  })
  if (child) yield* wait(child.exited)
  return output
}
