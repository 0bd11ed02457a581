import { formatTime, monthNames } from '../../api/machinery/time'
import type { Journal, JournalLine } from './systemd'

interface JournalQuery {
  readonly machine: string
  /** The systemd unit whose journal lines to show. Undefined for all units. */
  readonly unit?: string
  /** How many of the most recent journal lines to show. Undefined for all lines. */
  readonly count?: number
}

/** Formats a machine's systemd journal as `journalctl` prints it. */
export function journalText(journal: Journal | undefined, query: JournalQuery): string {
  const { machine, unit, count = Number.POSITIVE_INFINITY } = query
  const all = journal?.lines ?? []
  const lines = unit === undefined ? all : all.filter((line) => line.unit === unit)
  const last = count < lines.length ? lines.slice(-count) : lines
  return last.map((line) => formatLine(machine, line)).join('')
}

function formatLine(machine: string, { at, identifier, pid, text }: JournalLine): string {
  const [, month, day, clock] = /-(\d\d)-(\d\d)T([\d:]+)/.exec(formatTime(at)) ?? []
  return `${monthNames[Number(month) - 1]} ${day} ${clock} ${machine} ${identifier}[${pid}]: ${text}\n`
}
