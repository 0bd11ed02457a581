import { type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { textOf } from '../../../../std/bytes'
import { formatDate } from '../../dates'
import { journalPath } from '../../journal-path'
import { type OptionRules, parseOptions, reportUnsimulated } from '../../options'
import { parseDate } from '../../parse-date'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'u:n:frexqalko:p:g:S:U:b::',
  long: {
    unit: 'u',
    lines: 'n',
    follow: 'f',
    reverse: 'r',
    'pager-end': 'e',
    catalog: 'x',
    quiet: 'q',
    all: 'a',
    full: 'l',
    boot: 'b',
    dmesg: 'k',
    priority: 'p',
    grep: 'g',
    output: 'o',
    since: 'S',
    until: 'U',
    'no-pager': '',
  },
  unsimulated: 'k p g',
  redundant: 'e x a l no-pager',
  usage: '[OPTIONS...] [MATCHES...]',
}

/** The number of existing lines that `journalctl -f` prints before it follows the journal. */
const defaultFollowLines = 10
const months = 'JanFebMarAprMayJunJulAugSepOctNovDec'
const noEntries = '-- No entries --\n'

/**
 * systemd's `journalctl`, which prints the logs of all of a machine's services, or of the unit
 * selected by `-u`.
 */
export function* journalctl(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isFollowing = options.has('f')
  const count = options.value('n') ?? (isFollowing ? String(defaultFollowLines) : 'all')
  if (count !== 'all' && !/^\+?\d+$/.test(count)) {
    yield* process.errors.write(`Failed to parse lines '${count}'\n`)
    return 1
  }
  const [since, until] = ['S', 'U'].map((name) => parseTimestamp(process, options.value(name)))
  const invalid = Number.isNaN(since) ? 'S' : Number.isNaN(until) ? 'U' : undefined
  if (invalid) {
    yield* process.errors.write(`Failed to parse timestamp: ${options.value(invalid)}\n`)
    return 1
  }
  const format = options.value('o') ?? 'short'
  const boot = options.value('b') ?? '0'
  yield* reportUnsimulated(process, [
    ...(format === 'short' || format === 'cat' ? [] : [`--output=${format}`]),
    ...(boot === '0' ? [] : [`--boot=${boot}`]),
    ...options.operands,
  ])
  const units = options.values('u').map((name) => name.replace(/\.service$/, ''))
  const readLines = () => readJournal(process, { units, since, until })
  const print = (chosen: readonly string[]) =>
    process.print(
      chosen.map((line) => (format === 'cat' ? line.replace(/^.*?: /, '') : line)).join(''),
    )
  let lines = readLines()
  const selected = count === 'all' ? lines : lines.slice(Math.max(0, lines.length - Number(count)))
  if (options.has('r')) selected.reverse()
  yield* selected.length > 0 || isFollowing || options.has('q')
    ? print(selected)
    : process.print(noEntries)
  while (isFollowing) {
    yield* wait(process.computer.sleep(seconds(1)))
    const last = lines.at(-1)
    lines = readLines()
    const lastPrintedIndex = last === undefined ? -1 : lines.lastIndexOf(last)
    yield* print(lines.slice(lastPrintedIndex + 1))
  }
  return 0
}

/** Parses a time as systemd.time(7) does. Undefined for no text, and NaN for an invalid one. */
function parseTimestamp({ computer }: Process, text: string | undefined): Micros | undefined {
  if (text === undefined) return undefined
  const units: { readonly [letter: string]: string } = { s: 'sec', m: 'min', h: 'hour', d: 'day' }
  const expanded = text
    .replace(/(\d) ?([smhd])\b/, (_, digit, letter) => `${digit} ${units[letter]}`)
    .replace(/^today$/, '00:00')
  return parseDate(expanded, computer.now(), true) ?? Number.NaN
}

interface JournalFilter {
  /** The units whose lines to select. Empty for all units. */
  readonly units: readonly string[]
  readonly since: Micros | undefined
  readonly until: Micros | undefined
}

function readJournal(process: Process, { units, since, until }: JournalFilter): string[] {
  const content = process.files.read(journalPath)
  const lines = content.ok ? textOf(content.value).match(/.*\n/g) : null
  const now = process.computer.now()
  const isFromUnit = (line: string) => (unit: string) =>
    line.includes(` ${unit}[`) || line.includes(` ${unit}.service`)
  // A line starts with a time such as `Jan 01 00:00:06`, which has no year.
  const isInRange = (line: string) => {
    const [month = '', day, clock] = line.split(' ', 3)
    const number = String(months.indexOf(month) / 3 + 1).padStart(2, '0')
    const at = parseDate(`${formatDate(now, '%Y')}-${number}-${day} ${clock}`, now, true) ?? now
    return at >= (since ?? at) && at <= (until ?? at)
  }
  return (lines ?? [])
    .filter((line) => units.length === 0 || units.some(isFromUnit(line)))
    .filter((line) => (since ?? until) === undefined || isInRange(line))
}
