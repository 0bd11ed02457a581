import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import type { Process } from '../../process'
import { interpretEscapes } from './escapes'

/** The `echo` of busybox, bash and GNU coreutils, with `-n`, `-e` and `-E`. */
export function* echo(process: Process): Task<number> {
  const args = process.args.slice(1)
  let endsLine = true
  let escapes = false
  while (/^-[neE]+$/.test(args[0] ?? '')) {
    const flags = args.shift() as string
    if (flags.includes('n')) endsLine = false
    escapes = flags.lastIndexOf('e') > flags.lastIndexOf('E') || (escapes && !flags.includes('E'))
  }
  const text = args.join(' ')
  if (!escapes) {
    yield* process.write(bytesOf(text) + (endsLine ? '\n' : ''))
    return 0
  }
  const { bytes, endsOutput } = interpretEscapes(text, { zero: true, hex: true })
  yield* process.write(bytes + (endsLine && !endsOutput ? '\n' : ''))
  return 0
}

/** Dash's `echo`, which always interprets backslash escapes and supports only `-n`. */
export function* dashEcho(process: Process): Task<number> {
  const args = process.args.slice(1)
  const endsLine = args[0] !== '-n'
  if (!endsLine) args.shift()
  const { bytes, endsOutput } = interpretEscapes(args.join(' '), { zero: true, hex: false })
  yield* process.write(bytes + (endsLine && !endsOutput ? '\n' : ''))
  return 0
}
