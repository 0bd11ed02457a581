import { formatTime, monthNames } from '../../api/machinery/time'
import { machineIds } from '../../userland/linux/machine-ids'
import { bootHeader } from '../../userland/shell/journal-path'
import type { JournalLine, SystemdJournal } from './systemd'

interface UnitQuery {
  readonly machine: string
  readonly unit: string
  readonly count: number
}

/** Formats a unit's last lines of the current boot, as `systemctl status` prints them. */
export function unitJournalText(
  journal: SystemdJournal,
  { machine, unit, count }: UnitQuery,
): string {
  const lines = journal.lines.filter((line) => line.unit === unit).slice(-count)
  return lines.map((line) => formatLine(machine, line)).join('')
}

/** Formats all boots of a machine's systemd journal, as the file that `journalctl` reads. */
export function journalText(journal: SystemdJournal, machine: string): string {
  return journal.boots
    .flatMap(({ bootCount, lines }) => [
      bootHeader(machineIds(machine, bootCount).bootID.replaceAll('-', '')),
      ...lines.map((line) => formatLine(machine, line)),
    ])
    .join('')
}

function formatLine(machine: string, { at, identifier, pid, text }: JournalLine): string {
  const [, month, day, clock] = /-(\d\d)-(\d\d)T([\d:]+)/.exec(formatTime(at)) ?? []
  return `${monthNames[Number(month) - 1]} ${day} ${clock} ${machine} ${identifier}[${pid}]: ${text}\n`
}
