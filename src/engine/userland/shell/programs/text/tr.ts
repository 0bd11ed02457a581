// The `tr` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { expandSet, InvalidSetError } from './tr-sets'

const rules = {
  short: '+cCds',
  gnu: {
    short: 't',
    long: { complement: 'c', delete: 'd', 'squeeze-repeats': 's', 'truncate-set1': 't' },
  },
  usage: '[-cds] STRING1 [STRING2]',
}

export function* tr(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const { operands } = options
  const [first, second] = operands
  const [isDeleting, isSqueezing] = [options.has('d'), options.has('s')]
  const operandsMin = isDeleting === isSqueezing ? 2 : 1
  if (first === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  if (process.style === 'gnu') {
    if (second === undefined && operandsMin === 2) {
      const operation = isDeleting ? 'both deleting and squeezing repeats' : 'translating'
      yield* process.reportError(`missing operand after '${first}'`)
      yield* process.errors.write(`Two strings must be given when ${operation}.\n`)
      return yield* reportUsageError(process, rules)
    }
    const operandsMax = isDeleting && !isSqueezing ? 1 : 2
    if (operands.length > operandsMax) {
      yield* process.reportError(`extra operand '${operands[operandsMax]}'`)
      if (operandsMax === 1 && operands.length === 2) {
        yield* process.errors.write(
          'Only one string may be given when deleting without squeezing repeats.\n',
        )
      }
      return yield* reportUsageError(process, rules)
    }
  }
  let from: string[]
  let to: string[]
  try {
    const isNegated = options.has('c') || options.has('C')
    const listed = expandSet(first, 0)
    from = isNegated ? allBytes.filter((byte) => !listed.includes(byte)) : listed
    to = second === undefined ? [] : expandSet(second, from.length)
  } catch (error) {
    if (!(error instanceof InvalidSetError)) throw error
    yield* process.reportError(error.message)
    return 1
  }
  const isTranslating = !isDeleting && second !== undefined
  if (isTranslating && to.length === 0 && process.style === 'gnu' && from.length > 0) {
    yield* process.reportError('when not truncating set1, string2 must be non-empty')
    return 1
  }
  const map = new Map<string, string>()
  if (isTranslating) {
    from.forEach((byte, i) => {
      if (i < to.length || !options.has('t')) map.set(byte, to[i] ?? to.at(-1) ?? byte)
    })
  }
  const deleted = new Set(isDeleting ? from : [])
  const squeezed = new Set(isSqueezing ? (second === undefined ? from : to) : [])
  let last = ''
  for (let chunk = yield* process.input.read(); chunk !== ''; chunk = yield* process.input.read()) {
    let changed = ''
    for (const byte of chunk) {
      if (deleted.has(byte)) continue
      const next = map.get(byte) ?? byte
      if (next === last && squeezed.has(next)) continue
      changed += next
      last = next
    }
    yield* process.write(changed)
    const pause = process.busy(1 + (chunk.length >> 6))
    if (pause) yield* wait(pause)
  }
  return 0
}

const allBytes = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code))
