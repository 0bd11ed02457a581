// Runs `sh -c` child processes for awk's pipes and `system`, like `popen(3)` and `system(3)`.
import type { Task } from '../../../../sim/task'
import { wait } from '../../../../sim/task'
import { type SpawnError, startChild } from '../../child'
import type { Process } from '../../process'
import { type Input, type Output, Pipe } from '../../streams'

const shellArgs = (command: string) => ['sh', '-c', command]

/**
 * Starts a shell command and returns its standard output as `input`. `end` closes the pipe and
 * waits for the exit code.
 */
export function readFromShell(
  process: Process,
  command: string,
): { input: Input; end: () => Task<number> } {
  const pipe = new Pipe()
  const child = startChild(process, shellArgs(command), { output: pipe })
  if (!('exited' in child)) {
    pipe.close()
    return { input: pipe, end: () => reportSpawnError(process, child) }
  }
  child.exited.onDone(() => pipe.close())
  return {
    input: pipe,
    *end() {
      pipe.closeReadEnd()
      return yield* wait(child.exited)
    },
  }
}

/**
 * Starts a shell command and returns its standard input as `output`. `end` closes the pipe and
 * waits for the exit code.
 */
export function writeToShell(
  process: Process,
  command: string,
): { output: Output; end: () => Task<number> } {
  const pipe = new Pipe()
  const child = startChild(process, shellArgs(command), { input: pipe })
  if (!('exited' in child)) {
    pipe.closeReadEnd()
    return { output: pipe, end: () => reportSpawnError(process, child) }
  }
  child.exited.onDone(() => pipe.closeReadEnd())
  return {
    output: pipe,
    *end() {
      pipe.close()
      return yield* wait(child.exited)
    },
  }
}

export function* runInShell(process: Process, command: string): Task<number> {
  const child = startChild(process, shellArgs(command))
  return 'exited' in child ? yield* wait(child.exited) : yield* reportSpawnError(process, child)
}

function* reportSpawnError(process: Process, { code, why }: SpawnError): Task<number> {
  yield* process.errors.write(`sh: ${why}\n`)
  return code
}
