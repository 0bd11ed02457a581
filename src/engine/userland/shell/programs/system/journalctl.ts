import { type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { textOf } from '../../../../std/bytes'
import { unitNameOf } from '../../../../std/unit-name'
import { formatDate } from '../../dates'
import { bootHeader, journalPath } from '../../journal-path'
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
    'list-boots': '',
    'no-pager': '',
  },
  ignored: 'k p g',
  redundant: 'e x a l no-pager',
  usage: '[OPTIONS...] [MATCHES...]',
}

/** The number of existing lines that `journalctl -f` prints before it follows the journal. */
const defaultFollowLines = 10
const months = 'JanFebMarAprMayJunJulAugSepOctNovDec'
const noEntries = '-- No entries --\n'
/** The argument of `--boot`: `all`, a boot ID, or an offset. */
const bootPattern = /^(all|[\da-f]{32}|[+-]?\d+)$/

interface Entry {
  readonly bootId: string
  readonly line: string
}

/**
 * systemd's `journalctl`, which prints the logs of all of a machine's services, or of the unit
 * selected by `-u`.
 */
export function* journalctl(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules, attachBootArgument(process.args.slice(1)))
  if (typeof options === 'number') return options
  if (options.has('list-boots')) {
    yield* process.print(formatBoots(process, options.has('q')))
    return 0
  }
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
  const boot = options.has('b') ? (options.value('b') ?? '0') : 'all'
  const bootId = boot === 'all' ? undefined : findBoot(process, boot)
  if (boot !== 'all' && !bootId) {
    yield* process.errors.write(`No journal boot entry found for the specified boot (${boot}).\n`)
    return 1
  }
  yield* reportUnsimulated(process, [
    ...(format === 'short' || format === 'cat' ? [] : [`--output=${format}`]),
    ...options.operands,
  ])
  const units = options.values('u').map((name) => unitNameOf(name.replace(/\.service$/, '')))
  const readLines = () => selectEntries(process, { bootId, units, since, until })
  const formatEntry = ({ bootId, line }: Entry, previous: Entry | undefined) => {
    if (format === 'cat') return line.replace(/^.*?: /, '')
    const isNewBoot = previous && previous.bootId !== bootId && !options.has('q')
    return isNewBoot ? bootHeader(bootId) + line : line
  }
  const print = (chosen: readonly Entry[]) =>
    process.print(chosen.map((entry, i) => formatEntry(entry, chosen[i - 1])).join(''))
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
    const lastPrintedIndex = lines.findLastIndex(({ line }) => line === last?.line)
    yield* print(lines.slice(lastPrintedIndex + 1))
  }
  return 0
}

/** Joins `-b -1` into `-b-1`. Unlike getopt, journalctl takes this optional value from the next word. */
function attachBootArgument(args: readonly string[]): readonly string[] {
  const index = args.findIndex((arg) => /^(-[frexqalk]*b|--boot)$/.test(arg))
  const [option, value = ''] = [args[index], args[index + 1]]
  if (!option || !bootPattern.test(value)) return args
  return args.toSpliced(index, 2, `${option === '--boot' ? '-b' : option}${value}`)
}

const bootIdsOf = (entries: readonly Entry[]): string[] => [
  ...new Set(entries.map(({ bootId }) => bootId)),
]

/** Resolves an ID or an offset: 1 is the first boot, 0 the last. Undefined if there is no such boot. */
function findBoot(process: Process, boot: string): string | undefined {
  const ids = bootIdsOf(readJournal(process))
  if (ids.includes(boot)) return boot
  return /^[+-]?\d+$/.test(boot) ? ids.at(Number(boot) - 1) : undefined
}

function formatBoots(process: Process, isQuiet: boolean): string {
  const entries = readJournal(process)
  const rows = bootIdsOf(entries).map((id, i, { length }) => {
    const own = entries.filter(({ bootId }) => bootId === id)
    const times = [...own.slice(0, 1), ...own.slice(-1)].map((entry) =>
      formatDate(timeOf(process, entry), '%a %F %T UTC'),
    )
    return `${String(i + 1 - length).padStart(3)} ${id} ${times.join(' ')}\n`
  })
  const header = `IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY\n`
  return (isQuiet ? '' : header) + rows.join('')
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
  /** Undefined for all boots. */
  readonly bootId: string | undefined
  /** The units whose lines to select. Empty for all units. */
  readonly units: readonly string[]
  readonly since: Micros | undefined
  readonly until: Micros | undefined
}

function readJournal(process: Process): Entry[] {
  const content = process.files.read(journalPath)
  const boots = content.ok ? textOf(content.value).split(/^-- Boot /m) : []
  return boots.flatMap((text) => {
    const [header = '', ...lines] = text.match(/.*\n/g) ?? []
    const [bootId = ''] = header.split(' ')
    return lines.map((line) => ({ bootId, line }))
  })
}

/** Parses the time at the start of a line, such as `Jan 01 00:00:06`, which has no year. */
function timeOf({ computer }: Process, { line }: Entry): Micros {
  const now = computer.now()
  const [month = '', day, clock] = line.split(' ', 3)
  const number = String(months.indexOf(month) / 3 + 1).padStart(2, '0')
  return parseDate(`${formatDate(now, '%Y')}-${number}-${day} ${clock}`, now, true) ?? now
}

function selectEntries(process: Process, { bootId, units, since, until }: JournalFilter): Entry[] {
  const isFromUnit = (line: string) => (unit: string) =>
    unitNameOf(/ (\S+)\[/.exec(line)?.[1] ?? '') === unit || line.includes(` ${unit}.service`)
  const isInRange = (at: Micros) => at >= (since ?? at) && at <= (until ?? at)
  return readJournal(process)
    .filter((entry) => bootId === undefined || entry.bootId === bootId)
    .filter(({ line }) => units.length === 0 || units.some(isFromUnit(line)))
    .filter((entry) => (since ?? until) === undefined || isInRange(timeOf(process, entry)))
}
