// The `base64` command of GNU coreutils and busybox.

import type { Task } from '../../../../sim/task'
import { decodeBase64, encodeBase64 } from '../../../../std/base64'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'diw:',
  gnu: { long: { decode: 'd', 'ignore-garbage': 'i', wrap: 'w' } },
  usage: '[-d] [-w COL] [FILE]',
}

export function* base64(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const width = parseSizeOption(options.value('w') ?? '76')
  if (width === undefined) {
    return yield* reportInvalidNumber(process, options.value('w') as string, 'wrap size')
  }
  const [name = '-', extra] = options.operands
  if (extra !== undefined)
    return yield* reportUsageError(process, rules, `extra operand '${extra}'`)
  const input = yield* openInput(process, name)
  if (!input) return 1
  if (options.has('d')) return yield* decode(process, input, options.has('i'))
  let pending = ''
  let column = 0
  for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
    pending += chunk
    const alignedLength = pending.length - (pending.length % 3)
    column = yield* writeWrapped(process, encodeBase64(pending.slice(0, alignedLength)), {
      column,
      width,
    })
    pending = pending.slice(alignedLength)
  }
  column = yield* writeWrapped(process, encodeBase64(pending), { column, width })
  if (column > 0 && width > 0) yield* process.write('\n')
  return 0
}

/**
 * Writes `text` wrapped at `width` columns, starting at `column`. Returns the column where it ends.
 * A width of 0 disables wrapping.
 */
function* writeWrapped(
  process: Process,
  text: string,
  { column, width }: { column: number; width: number },
): Task<number> {
  if (width === 0) {
    yield* process.write(text)
    return 0
  }
  let lines = ''
  let index = 0
  let currentColumn = column
  while (index < text.length) {
    const piece = text.slice(index, index + width - currentColumn)
    index += piece.length
    currentColumn += piece.length
    lines += piece
    if (currentColumn < width) break
    lines += '\n'
    currentColumn = 0
  }
  yield* process.write(lines)
  return currentColumn
}

function* decode(process: Process, input: Input, ignoresGarbage: boolean): Task<number> {
  let pending = ''
  for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
    pending += chunk.replace(ignoresGarbage ? /[^A-Za-z0-9+/=]/g : /\n/g, '')
    const alignedLength = pending.length - (pending.length % 4)
    const [valid = ''] =
      /^(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)*/.exec(
        pending.slice(0, alignedLength),
      ) ?? []
    yield* process.write(decodeBase64(valid))
    if (valid.length < alignedLength) {
      const [validPrefix = ''] =
        /^[A-Za-z0-9+/]*/.exec(pending.slice(valid.length, alignedLength)) ?? []
      yield* process.write(decodeBase64(validPrefix))
      yield* process.reportError('invalid input')
      return 1
    }
    pending = pending.slice(alignedLength)
  }
  if (pending === '') return 0
  yield* process.write(decodeBase64(pending))
  yield* process.reportError(process.style === 'gnu' ? 'invalid input' : 'truncated input')
  return 1
}
