// `lsof`, in busybox's minimal variant and the full one. It lists standard streams and listening
// sockets, but not other open files.
import type { Task } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { commandOf } from '../../process-files'
import type { UnixProcess } from '../../running-process'

const rules: OptionRules = {
  short: '',
  gnu: { short: 'i::p:nPtu:c:a' },
  ignored: 'u c a',
  redundant: 'n P',
  operandsMax: 0,
  usage: '',
}

export function* lsof(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { computer, files } = process
  const pids = options.value('p')?.split(',').map(Number)
  const found = computer.processes.all.filter(({ pid }) => !pids || pids.includes(pid))
  const linkTarget = (process: UnixProcess, name: string) => {
    const link = files.stat(`/proc/${process.pid}/${name}`, false)
    return link.ok && link.value.type === 'link' ? link.value.target : ''
  }
  if (process.style !== 'gnu') {
    const lines = found.flatMap((process) =>
      [0, 1, 2].map(
        (fd) =>
          `${process.pid}\t${linkTarget(process, 'exe')}\t${linkTarget(process, `fd/${fd}`)}\n`,
      ),
    )
    yield* process.print(lines.join(''))
    return 0
  }
  const accounts = new Accounts(files)
  const formatRow = (process: UnixProcess, fd: string, type: string, name: string) =>
    [
      commandOf(process).slice(0, 9).padEnd(9),
      String(process.pid).padStart(5),

      accounts.userName(process.files.user.uid).padStart(8),
      fd.padStart(4),
      type.padStart(7),
      name,
    ].join(' ')
  const port = /:(\d+)$/.exec(options.value('i') ?? '')?.[1]
  const sockets = computer.network.sockets
    .filter((socket) => port === undefined || socket.port === Number(port))
    .flatMap((socket) => {
      const owner = found.find(({ pid }) => pid === socket.pid)
      const address = socket.address === '0.0.0.0' ? '*' : socket.address
      const name = `${socket.protocol.toUpperCase()} ${address}:${socket.port}`
      return owner
        ? formatRow(owner, '6u', 'IPv4', `${name}${socket.protocol === 'tcp' ? ' (LISTEN)' : ''}`)
        : []
    })
  const fileRows = found.flatMap((process) => [
    formatRow(process, 'cwd', 'DIR', linkTarget(process, 'cwd')),
    formatRow(process, 'txt', 'REG', linkTarget(process, 'exe')),
    ...[0, 1, 2].map((fd) =>
      formatRow(
        process,
        `${fd}u`,
        process.terminal ? 'CHR' : 'FIFO',
        linkTarget(process, `fd/${fd}`),
      ),
    ),
  ])
  const lines = options.has('i') ? sockets : [...fileRows, ...sockets]
  if (lines.length === 0) return 1
  if (options.has('t')) {
    yield* process.print(
      `${[...new Set(lines.map((line) => line.slice(9, 15).trim()))].join('\n')}\n`,
    )
  } else yield* process.print(`COMMAND     PID     USER   FD    TYPE NAME\n${lines.join('\n')}\n`)
  return 0
}
