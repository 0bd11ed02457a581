// `ps`, in the variants of busybox and procps.
import type { Task } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import { type ListedProcess, listProcesses } from '../../listed-process'
import { type OptionRules, parseOptions, reportUnsimulated } from '../../options'
import type { Process } from '../../process'
import { commandOf } from '../../process-files'
import { formatPsTable, type PsColumn, parsePsColumns } from './ps-columns'

const busyboxRules: OptionRules = {
  short: 'o:Tlwefa',
  ignored: 'T l',
  redundant: 'w e f a',
  operandsMax: Number.POSITIVE_INFINITY,
  usage: '[-o COL1,COL2=HEADER] [-T]',
}

export function* ps(process: Process): Task<number> {
  return process.style === 'gnu' ? yield* procps(process) : yield* busyboxPs(process)
}

/** Busybox's `ps` always lists all processes and ignores its operands, so `ps aux` works too. */
function* busyboxPs(process: Process): Task<number> {
  const options = yield* parseOptions(process, busyboxRules)
  if (typeof options === 'number') return options
  const format = options.values('o').join(',') || 'pid,user,time,args'
  const columns = parsePsColumns(format, 'busybox')
  if (typeof columns === 'string') {
    const supported =
      'user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss'
    yield* process.reportError(`bad -o argument '${columns}', supported arguments: ${supported}`)
    return 1
  }
  yield* printTable(process, columns, listProcesses(process.computer))
  return 0
}

/**
 * The dashed, Unix-style options of procps' `ps`. BSD-style letters without a dash are parsed
 * separately.
 */
const rules: OptionRules = {
  short: 'eAfFlo:O:p:u:U:C:t:g:awxHjLTdrNk:hcmyZM',
  long: {
    'no-headers': 'h',
    'no-heading': 'h',
    sort: 'k',
    forest: 'H',
    pid: 'p',
    ppid: ':',
    user: 'u',
    format: 'o',
    cols: ':',
    width: ':',
    columns: ':',
    headers: '',
  },
  ignored: 'l O t g H j L T d r N c m y Z M cols width columns',
  redundant: 'headers',
  operandsMax: 0,
  usage: '[options]',
}

const defaultFormats = {
  plain: 'pid,tty,longtime,ucmd',
  full: 'uid,pid,ppid,c,stime,tty,longtime,cmd',
  user: 'user,pid,%cpu,%mem,vsz,rss,tty,stat,start,time,args',
  state: 'pid,tty,stat,time,args',
}

function* procps(process: Process): Task<number> {
  const args = process.args.slice(1)
  const [first = ''] = args
  const isBsd = /^[a-z]+$/i.test(first)
  const bsdOptions = isBsd ? (args.shift() as string) : ''
  const isSupported = /^[auxfwelocrhnjsTv]*$/.test(bsdOptions)
  const formatArgs = bsdOptions.includes('o') ? ['-o', args.shift() ?? ''] : []
  const options = isSupported ? yield* parseOptions(process, rules, [...formatArgs, ...args]) : 1
  if (typeof options === 'number') {
    if (isBsd && !isSupported)
      yield* process.errors.write(`error: unsupported option (BSD syntax)${usageHint}`)
    return options
  }
  const format = options.values('o').join(',')
  const isFull = options.has('f') || options.has('F')
  const kind = bsdOptions.includes('u') ? 'user' : isBsd ? 'state' : isFull ? 'full' : 'plain'
  const columns = parsePsColumns(format || defaultFormats[kind], 'gnu')
  if (typeof columns === 'string') {
    yield* process.errors.write(
      `error: unknown user-defined format specifier "${columns}"${usageHint}`,
    )
    return 1
  }
  const { computer, pid } = process
  const accounts = new Accounts(process.files)
  const pids = options.values('p').flatMap((text) => text.split(',').map(Number))
  const uids = [...options.values('u'), ...options.values('U')].flatMap((text) =>
    text.split(',').map((name) => accounts.userNamed(name)?.uid ?? Number(name)),
  )
  const names = options.values('C').flatMap((text) => text.split(','))
  const parents = options.values('ppid').flatMap((text) => text.split(',').map(Number))
  const hasSelection = pids.length + uids.length + names.length + parents.length > 0
  const isAll = options.has('e') || options.has('A') || /x/.test(bsdOptions) || options.has('x')
  const self = computer.processes.find(pid)
  const found = listProcesses(computer).filter((process) => {
    if (hasSelection) {
      return (
        pids.includes(process.pid) ||
        uids.includes(process.files.user.uid) ||
        names.includes(commandOf(process)) ||
        parents.includes(process.parent)
      )
    }
    if (isAll) return true
    if (bsdOptions.includes('a') || options.has('a')) return process.terminal !== undefined
    return process.terminal === self?.terminal && process.files.user.uid === self?.files.user.uid
  })
  const order = options.value('k')
  const isWide = options.has('w') || bsdOptions.includes('w')
  const layout = { omitsHeader: options.has('h') || bsdOptions.includes('h'), isWide }
  yield* reportUnsimulated(process, bsdOptions.match(/[felcrnjsTv]/g) ?? [], 'BSD option')
  yield* printTable(process, columns, order ? sortProcesses(found, order) : found, layout)
  return found.length > 0 ? 0 : 1
}

const usageHint = `

Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
`

/** Sorts processes by the keys of a `--sort` option, such as `-pid,user`. */
function sortProcesses(found: readonly ListedProcess[], order: string): readonly ListedProcess[] {
  const keys = order.split(',').flatMap((text) => {
    const columns = parsePsColumns(text.replace(/^[-+]/, ''), 'gnu')
    const [column] = typeof columns === 'string' ? [] : columns
    return column ? { column, sign: text.startsWith('-') ? -1 : 1 } : []
  })
  const accounts = undefined
  return [...found].sort((a, b) => {
    for (const { column, sign } of keys) {
      const [one, other] = [column.value(a, accounts), column.value(b, accounts)]
      const difference = Number(one) - Number(other)
      const order = Number.isNaN(difference) ? (one < other ? -1 : one > other ? 1 : 0) : difference
      if (order !== 0) return sign * order
    }
    return 0
  })
}

function* printTable(
  process: Process,
  columns: readonly PsColumn[],
  found: readonly ListedProcess[],
  { omitsHeader = false, isWide = false } = {},
): Task<void> {
  const lines = formatPsTable(columns, found, new Accounts(process.files), process.style)
  const width = (isWide ? undefined : process.terminal?.columns) ?? Number.POSITIVE_INFINITY
  const printed =
    omitsHeader || columns.every(({ header }) => header === '') ? lines.slice(1) : lines
  yield* process.print(printed.map((line) => `${line.slice(0, width)}\n`).join(''))
}
