// The `base64` command of GNU coreutils and busybox.
import { decodeBase64, encodeBase64 } from '../../../../api/machinery/base64'
import type { Task } from '../../../../sim/task'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { readFlags } from './flags'
import { notNumber, sizeOf } from './numbers'
import { openInput } from './sources'

const rules = {
  short: 'diw:',
  gnu: { long: { decode: 'd', 'ignore-garbage': 'i', wrap: 'w' } },
  usage: '[-d] [-w COL] [FILE]',
}

export function* base64(process: Process): Task<number> {
  const options = yield* readFlags(process, rules)
  if (typeof options === 'number') return options
  const width = sizeOf(options.value('w') ?? '76')
  if (width === undefined) {
    return yield* notNumber(process, options.value('w') as string, 'wrap size')
  }
  const [name = '-', extra] = options.operands
  if (extra !== undefined)
    return yield* reportUsageError(process, rules, `extra operand '${extra}'`)
  const input = yield* openInput(process, name)
  if (!input) return 1
  if (options.has('d')) return yield* decode(process, input, options.has('i'))
  let rest = ''
  let column = 0
  for (let part = yield* input.read(); part !== ''; part = yield* input.read()) {
    rest += part
    const whole = rest.length - (rest.length % 3)
    column = yield* wrap(process, encodeBase64(rest.slice(0, whole)), { column, width })
    rest = rest.slice(whole)
  }
  column = yield* wrap(process, encodeBase64(rest), { column, width })
  if (column > 0 && width > 0) yield* process.write('\n')
  return 0
}

/**
 * Writes `text` wrapped at `width` columns, starting at `column`. Returns the column where it ends.
 * A width of 0 disables wrapping.
 */
function* wrap(
  process: Process,
  text: string,
  { column, width }: { column: number; width: number },
): Task<number> {
  if (width === 0) {
    yield* process.write(text)
    return 0
  }
  let lines = ''
  let at = 0
  let filled = column
  while (at < text.length) {
    const more = text.slice(at, at + width - filled)
    at += more.length
    filled += more.length
    lines += more
    if (filled < width) break
    lines += '\n'
    filled = 0
  }
  yield* process.write(lines)
  return filled
}

function* decode(process: Process, input: Input, ignoresGarbage: boolean): Task<number> {
  let rest = ''
  for (let part = yield* input.read(); part !== ''; part = yield* input.read()) {
    rest += part.replace(ignoresGarbage ? /[^A-Za-z0-9+/=]/g : /\n/g, '')
    const whole = rest.length - (rest.length % 4)
    const [good = ''] =
      /^(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)*/.exec(rest.slice(0, whole)) ?? []
    yield* process.write(decodeBase64(good))
    if (good.length < whole) {
      const [begun = ''] = /^[A-Za-z0-9+/]*/.exec(rest.slice(good.length, whole)) ?? []
      yield* process.write(decodeBase64(begun))
      yield* process.reportError('invalid input')
      return 1
    }
    rest = rest.slice(whole)
  }
  if (rest === '') return 0
  yield* process.write(decodeBase64(rest))
  yield* process.reportError(process.style === 'gnu' ? 'invalid input' : 'truncated input')
  return 1
}
