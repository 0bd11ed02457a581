// `date`, in the variants of busybox and GNU coreutils. The time zone is always UTC, and only
// root on a machine can set the clock.
import type { Task } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import { formatDate } from '../../dates'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions, reportUnsimulated, reportUsageError } from '../../options'
import { parseDate } from '../../parse-date'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'uRI::d:s:r:D:',
  long: { date: 'd', utc: 'u', universal: 'u', set: 's', reference: 'r' },
  gnu: {
    short: 'f:',
    long: { 'iso-8601': 'I', 'rfc-3339': ':', 'rfc-email': 'R', 'rfc-2822': 'R', file: 'f' },
  },
  ignored: 'D f',
  usage: '[OPTIONS] [+FMT] [[-s] TIME]',
}

const isoFormats: { readonly [precision: string]: string } = {
  date: '%F',
  hours: '%FT%H+00:00',
  minutes: '%FT%R+00:00',
  seconds: '%FT%T+00:00',
  ns: '%FT%T,%N+00:00',
}

/** The start of the year 2200. Later times would exceed the safe integers in microseconds. */
const settableMax: Micros = 7_258_118_400_000_000

export function* date(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const [first, ...extra] = options.operands
  if (isGnu && extra.length > 0)
    return yield* reportUsageError(process, rules, `extra operand '${extra[0]}'`)
  const formats = options.operands.filter((operand) => operand.startsWith('+'))
  const newTime = formats.length > 1 ? formats[1] : first?.startsWith('+') ? undefined : first
  if (newTime !== undefined && !(isGnu ? /^\d{8}/ : /^[\d.: -]+$/).test(newTime)) {
    yield* process.reportError(`invalid date '${newTime}'`)
    return 1
  }
  const { computer, files } = process
  const setTo = options.value('s')
  if (setTo !== undefined && computer.setTime && files.user.uid === 0) {
    const time = parseDate(setTo, computer.now(), isGnu)
    if (time === undefined || time < 0 || time > settableMax) {
      yield* process.reportError(`invalid date '${setTo}'`)
      return 1
    }
    computer.setTime(time)
  } else if (newTime !== undefined || setTo !== undefined) {
    const message = isGnu ? 'cannot set date' : "can't set date"
    yield* process.reportError(`${message}: Operation not permitted`)
    return 1
  }
  // Busybox's images have no zone files, so only an offset has an effect there.
  const zone = process.variables.get('TZ') ?? ''
  const isUtc = /^:?(Etc\/)?(UTC0?|GMT0?|)$/.test(zone) || !(isGnu || /\d/.test(zone))
  if (!isUtc && !options.has('u')) yield* reportUnsimulated(process, [`TZ=${zone}`])
  const time = yield* resolveTime(process, options)
  if (time === undefined) return 1
  const format = formatOf(options, formats[0])
  // Busybox's C library does not support `%N`, `%:z` or `%q`, so they are printed literally.
  const supportedFormat = isGnu ? format : format.replace(/%(\d*N|:z|q)/g, '%%$1')
  yield* process.print(`${formatDate(time, supportedFormat)}\n`)
  return 0
}

/**
 * Returns the time that `date` prints: from `-r` or `-d`, or else the current time. Returns
 * undefined after printing an error.
 */
function* resolveTime(process: Process, options: Options): Task<Micros | undefined> {
  const now = process.computer.now()
  const reference = options.value('r')
  if (reference !== undefined) {
    const found = process.files.stat(reference)
    if (found.ok) return found.value.modified
    const name = process.style === 'gnu' ? `'${reference}'` : reference
    yield* process.reportError(`${name}: No such file or directory`)
    return undefined
  }
  const text = options.value('d')
  if (text === undefined) return now
  const time = parseDate(text, now, process.style === 'gnu')
  if (time === undefined) yield* process.reportError(`invalid date '${text}'`)
  return time
}

function formatOf(options: Options, format: string | undefined): string {
  if (format !== undefined) return format.slice(1)
  if (options.has('R')) return '%a, %d %b %Y %H:%M:%S +0000'
  if (options.has('rfc-3339')) {
    const precision = options.value('rfc-3339')
    return precision === 'date' ? '%F' : `%F %T${precision === 'ns' ? '.%N' : ''}+00:00`
  }
  if (!options.has('I')) return '%a %b %e %H:%M:%S UTC %Y'
  const precision = options.value('I') || 'date'
  const fullPrecision = Object.keys(isoFormats).find((name) => name.startsWith(precision))
  return isoFormats[fullPrecision ?? 'date'] ?? '%F'
}
