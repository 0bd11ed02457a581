import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import type { Process } from '../../process'

/**
 * Prints a prompt to standard error and reads one line. Returns true if the line starts with `y` or
 * `Y`.
 */
export function* confirm(process: Process, prompt: string): Task<boolean> {
  yield* process.errors.write(bytesOf(`${process.args[0]?.split('/').at(-1)}: ${prompt} `))
  let line = ''
  for (let byte = yield* process.input.read(1); byte !== '' && byte !== '\n';) {
    line += byte
    byte = yield* process.input.read(1)
  }
  return /^y/i.test(line)
}
