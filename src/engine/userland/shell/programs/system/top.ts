// `top`, in the variants of busybox and procps.
import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { Accounts } from '../../accounts'
import { machineLoad } from '../../cpu/machine-load'
import { hardwareOf } from '../../hardware'
import { memoryOf, swapKbOf } from '../../kernel-files'
import { type ListedProcess, listProcesses } from '../../listed-process'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { commandOf, memoryKbOf, stateOf } from '../../process-files'
import { keyboardOf } from '../text/terminal-streams'
import { KeyReader } from './key-reader'
import { formatUptime } from './machine'
import { commandLine } from './process-list'

const rules: OptionRules = {
  short: 'bHn:d:mi',
  gnu: { short: 'p:u:co:w::1' },
  ignored: 'H m i p u c o w 1',
  operandsMax: 0,
  usage: '[-bH] [-n COUNT] [-d SECONDS]',
}

/** The resident memory that each process shares with others: its program and libraries. */
const sharedKb = 1_580

export function* top(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const isBatch = options.has('b')
  const keyboard = isBatch ? undefined : keyboardOf(process)
  if (!isBatch && !keyboard && isGnu) {
    yield* process.errors.write('top: failed tty get\n')
    return 1
  }
  const delay = seconds(Number(options.value('d') ?? (isGnu ? 3 : 5)) || 1)
  const count = Number(options.value('n') ?? Number.POSITIVE_INFINITY)
  const keys = keyboard && new KeyReader(process.computer, keyboard.keys)
  if (keyboard) keyboard.terminal.isRaw = true
  try {
    for (let i = 0; i < count; i++) {
      const { columns = 512, rows = 10_000 } = process.terminal ?? {}
      const lines = isGnu ? gnuScreen(process) : busyboxScreen(process)
      const visible = isBatch
        ? lines
        : lines.slice(0, rows - 1).map((line) => line.slice(0, columns))
      const start = isBatch ? (i > 0 ? '\n' : '') : '\x1b[H\x1b[J'
      yield* process.print(`${start}${visible.join('\n')}\n`)
      if (i === count - 1) break
      const typed = keys ? yield* keys.readWithin(delay) : undefined
      if (!keys) yield* wait(process.computer.sleep(delay))
      if (typed === '' || typed?.includes('q') || typed?.includes('\x03')) break
    }
  } finally {
    if (keyboard) keyboard.terminal.isRaw = false
  }
  return 0
}

/** Returns a process's use of CPU as a percentage of one CPU. */
const cpuPercentOf = ({ cpuRate }: ListedProcess): number => cpuRate * 100

function processesByCpu(process: Process): readonly ListedProcess[] {
  return [...listProcesses(process.computer)].sort(
    (a, b) => cpuPercentOf(b) - cpuPercentOf(a) || a.pid - b.pid,
  )
}

function busyboxScreen(process: Process): readonly string[] {
  const { computer, files } = process
  const hardware = hardwareOf(computer)
  const { total, used, free, cached } = memoryOf(hardware)
  const accounts = new Accounts(files)
  const found = processesByCpu(process)
  const { averages, busyPercent } = machineLoad(computer)
  const running = found.filter((process) => stateOf(process) === 'R').length
  const formatPercent = (part: number) => `${Math.round(part)}%`.padStart(4)
  const rows = found.map((process) => {
    const numbers = `${String(process.pid).padStart(5)} ${String(process.parent).padStart(5)}`
    const user = accounts.userName(process.files.user.uid).slice(0, 8).padEnd(8)
    const { virtualKb } = memoryKbOf(process)
    const virtualSize = virtualKb < 100_000 ? String(virtualKb) : `${virtualKb >> 10}m`
    const size = `${virtualSize.padStart(5)} ${formatPercent((virtualKb / total) * 100)}`
    return `${numbers} ${user} ${stateOf(process).padEnd(4)} ${size}   0 ${formatPercent(cpuPercentOf(process) / hardware.cpus)} ${commandLine(process)}`
  })
  return [
    `Mem: ${used}K used, ${free}K free, 0K shrd, 0K buff, ${cached}K cached`,
    `CPU: ${formatPercent(busyPercent)} usr   0% sys   0% nic ${formatPercent(100 - busyPercent)} idle   0% io   0% irq   0% sirq`,
    `Load average: ${averages.join(' ')} ${running}/${found.length} ${process.pid}`,
    '  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND',
    ...rows,
  ]
}

function gnuScreen(process: Process): readonly string[] {
  const { computer, files } = process
  const { total, used, free, cached, available } = memoryOf(hardwareOf(computer))
  const accounts = new Accounts(files)
  const found = processesByCpu(process)
  const running = found.filter((process) => stateOf(process) === 'R').length
  const { busyPercent } = machineLoad(computer)
  const [busy, idle] = [busyPercent, 100 - busyPercent].map((part) => part.toFixed(1).padStart(5))
  const count = (value: number) => String(value).padStart(3)
  const mib = (kb: number) => (kb / 1_024).toFixed(1).padStart(8)
  const rows = found.map((process) => {
    const { virtualKb, residentKb } = memoryKbOf(process)
    const ticks = Math.floor(process.cpuTime / 10_000)
    const cpuTime = `${Math.floor(ticks / 6_000)}:${((ticks % 6_000) / 100).toFixed(2).padStart(5, '0')}`
    return [
      String(process.pid).padStart(7),
      accounts.userName(process.files.user.uid).slice(0, 8).padEnd(8),
      ' 20',
      '  0',
      String(virtualKb).padStart(7),
      String(residentKb).padStart(6),
      String(sharedKb).padStart(6),
      stateOf(process),
      cpuPercentOf(process).toFixed(1).padStart(5),
      ((residentKb / total) * 100).toFixed(1).padStart(5),
      cpuTime.padStart(9),
      commandOf(process),
    ].join(' ')
  })
  return [
    `top - ${formatUptime(computer)}`,
    `Tasks: ${count(found.length)} total, ${count(running)} running, ${count(found.length - running)} sleeping,   0 stopped,   0 zombie`,
    `%Cpu(s):${busy} us,  0.0 sy,  0.0 ni,${idle} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st`,
    `MiB Mem :${mib(total)} total,${mib(free)} free,${mib(used)} used,${mib(cached)} buff/cache`,
    `MiB Swap:${mib(swapKbOf(computer))} total,${mib(swapKbOf(computer))} free,${mib(0)} used.${mib(available)} avail Mem`,
    '',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
    ...rows,
  ]
}
