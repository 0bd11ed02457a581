import type { Task } from '../../../sim/task'
import { textOf } from '../../files/bytes'
import type { Input } from '../../shell/streams'

/**
 * Returns a function that reads the input's next line, without its line ending. That function
 * returns undefined at end of input.
 */
export function lines(input: Input): () => Task<string | undefined> {
  let rest = ''
  let isOver = false
  return function* () {
    while (!rest.includes('\n') && !isOver) {
      const part = yield* input.read()
      if (part === '') isOver = true
      rest += part
    }
    if (rest === '') return undefined
    const end = rest.indexOf('\n')
    const line = end < 0 ? rest : rest.slice(0, end)
    rest = end < 0 ? '' : rest.slice(end + 1)
    return textOf(line.replace(/\r$/, ''))
  }
}
