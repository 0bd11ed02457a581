import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../files/bytes'
import type { Process } from '../../process'
import { unescaped } from './escapes'

/** The `echo` of busybox, bash and GNU coreutils, with `-n`, `-e` and `-E`. */
export function* echo(process: Process): Task<number> {
  const words = process.args.slice(1)
  let endsLine = true
  let escapes = false
  while (/^-[neE]+$/.test(words[0] ?? '')) {
    const letters = words.shift() as string
    if (letters.includes('n')) endsLine = false
    escapes =
      letters.lastIndexOf('e') > letters.lastIndexOf('E') || (escapes && !letters.includes('E'))
  }
  const text = words.join(' ')
  if (!escapes) {
    yield* process.write(bytesOf(text) + (endsLine ? '\n' : ''))
    return 0
  }
  const { bytes, isEnd } = unescaped(text, { zero: true, hex: true })
  yield* process.write(bytes + (endsLine && !isEnd ? '\n' : ''))
  return 0
}

/** Dash's `echo`, which always interprets backslash escapes and supports only `-n`. */
export function* plainEcho(process: Process): Task<number> {
  const words = process.args.slice(1)
  const endsLine = words[0] !== '-n'
  if (!endsLine) words.shift()
  const { bytes, isEnd } = unescaped(words.join(' '), { zero: true, hex: false })
  yield* process.write(bytes + (endsLine && !isEnd ? '\n' : ''))
  return 0
}
