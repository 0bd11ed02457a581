// The `cut` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../std/bytes'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'
import { isInRanges, parseRanges } from './ranges'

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
  ignored: 'O',
  redundant: 'n',
  usage: '[OPTIONS] [FILE]...',
}

export function* cut(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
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
  const delimiter = bytesOf(options.value('d') ?? '\t')
  const error = validateList(list.value ?? '', {
    isFields,
    isGnu,
    mark: delimiter,
    hasDelimiter: options.has('d'),
  })
  if (error) {
    if (isGnu) return yield* reportUsageError(process, rules, error)
    yield* process.reportError(error)
    return 1
  }
  const ranges = parseRanges(list.value ?? '')
  if (typeof ranges === 'string') return 1
  const isSelected = (number: number) => isInRanges(ranges, number) !== options.has('complement')
  const outputDelimiter = options.value('output-delimiter')
  const pick = (line: Bytes): Bytes | undefined => {
    if (!isFields) return selectBytes([...line], isSelected, outputDelimiter ?? '')
    if (!line.includes(delimiter)) return options.has('s') ? undefined : line
    const fields = line.split(delimiter).filter((_, i) => isSelected(i + 1))
    return fields.join(bytesOf(outputDelimiter ?? delimiter))
  }
  const allOpened = yield* eachLine(process, options.operands, function* write(line) {
    const picked = pick(line)
    if (picked !== undefined) yield* process.write(`${picked}\n`)
  })
  return allOpened ? 0 : 1
}

/**
 * Returns the selected bytes of a line, with `outputDelimiter` between ranges that are not
 * adjacent.
 */
function selectBytes(
  line: readonly string[],
  isSelected: (at: number) => boolean,
  outputDelimiter: string,
): Bytes {
  let picked = ''
  for (const [i, byte] of line.entries()) {
    if (!isSelected(i + 1)) continue
    if (picked !== '' && !isSelected(i)) picked += outputDelimiter
    picked += byte
  }
  return picked
}

interface CutSettings {
  readonly isFields: boolean
  readonly isGnu: boolean
  readonly mark: Bytes
  readonly hasDelimiter: boolean
}

/**
 * Validates cut's list and delimiter. Returns the error message, or undefined if both are valid.
 */
function validateList(
  list: string,
  { isFields, isGnu, mark: delimiter, hasDelimiter }: CutSettings,
): string | undefined {
  if (!isFields && hasDelimiter) {
    const only = 'delimiter may be specified only when operating on fields'
    return isGnu ? `an input ${only}` : `a ${only}`
  }
  const ranges = parseRanges(list)
  if (!isGnu) return typeof ranges === 'string' ? `invalid number '${ranges}'` : undefined
  if (delimiter.length !== 1) return 'the delimiter must be a single character'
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
