// Programs that describe the machine: `uname`, `arch`, `nproc`, `hostname`, `uptime`, `free` and
// `vmstat`.

import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { machineLoad } from '../../cpu/machine-load'
import { formatDate } from '../../dates'
import { canChangeKernel, hardwareOf, kernelBuild } from '../../hardware'
import { memoryOf, swapKbOf } from '../../kernel-files'
import { hostnameOf } from '../../namespaces'
import { type OptionRules, parseOptions, reportUnsimulated, reportUsageError } from '../../options'
import type { Computer, Process } from '../../process'

const unameRules: OptionRules = {
  short: 'amnrspvio',
  long: {
    all: 'a',
    'kernel-name': 's',
    nodename: 'n',
    'kernel-release': 'r',
    machine: 'm',
    'kernel-version': 'v',
    processor: 'p',
    'hardware-platform': 'i',
    'operating-system': 'o',
  },
  usage: '[-amnrspvio]',
}

export function* uname(process: Process): Task<number> {
  const options = yield* parseOptions(process, unameRules)
  if (typeof options === 'number') return options
  const [extra] = options.operands
  if (extra !== undefined)
    return yield* reportUsageError(process, unameRules, `extra operand '${extra}'`)
  const { computer, files } = process
  const { kernel, architecture } = hardwareOf(computer)
  const isAlpine = files.exists('/etc/alpine-release')
  const parts: { readonly [letter: string]: string } = {
    s: 'Linux',
    n: hostnameOf(process),
    r: kernel,
    v: kernelBuild,
    m: architecture,
    p: 'unknown',
    i: 'unknown',
    o: isAlpine ? 'Linux' : 'GNU/Linux',
  }
  const selected = options.has('a') ? 'snrvmo' : [...'snrvmpio'].filter((item) => options.has(item))
  yield* process.print(
    `${[...(selected.length > 0 ? selected : 's')].map((item) => parts[item]).join(' ')}\n`,
  )
  return 0
}

export function* arch(process: Process): Task<number> {
  yield* process.print(`${hardwareOf(process.computer).architecture}\n`)
  return 0
}

const nprocRules: OptionRules = {
  short: '',
  long: { all: '', ignore: ':' },
  redundant: 'all',
  usage: '[--all] [--ignore=N]',
}

export function* nproc(process: Process): Task<number> {
  const options = yield* parseOptions(process, nprocRules)
  if (typeof options === 'number') return options
  const [extra] = options.operands
  if (extra !== undefined && process.style === 'gnu') {
    return yield* reportUsageError(process, nprocRules, `extra operand '${extra}'`)
  }
  const { cpus } = hardwareOf(process.computer)
  yield* process.print(`${Math.max(1, cpus - Number(options.value('ignore') ?? 0))}\n`)
  return 0
}

const hostnameRules: OptionRules = {
  short: 'sidfF:',
  gnu: {
    short: 'IAayb',
    long: {
      short: 's',
      fqdn: 'f',
      long: 'f',
      'ip-address': 'i',
      'all-ip-addresses': 'I',
      domain: 'd',
    },
  },
  ignored: 'A a y b',
  operandsMax: 1,
  usage: '[-sidf] [HOSTNAME | -F FILE]',
}

export function* hostname(process: Process): Task<number> {
  const options = yield* parseOptions(process, hostnameRules)
  if (typeof options === 'number') return options
  const { computer, style } = process
  const [newName = options.value('F')] = options.operands
  if (newName !== undefined) {
    if (canChangeKernel(process, 'SYS_ADMIN') && !hardwareOf(computer).limits)
      return yield* setHostname(process, newName)
    const gnuMessage = 'you must be root to change the host name'
    yield* process.reportError(
      style === 'gnu' ? gnuMessage : 'sethostname: Operation not permitted',
    )
    return 1
  }
  const fqdn = fullyQualifiedName(process)
  const option = options.last('s', 'i', 'd', 'f', 'I')
  const { address } = computer.network
  const outputs: { readonly [letter: string]: string | undefined } = {
    s: hostnameOf(process).split('.')[0],
    d: fqdn.split('.').slice(1).join('.'),
    f: fqdn,
    i: address,
    I: `${address} `,
  }
  yield* process.print(`${outputs[option ?? ''] ?? hostnameOf(process)}\n`)
  return 0
}

/** A machine keeps its name, so a change only prints a notice. */
export function* setHostname(process: Process, name: string): Task<number> {
  if (name !== hostnameOf(process)) yield* reportUnsimulated(process, ['a change of the host name'])
  return 0
}

/**
 * Returns the canonical name, the first name on the line of `/etc/hosts` that lists the host name.
 * Falls back to the host name itself.
 */
function fullyQualifiedName(process: Process): string {
  const content = process.files.read('/etc/hosts')
  const lines = (content.ok ? content.value : '')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
  const hostLine = lines.find(([address = '#', ...names]) => {
    return !address.startsWith('#') && names.includes(hostnameOf(process))
  })
  return hostLine?.[1] ?? hostnameOf(process)
}

/**
 * Formats the status line of `uptime` and `top`: `16:17:08 up 46 min,  0 users,  load average:
 * 0.10, 0.10, 0.10`.
 */
export function formatUptime(computer: Computer): string {
  const { bootedAt } = hardwareOf(computer)
  const minutes = Math.floor((computer.now() - bootedAt) / seconds(60))
  const days = Math.floor(minutes / 1_440)
  const hours = Math.floor(minutes / 60) % 24
  const clock = `${String(hours).padStart(2)}:${String(minutes % 60).padStart(2, '0')}`
  const age = hours === 0 ? `${minutes % 60} min` : clock
  const dayText = days === 0 ? '' : `${days} day${days === 1 ? '' : 's'}, `
  const loads = machineLoad(computer).averages.join(', ')
  return `${formatDate(computer.now(), '%H:%M:%S')} up ${dayText}${age},  0 users,  load average: ${loads}`
}

export function* uptime(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: '',
    gnu: { short: 'ps', long: { pretty: 'p', since: 's' } },
    operandsMax: 0,
    usage: '',
  })
  if (typeof options === 'number') return options
  const { computer } = process
  const { bootedAt } = hardwareOf(computer)
  const minutes = Math.floor((computer.now() - bootedAt) / seconds(60))
  const spans = [Math.floor(minutes / 1_440), Math.floor(minutes / 60) % 24, minutes % 60]
  const names = ['day', 'hour', 'minute']
  const pretty = spans.flatMap((count, i) =>
    count > 0 ? `${count} ${names[i]}${count === 1 ? '' : 's'}` : [],
  )
  const line = options.has('p')
    ? `up ${pretty.join(', ')}`
    : options.has('s')
      ? formatDate(bootedAt, '%F %T')
      : ` ${formatUptime(computer)}`
  yield* process.print(`${line}\n`)
  return 0
}

const freeRules: OptionRules = {
  short: 'bkmgh',
  gnu: {
    short: 'wts:c:l',
    long: { human: 'h', mebi: 'm', gibi: 'g', kibi: 'k', bytes: 'b', total: 't', wide: 'w' },
  },
  ignored: 'w t s c l',
  operandsMax: 0,
  usage: '[-bkmgh]',
}

export function* free(process: Process): Task<number> {
  const options = yield* parseOptions(process, freeRules)
  if (typeof options === 'number') return options
  const { total, used, free: freeKb, cached, available } = memoryOf(hardwareOf(process.computer))
  const unit = options.last('b', 'k', 'm', 'g', 'h') ?? 'k'
  const isGnu = process.style === 'gnu'
  const factor = { b: 1 / 1_024, k: 1, m: 1_024, g: 1 << 20 }[unit] ?? 1
  const formatSize = (kb: number) =>
    unit === 'h' ? formatHumanMemory(kb, isGnu) : String(Math.floor(kb / factor))
  const widths = isGnu ? [15, 12, 12, 12, 12, 12] : [14, 12, 12, 12, 12, 12]
  const row = (name: string, values: readonly string[]) => {
    const [first = '', ...others] = values
    const start = name + first.padStart((widths[0] ?? 0) + 5 - name.length)
    return `${[start, ...others.map((value, i) => value.padStart((widths[i + 1] ?? 0) - 1))].join(' ')}\n`
  }
  const header = ['total', 'used', 'free', 'shared', 'buff/cache', 'available']
  const swap = swapKbOf(process.computer)
  const memory = [total, used, freeKb, 0, cached, available].map(formatSize)
  yield* process.print(
    row('', header) + row('Mem:', memory) + row('Swap:', [swap, 0, swap].map(formatSize)),
  )
  return 0
}

function formatHumanMemory(kb: number, isGnu: boolean): string {
  const units = isGnu ? ['Ki', 'Mi', 'Gi', 'Ti'] : ['K', 'M', 'G', 'T']
  let value = kb
  let unit = 0
  while (value >= 1_024 && unit < 3) {
    value /= 1_024
    unit++
  }
  if (kb === 0) return isGnu ? '0B' : '0'
  // Round the memory size to one decimal, with halves rounded down: 2.25 becomes 2.2.
  const tenths = (Math.ceil(value * 10 - 0.5) / 10).toFixed(1)
  const digits = isGnu && value >= 10 ? String(Math.floor(value)) : tenths
  return `${digits}${units[unit]}`
}

/**
 * The `vmstat` program of procps. It prints one line of statistics, or one every `delay` seconds up
 * to `count` lines. Only the memory and CPU figures are simulated.
 */
export function* vmstat(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'wansdt',
    ignored: 'w a s d t',
    redundant: 'n',
    operandsMax: 2,
    usage: '[options] [delay [count]]',
  })
  if (typeof options === 'number') return options
  const [delay, count = delay === undefined ? 1 : Number.POSITIVE_INFINITY] =
    options.operands.map(Number)
  yield* process.print(
    'procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----\n' +
      ' r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st\n',
  )
  const { computer } = process
  for (let i = 0; i < count; i++) {
    if (i > 0) yield* wait(computer.sleep(seconds(delay ?? 1)))
    const { free: freeKb, cached } = memoryOf(hardwareOf(computer))
    const memory = [0, freeKb, 0, cached].map((kb) => String(kb).padStart(6)).join(' ')
    const runnable = computer.processes.all.filter(({ isRunnable }) => isRunnable).length
    const busy = Math.round(machineLoad(computer).busyPercent)
    const cpu = [busy, 0, 100 - busy, 0, 0].map((percent) => String(percent).padStart(2)).join(' ')
    const start = `${String(runnable).padStart(2)}  0 ${memory}`
    yield* process.print(`${start}    0    0     0     0    0    0 ${cpu}\n`)
  }
  return 0
}
