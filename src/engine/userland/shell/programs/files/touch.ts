// `touch`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import { parseDate, parseStamp } from '../../parse-date'
import type { Process } from '../../process'
import { reportPathError } from './report-errors'

const rules: OptionRules = {
  short: 'chamd:t:r:f',
  long: { 'no-create': 'c', date: 'd', reference: 'r', 'no-dereference': 'h' },
  gnu: { long: { time: ':' } },
  ignored: 'a time',
  redundant: 'm f',
  usage: '[-cham] [-d DATE] [-t DATE] [-r FILE] FILE...',
}

export function* touch(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing file operand')
  const { files, computer } = process
  const time = yield* resolveTime(process, options)
  if (time === undefined) return 1
  let code = 0
  for (const path of options.operands) {
    const follow = !options.has('h')
    if (options.has('c') && !files.stat(path, follow).ok) continue
    const touched = files.touch(path, time ?? computer.now(), follow)
    if (!touched.ok) code = yield* reportPathError(process, 'cannot touch', path, touched.error)
  }
  return code
}

/**
 * Returns the time that `touch` sets: from `-r`, `-d` or `-t`, or else the current time. Returns
 * undefined after printing an error.
 */
function* resolveTime(process: Process, options: Options): Task<Micros | undefined> {
  const now = process.computer.now()
  const isGnu = process.style === 'gnu'
  const [date, stamp, reference] = [options.value('d'), options.value('t'), options.value('r')]
  if (reference !== undefined) {
    const found = process.files.stat(reference)
    if (found.ok) return found.value.modified
    yield* reportPathError(process, 'failed to get attributes of', reference, found.error)
    return undefined
  }
  const text = date ?? stamp
  if (text === undefined) return now
  const time = date === undefined ? parseStamp(text, now) : parseDate(text, now, isGnu)
  if (time !== undefined) return time
  yield* process.reportError(`invalid date ${isGnu ? 'format ' : ''}'${text}'`)
  return undefined
}
