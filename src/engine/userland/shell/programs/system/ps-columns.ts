// The output columns of `ps`, in the variants of busybox and procps.
import { seconds } from '../../../../sim/time'
import type { Accounts } from '../../accounts'
import { formatDate } from '../../dates'
import { hardwareOf } from '../../hardware'
import type { ListedProcess } from '../../listed-process'
import type { Style } from '../../process'
import { commandOf, memoryKbOf, stateOf } from '../../process-files'
import { ageOf, commandLine, formatElapsed } from './process-list'

export interface PsColumn {
  readonly header: string
  readonly width: number
  readonly isRightAligned: boolean
  value(process: ListedProcess, accounts: Accounts | undefined): string
}

type ColumnValue = PsColumn['value']
type ColumnSpec = readonly [
  header: string,
  width: number,
  alignment: 'left' | 'right',
  value: ColumnValue,
]

const userOf: ColumnValue = ({ files: { user } }, accounts) =>
  accounts?.userName(user.uid) ?? String(user.uid)
const groupOf: ColumnValue = ({ files: { user } }, accounts) =>
  accounts?.groupName(user.gid) ?? String(user.gid)
const terminalOf: ColumnValue = ({ terminal }) => (terminal ? 'pts/0' : '?')
const formatPercent = (part: number, total: number) =>
  ((part / Math.max(1, total)) * 100).toFixed(1)
const cpuPercentOf: ColumnValue = (process) => formatPercent(process.cpuTime, ageOf(process))
const startTimeOf: ColumnValue = ({ startedAt, computer }) =>
  formatDate(startedAt, computer.now() - startedAt < seconds(86_400) ? '%H:%M' : '%b%d')
const cpuTimeOf: ColumnValue = ({ cpuTime }) => {
  const total = Math.floor(cpuTime / seconds(1))
  return `${Math.floor(total / 60)}:${String(total % 60).padStart(2, '0')}`
}

const gnuColumns: { readonly [name: string]: ColumnSpec } = {
  '%cpu': ['%CPU', 4, 'right', cpuPercentOf],
  '%mem': [
    '%MEM',
    4,
    'right',
    (process) =>
      formatPercent(
        memoryKbOf(process).residentKb * 1_024,
        hardwareOf(process.computer).memoryBytes,
      ),
  ],
  args: ['COMMAND', 27, 'left', commandLine],
  c: ['C', 2, 'right', (process) => String(Math.floor(Number(cpuPercentOf(process, undefined))))],
  comm: ['COMMAND', 15, 'left', commandOf],
  etime: ['ELAPSED', 11, 'right', (process) => formatElapsed(ageOf(process))],
  etimes: ['ELAPSED', 7, 'right', (process) => String(Math.floor(ageOf(process) / seconds(1)))],
  gid: ['GID', 5, 'right', ({ files }) => String(files.user.gid)],
  group: ['GROUP', 8, 'left', groupOf],
  longtime: ['TIME', 8, 'right', ({ cpuTime }) => formatElapsed(cpuTime, 3)],
  lstart: [
    'STARTED',
    27,
    'right',
    ({ startedAt }) => formatDate(startedAt, '%a %b %e %H:%M:%S %Y'),
  ],
  ni: ['NI', 3, 'right', () => '0'],
  pgid: ['PGID', 7, 'right', ({ group }) => String(group)],
  pid: ['PID', 7, 'right', ({ pid }) => String(pid)],
  ppid: ['PPID', 7, 'right', ({ parent }) => String(parent)],
  pri: ['PRI', 3, 'right', () => '19'],
  rss: ['RSS', 5, 'right', (process) => String(memoryKbOf(process).residentKb)],
  sid: ['SID', 7, 'right', ({ group }) => String(group)],
  start: ['START', 5, 'right', startTimeOf],
  stat: ['STAT', 4, 'left', (process) => stateOf(process) + (process.pid === 1 ? 's' : '')],
  stime: ['STIME', 5, 'right', startTimeOf],
  time: ['TIME', 6, 'right', cpuTimeOf],
  tty: ['TTY', 8, 'left', terminalOf],
  uid: ['UID', 8, 'left', userOf],
  user: ['USER', 8, 'left', userOf],
  vsz: ['VSZ', 6, 'right', (process) => String(memoryKbOf(process).virtualKb)],
}

const gnuAliases: { readonly [name: string]: string } = {
  cmd: 'args',
  command: 'args',
  ucmd: 'comm',
  pcpu: '%cpu',
  pmem: '%mem',
  rssize: 'rss',
  rsz: 'rss',

  tt: 'tty',
  tname: 'tty',
  euser: 'user',
  ruser: 'user',
  state: 'stat',
  s: 'stat',
  nice: 'ni',

  vsize: 'vsz',
  cputime: 'longtime',
  start_time: 'stime',
  pgrp: 'pgid',
  egroup: 'group',
  sess: 'sid',
}

const busyboxColumns: { readonly [name: string]: ColumnSpec } = {
  args: ['COMMAND', 0, 'left', commandLine],
  comm: ['COMMAND', 16, 'left', commandOf],
  etime: ['ELAPSED', 7, 'right', (process) => formatElapsed(ageOf(process))],
  group: ['GROUP', 8, 'left', groupOf],
  nice: ['NI', 5, 'right', () => '0'],
  pgid: ['PGID', 5, 'right', ({ group }) => String(group)],
  pid: ['PID', 5, 'right', ({ pid }) => String(pid)],
  ppid: ['PPID', 5, 'right', ({ parent }) => String(parent)],
  rgroup: ['RGROUP', 8, 'left', groupOf],
  rss: ['RSS', 4, 'right', (process) => String(memoryKbOf(process).residentKb)],
  ruser: ['RUSER', 8, 'left', userOf],
  sid: ['SID', 5, 'right', ({ group }) => String(group)],
  stat: ['STAT', 4, 'left', stateOf],
  time: ['TIME', 5, 'right', cpuTimeOf],
  tty: ['TT', 6, 'left', (process) => (process.terminal ? '136,0' : '?')],
  user: ['USER', 8, 'left', userOf],
  vsz: ['VSZ', 4, 'right', (process) => String(memoryKbOf(process).virtualKb)],
}

/**
 * Parses a `ps -o` format such as `pid,user=WHO,args`. Returns the name of the first unknown
 * column, if there is one.
 */
export function parsePsColumns(text: string, style: Style): readonly PsColumn[] | string {
  const columns: PsColumn[] = []
  for (const item of text.split(/[, ]+(?![^=]*$)|,/).filter((item) => item !== '')) {
    const [name = '', customHeader] = item.split('=')
    const spec = style === 'gnu' ? gnuColumns[gnuAliases[name] ?? name] : busyboxColumns[name]
    if (!spec) return name
    const [header, width, alignment, value] = spec
    const title = /^u?cmd$/.test(name)
      ? 'CMD'
      : name === 'time' && style === 'gnu'
        ? 'TIME'
        : header
    columns.push({
      header: customHeader ?? title,
      width,
      isRightAligned: alignment === 'right',
      value,
    })
  }
  return columns
}

/** Formats the lines of the `ps` table, starting with the header line. */
export function formatPsTable(
  columns: readonly PsColumn[],
  processes: readonly ListedProcess[],
  accounts: Accounts,
  style: Style,
): readonly string[] {
  const line = (cells: readonly string[], isHeader: boolean) =>
    cells
      .map((cell, i) => {
        const { width = 0, isRightAligned = false } = columns[i] ?? {}
        if (i === cells.length - 1 && !isRightAligned) return cell
        const isPaddedLeft = isRightAligned && (style === 'gnu' || !isHeader)
        return isPaddedLeft ? cell.padStart(width) : cell.padEnd(width)
      })
      .join(' ')
  const rows = processes.map((process) => columns.map((column) => column.value(process, accounts)))
  return [
    line(
      columns.map(({ header }) => header),
      true,
    ),
    ...rows.map((row) => line(row, false)),
  ]
}
