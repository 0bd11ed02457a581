// The output columns of `ps`, in the variants of busybox and procps.
import { seconds } from '../../../../sim/time'
import type { Accounts } from '../../accounts'
import { formatDate } from '../../dates'
import { hardwareOf } from '../../hardware'
import type { Style } from '../../process'
import { commandOf, residentKb, stateOf, virtualKb } from '../../process-files'
import type { RunningProcess } from '../../running-process'
import { ageOf, clockText, commandLine } from './process-list'

export interface Column {
  readonly header: string
  readonly width: number
  readonly isRight: boolean
  value(process: RunningProcess, accounts: Accounts | undefined): string
}

type Value = Column['value']
type Row = readonly [header: string, width: number, side: 'left' | 'right', value: Value]

const userOf: Value = ({ files: { user } }, accounts) =>
  accounts?.userName(user.uid) ?? String(user.uid)
const groupOf: Value = ({ files: { user } }, accounts) =>
  accounts?.groupName(user.gid) ?? String(user.gid)
const terminalOf: Value = ({ terminal }) => (terminal ? 'pts/0' : '?')
const share = (part: number, whole: number) => ((part / Math.max(1, whole)) * 100).toFixed(1)
const workOf: Value = (process) => share(process.cpuTime, ageOf(process))
const startOf: Value = ({ startedAt, computer }) =>
  formatDate(startedAt, computer.now() - startedAt < seconds(86_400) ? '%H:%M' : '%b%d')
const minutesOf: Value = ({ cpuTime }) => {
  const total = Math.floor(cpuTime / seconds(1))
  return `${Math.floor(total / 60)}:${String(total % 60).padStart(2, '0')}`
}

const gnuColumns: { readonly [name: string]: Row } = {
  '%cpu': ['%CPU', 4, 'right', workOf],
  '%mem': [
    '%MEM',
    4,
    'right',
    ({ computer }) => share(residentKb * 1_024, hardwareOf(computer).memoryBytes),
  ],
  args: ['COMMAND', 27, 'left', commandLine],
  c: ['C', 2, 'right', (process) => String(Math.floor(Number(workOf(process, undefined))))],
  comm: ['COMMAND', 15, 'left', commandOf],
  etime: ['ELAPSED', 11, 'right', (process) => clockText(ageOf(process))],
  etimes: ['ELAPSED', 7, 'right', (process) => String(Math.floor(ageOf(process) / seconds(1)))],
  gid: ['GID', 5, 'right', ({ files }) => String(files.user.gid)],
  group: ['GROUP', 8, 'left', groupOf],
  longtime: ['TIME', 8, 'right', ({ cpuTime }) => clockText(cpuTime, 3)],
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
  rss: ['RSS', 5, 'right', () => String(residentKb)],
  sid: ['SID', 7, 'right', ({ group }) => String(group)],
  start: ['START', 5, 'right', startOf],
  stat: ['STAT', 4, 'left', (process) => stateOf(process) + (process.pid === 1 ? 's' : '')],
  stime: ['STIME', 5, 'right', startOf],
  time: ['TIME', 6, 'right', minutesOf],
  tty: ['TTY', 8, 'left', terminalOf],
  uid: ['UID', 8, 'left', userOf],
  user: ['USER', 8, 'left', userOf],
  vsz: ['VSZ', 6, 'right', () => String(virtualKb)],
}

const gnuNames: { readonly [name: string]: string } = {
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

const busyboxColumns: { readonly [name: string]: Row } = {
  args: ['COMMAND', 0, 'left', commandLine],
  comm: ['COMMAND', 16, 'left', commandOf],
  etime: ['ELAPSED', 7, 'right', (process) => clockText(ageOf(process))],
  group: ['GROUP', 8, 'left', groupOf],
  nice: ['NI', 5, 'right', () => '0'],
  pgid: ['PGID', 5, 'right', ({ group }) => String(group)],
  pid: ['PID', 5, 'right', ({ pid }) => String(pid)],
  ppid: ['PPID', 5, 'right', ({ parent }) => String(parent)],
  rgroup: ['RGROUP', 8, 'left', groupOf],
  rss: ['RSS', 4, 'right', () => String(residentKb)],
  ruser: ['RUSER', 8, 'left', userOf],
  sid: ['SID', 5, 'right', ({ group }) => String(group)],
  stat: ['STAT', 4, 'left', stateOf],
  time: ['TIME', 5, 'right', minutesOf],
  tty: ['TT', 6, 'left', (process) => (process.terminal ? '136,0' : '?')],
  user: ['USER', 8, 'left', userOf],
  vsz: ['VSZ', 4, 'right', () => String(virtualKb)],
}

/**
 * Parses a `ps -o` format such as `pid,user=WHO,args`. Returns the name of the first unknown
 * column, if there is one.
 */
export function columnsOf(text: string, style: Style): readonly Column[] | string {
  const columns: Column[] = []
  for (const word of text.split(/[, ]+(?![^=]*$)|,/).filter((one) => one !== '')) {
    const [name = '', given] = word.split('=')
    const known = style === 'gnu' ? gnuColumns[gnuNames[name] ?? name] : busyboxColumns[name]
    if (!known) return name
    const [header, width, side, value] = known
    const title = /^u?cmd$/.test(name)
      ? 'CMD'
      : name === 'time' && style === 'gnu'
        ? 'TIME'
        : header
    columns.push({ header: given ?? title, width, isRight: side === 'right', value })
  }
  return columns
}

/** Formats the lines of the `ps` table, starting with the header line. */
export function table(
  columns: readonly Column[],
  found: readonly RunningProcess[],
  accounts: Accounts,
  style: Style,
): readonly string[] {
  const line = (cells: readonly string[], isHead: boolean) =>
    cells
      .map((cell, i) => {
        const { width = 0, isRight = false } = columns[i] ?? {}
        if (i === cells.length - 1 && !isRight) return cell
        const isPaddedLeft = isRight && (style === 'gnu' || !isHead)
        return isPaddedLeft ? cell.padStart(width) : cell.padEnd(width)
      })
      .join(' ')
  const rows = found.map((one) => columns.map((column) => column.value(one, accounts)))
  return [
    line(
      columns.map(({ header }) => header),
      true,
    ),
    ...rows.map((row) => line(row, false)),
  ]
}
