import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import type { Input } from '../../shell/streams'

/**
 * Returns a function that reads the input's next line, without its line ending. That function
 * returns undefined at end of input.
 */
export function newLineReader(input: Input): () => Task<string | undefined> {
  let buffer = ''
  let isEof = false
  return function* () {
    while (!buffer.includes('\n') && !isEof) {
      const chunk = yield* input.read()
      if (chunk === '') isEof = true
      buffer += chunk
    }
    if (buffer === '') return undefined
    const end = buffer.indexOf('\n')
    const line = end < 0 ? buffer : buffer.slice(0, end)
    buffer = end < 0 ? '' : buffer.slice(end + 1)
    return textOf(line.replace(/\r$/, ''))
  }
}
