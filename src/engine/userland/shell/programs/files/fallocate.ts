// `fallocate`, in the variants of busybox and util-linux.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseSize } from './parse-size'

const rules: OptionRules = {
  short: 'l:o:',
  gnu: { short: 'x', long: { length: 'l', offset: 'o', posix: 'x' } },
  redundant: 'x',
  operandsMax: 1,
  usage: '[-o OFS] -l LEN FILE',
}

export function* fallocate(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const fail = function* (message: string): Task<number> {
    yield* process.reportError(message)
    return 1
  }
  const [path] = options.operands
  const texts = { length: options.value('l'), offset: options.value('o') ?? '0' }
  if (path === undefined || texts.length === undefined) {
    const message = path === undefined ? 'no filename specified' : 'no length argument specified'
    return yield* isGnu ? fail(message) : reportUsageError(process, rules, message)
  }
  const length = parseAmount(texts.length)
  const offset = parseAmount(texts.offset)
  if (!length || offset === undefined) {
    const name = length ? 'offset' : 'length'
    return yield* fail(
      isGnu ? `invalid ${name} value specified` : `invalid number '${texts[name]}'`,
    )
  }
  const opened = process.files.open(path, 'append')
  if (!opened.ok) {
    const subject = isGnu ? `cannot open ${path}` : `can't open '${path}'`
    return yield* fail(`${subject}: ${errorText(opened.error)}`)
  }
  const allocated = opened.value.allocate(offset, length)
  if (allocated.ok) return 0
  const subject = isGnu ? 'fallocate failed' : `fallocate '${path}'`
  return yield* fail(`${subject}: ${errorText(allocated.error)}`)
}

/** Parses a size. Unlike `dd`, `fallocate` accepts fractions and lowercase units, as in `1.5g`. */
function parseAmount(text: string): number | undefined {
  const [, number, unit = '', base = ''] = /^(\d+(?:\.\d+)?)(?:([kmgtp])(i?B)?)?$/i.exec(text) ?? []
  const factor = parseSize(`1${unit.toUpperCase()}${base}`)
  return number === undefined || !factor ? undefined : Math.floor(Number(number) * factor)
}
