import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../files/bytes'
import type { Process } from '../../process'

/** Asks on the errors' side and reads a line: yes is what begins with `y`. */
export function* confirm(process: Process, question: string): Task<boolean> {
  yield* process.errors.write(bytesOf(`${process.args[0]?.split('/').at(-1)}: ${question} `))
  let line = ''
  for (let byte = yield* process.input.read(1); byte !== '' && byte !== '\n'; ) {
    line += byte
    byte = yield* process.input.read(1)
  }
  return /^y/i.test(line)
}
