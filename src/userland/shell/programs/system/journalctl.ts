import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { textOf } from '../../../files/bytes'
import { journalPath } from '../../journal-path'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'u:n:frexqao:S:U:b',
  long: {
    unit: 'u',
    lines: 'n',
    follow: 'f',
    reverse: 'r',
    'pager-end': 'e',
    catalog: 'x',
    quiet: 'q',
    all: 'a',
    boot: 'b',
    output: 'o',
    since: 'S',
    until: 'U',
    'no-pager': '',
  },
  usage: '[OPTIONS...] [MATCHES...]',
}

/** The number of existing lines that `journalctl -f` prints before it follows the journal. */
const defaultFollowLines = 10
const noEntries = '-- No entries --\n'

/**
 * systemd's `journalctl`, which prints the logs of all of a machine's services, or of the unit
 * selected by `-u`.
 */
export function* journalctl(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const unit = options.value('u')?.replace(/\.service$/, '')
  const isFollowing = options.has('f')
  const count = options.value('n') ?? (isFollowing ? String(defaultFollowLines) : 'all')
  if (count !== 'all' && !/^\+?\d+$/.test(count)) {
    yield* process.errors.write(`Failed to parse lines '${count}'\n`)
    return 1
  }
  const readLines = () => readJournal(process, unit)
  let lines = readLines()
  const selected = count === 'all' ? lines : lines.slice(Math.max(0, lines.length - Number(count)))
  if (options.has('r')) selected.reverse()
  yield* process.print(selected.length > 0 || isFollowing ? selected.join('') : noEntries)
  while (isFollowing) {
    yield* wait(process.computer.sleep(seconds(1)))
    const last = lines.at(-1)
    lines = readLines()
    const lastPrintedIndex = last === undefined ? -1 : lines.lastIndexOf(last)
    yield* process.print(lines.slice(lastPrintedIndex + 1).join(''))
  }
  return 0
}

function readJournal(process: Process, unit: string | undefined): string[] {
  const content = process.files.read(journalPath)
  const lines = content.ok ? textOf(content.value).match(/.*\n/g) : null
  const isFromUnit = (line: string) =>
    unit === undefined || line.includes(` ${unit}[`) || line.includes(` ${unit}.service`)
  return (lines ?? []).filter(isFromUnit)
}
