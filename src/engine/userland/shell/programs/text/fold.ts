// The `fold` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'bsw:',
  gnu: { long: { bytes: 'b', spaces: 's', width: 'w' } },
  usage: '[-bs] [-w WIDTH] [FILE]...',
}

export function* fold(process: Process): Task<number> {
  const options = yield* parseProgramFlags(
    process,
    rules,
    process.args.slice(1).map((arg, index) => (index === 0 ? arg.replace(/^-(?=\d)/, '-w') : arg)),
  )
  if (typeof options === 'number') return options
  const text = options.value('w') ?? '80'
  const width = parseSizeOption(text)
  if (!width) return yield* reportInvalidNumber(process, text, 'number of columns')
  const allOpened = yield* eachLine(
    process,
    options.operands,
    function* foldLine(line, isTerminated) {
      let rest: Bytes = line
      for (;;) {
        const fitting = options.has('b') ? width : fittingLength(rest, width)
        if (fitting >= rest.length) break
        const blank = options.has('s') ? rest.slice(0, fitting).search(/[ \t][^ \t]*$/) : -1
        const end = blank < 0 ? Math.max(1, fitting) : blank + 1
        yield* process.write(`${rest.slice(0, end)}\n`)
        rest = rest.slice(end)
      }
      yield* process.write(rest + (isTerminated ? '\n' : ''))
    },
  )
  return allOpened ? 0 : 1
}

/**
 * Returns how many bytes of a line fit in `width` columns. A tab advances to the next multiple of
 * 8.
 */
function fittingLength(line: Bytes, width: number): number {
  let column = 0
  for (let i = 0; i < line.length; i++) {
    const byte = line[i]
    if (byte === '\t') column += 8 - (column % 8)
    else if (byte === '\b') column = Math.max(0, column - 1)
    else if (byte === '\r') column = 0
    else column++
    if (column > width) return i
  }
  return line.length
}
