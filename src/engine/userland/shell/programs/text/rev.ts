// The `rev` command of util-linux and busybox.
import type { Task } from '../../../../sim/task'
import { bytesOf, textOf } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'

export function* rev(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, { short: '', usage: '[FILE]...' })
  if (typeof options === 'number') return options
  const allOpened = yield* eachLine(
    process,
    options.operands,
    function* reverseLine(line, isTerminated) {
      const reversed = bytesOf([...textOf(line)].reverse().join(''))
      yield* process.write(reversed + (isTerminated ? '\n' : ''))
    },
  )
  return allOpened ? 0 : 1
}
