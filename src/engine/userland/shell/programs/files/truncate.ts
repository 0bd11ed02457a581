// `truncate`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseSize } from './parse-size'

const rules: OptionRules = {
  short: 'cs:',
  gnu: { short: 'r:o', long: { size: 's', 'no-create': 'c', reference: 'r' } },
  ignored: 'o',
  usage: '[-c] -s SIZE FILE...',
}

export function* truncate(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, style } = process
  const isGnu = style === 'gnu'
  const reference = options.value('r')
  const referenceFile = reference === undefined ? undefined : files.read(reference)
  const text =
    options.value('s') ?? (referenceFile?.ok ? String(referenceFile.value.length) : undefined)
  if (text === undefined) {
    return yield* reportUsageError(
      process,
      rules,
      "you must specify either '--size' or '--reference'",
    )
  }
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing file operand')
  const [, sign = '', digits = ''] = /^([-+<>/%]?)(.*)$/.exec(text) ?? []
  const amount = isGnu || sign === '' ? parseSize(digits) : undefined
  if (amount === undefined) {
    yield* process.reportError(isGnu ? `Invalid number: '${text}'` : `invalid number '${text}'`)
    return 1
  }
  let code = 0
  for (const path of options.operands) {
    if (options.has('c') && !files.exists(path)) continue
    const opened = files.open(path, 'append')
    const resized = opened.ok
      ? opened.value.truncate(newSizeOf(opened.value.size, sign, amount))
      : opened
    if (resized.ok) continue
    const subject = isGnu ? `cannot open '${path}' for writing` : path
    yield* process.reportError(`${subject}: ${errorText(resized.error)}`)
    code = 1
  }
  return code
}

function newSizeOf(oldSize: number, sign: string, amount: number): number {
  if (sign === '+') return oldSize + amount
  if (sign === '-') return Math.max(0, oldSize - amount)
  if (sign === '<') return Math.min(oldSize, amount)
  if (sign === '>') return Math.max(oldSize, amount)
  if (sign === '/') return oldSize - (oldSize % amount)
  return sign === '%' ? Math.ceil(oldSize / amount) * amount : amount
}
