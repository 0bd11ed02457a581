// The `cut` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { type Bytes, bytesOf } from '../../../files/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { readFlags } from './flags'
import { isIn, rangesOf } from './ranges'
import { eachLine } from './sources'

const rules = {
  short: 'b:c:f:d:snO:',
  gnu: {
    long: {
      bytes: 'b',
      characters: 'c',
      fields: 'f',
      delimiter: 'd',
      'only-delimited': 's',
      complement: '',
      'output-delimiter': ':',
    },
  },
  usage: '[OPTIONS] [FILE]...',
}

export function* cut(process: Process): Task<number> {
  const options = yield* readFlags(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const lists = options.entries.filter(({ name }) => /^[bcf]$/.test(name))
  const [list] = lists
  if (lists.length !== 1 || !list) {
    if (lists.length > 1)
      return yield* reportUsageError(process, rules, 'only one list may be specified')
    const missing = 'a list of bytes, characters, or fields'
    if (isGnu) return yield* reportUsageError(process, rules, `you must specify ${missing}`)
    yield* process.reportError(`expected ${missing}`)
    return 1
  }
  const isFields = list.name === 'f'
  const mark = bytesOf(options.value('d') ?? '\t')
  const fault = faultOf(list.value ?? '', { isFields, isGnu, mark, hasMark: options.has('d') })
  if (fault) {
    if (isGnu) return yield* reportUsageError(process, rules, fault)
    yield* process.reportError(fault)
    return 1
  }
  const ranges = rangesOf(list.value ?? '')
  if (typeof ranges === 'string') return 1
  const isKept = (number: number) => isIn(ranges, number) !== options.has('complement')
  const joint = options.value('output-delimiter')
  const pick = (line: Bytes): Bytes | undefined => {
    if (!isFields) return joined([...line], isKept, joint ?? '')
    if (!line.includes(mark)) return options.has('s') ? undefined : line
    const fields = line.split(mark).filter((_, i) => isKept(i + 1))
    return fields.join(bytesOf(joint ?? mark))
  }
  const isFine = yield* eachLine(process, options.operands, function* write(line) {
    const picked = pick(line)
    if (picked !== undefined) yield* process.write(`${picked}\n`)
  })
  return isFine ? 0 : 1
}

/**
 * Returns the selected bytes of a line, with `outputDelimiter` between ranges that are not
 * adjacent.
 */
function joined(line: readonly string[], isKept: (at: number) => boolean, joint: string): Bytes {
  let picked = ''
  for (const [i, byte] of line.entries()) {
    if (!isKept(i + 1)) continue
    if (picked !== '' && !isKept(i)) picked += joint
    picked += byte
  }
  return picked
}

interface Asked {
  readonly isFields: boolean
  readonly isGnu: boolean
  readonly mark: Bytes
  readonly hasMark: boolean
}

/**
 * Validates cut's list and delimiter. Returns the error message, or undefined if both are valid.
 */
function faultOf(list: string, { isFields, isGnu, mark, hasMark }: Asked): string | undefined {
  if (!isFields && hasMark) {
    const only = 'delimiter may be specified only when operating on fields'
    return isGnu ? `an input ${only}` : `a ${only}`
  }
  const ranges = rangesOf(list)
  if (!isGnu) return typeof ranges === 'string' ? `invalid number '${ranges}'` : undefined
  if (mark.length !== 1) return 'the delimiter must be a single character'
  if (typeof ranges === 'string') {
    const bad = ranges.replace(/^[\d-]+/, '')
    return `invalid ${isFields ? 'field value' : 'byte/character position'} '${bad}'`
  }
  if (list.split(',').includes('-')) return 'invalid range with no endpoint: -'
  if (ranges.some(([first]) => first === 0) || /^$|^,|,$|,,/.test(list)) {
    return `${isFields ? 'fields' : 'byte/character positions'} are numbered from 1`
  }
  return ranges.some(([first, last]) => last < first) ? 'invalid decreasing range' : undefined
}
