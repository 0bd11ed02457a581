// `stress-ng`, with its stressors `cpu`, `matrix`, `io`, `vm` and `hdd`.

import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { Options, parseOptionsInto } from '../../shell/getopt'
import { type Hardware, hardwareOf } from '../../shell/hardware'
import { type OptionRules, reportUnread } from '../../shell/options'
import type { Process } from '../../shell/process'
import { processesMax } from '../../shell/process-table'
import {
  cpuWorker,
  diskWorker,
  memoryWorker,
  parseBytes,
  parseSeconds,
  runWorkers,
} from './stress-workers'

const optionNames: OptionRules = {
  short: 'c:l:i:m:d:t:vqM',
  long: {
    cpu: 'c',
    'cpu-load': 'l',
    'cpu-method': ':',
    matrix: ':',
    io: 'i',
    vm: 'm',
    'vm-bytes': ':',
    'vm-hang': ':',
    'vm-keep': '',
    'vm-method': ':',
    'vm-populate': '',
    hdd: 'd',
    'hdd-bytes': ':',
    timeout: 't',
    verbose: 'v',
    quiet: 'q',
    metrics: 'M',
    'metrics-brief': 'M',
  },
  ignored: 'v M cpu-method vm-method',
  redundant: 'vm-keep vm-populate',
  operandsMax: 0,
  usage: '[OPTION [ARG]]',
}
const stressorGap = refusedGap(
  'option',
  'stressors of stress-ng',
  'Kubarium simulates the stressors --cpu, --matrix, --io, --vm and --hdd.',
)
const defaultSeconds = 86_400

export function* stressNg(process: Process): Task<number> {
  const { args, pid, computer } = process
  if (args.includes('--help')) {
    yield* process.print(`Usage: stress-ng [OPTION [ARG]]\n\n${stressorGap.notice}\n`)
    return 0
  }
  const options = new Options()
  const error = parseOptionsInto(options, args.slice(1), optionNames)
  const plan = error?.gnu ?? planOf(options, hardwareOf(computer))
  if (typeof plan === 'string') {
    if (error) computer.recordGap(stressorGap)
    yield* process.errors.write(`stress-ng: ${plan}\n${stressorGap.notice}\n`)
    return 1
  }
  yield* reportUnread(process, options, optionNames)
  const info = function* (text: string): Task<void> {
    if (!options.has('q')) yield* process.errors.write(`stress-ng: info:  [${pid}] ${text}\n`)
  }
  const { stressors, duration } = plan
  const verb = options.has('t') ? 'setting' : 'defaulting'
  if (duration > 0) yield* info(`${verb} to a ${formatDuration(duration)} run per stressor`)
  yield* info(
    `dispatching hogs: ${stressors.map(({ name, count }) => `${count} ${name}`).join(', ')}`,
  )
  for (const signal of ['TERM', 'INT'] as const) process.handle(signal, () => process.exit(0))
  const workers = stressors.flatMap(({ name, count, program }) =>
    Array.from({ length: count }, () => ({ program, args: [`stress-ng-${name}`, '[run]'] })),
  )
  const startedAt = computer.now()
  const ended = yield* runWorkers(process, workers, seconds(duration) || undefined)
  const elapsed = formatDuration((computer.now() - startedAt) / seconds(1), 2)
  yield* info(`${ended === 'timeout' ? '' : 'un'}successful run completed in ${elapsed}`)
  return ended === 'timeout' ? 0 : 2
}

/** Returns the stressors and the seconds that the options ask for, or an error message. */
function planOf(options: Options, { cpus, memoryBytes, usedBytes }: Hardware) {
  let error: string | undefined
  const read = (name: string, parse: (text: string) => number | undefined, defaultValue = 0) => {
    const text = options.value(name)
    const value = text === undefined ? defaultValue : parse(text)
    if (value === undefined) error ??= `Invalid number ${text}`
    return value ?? 0
  }
  const integer = (text: string) => (/^\d+$/.test(text) ? Number(text) : undefined)
  // 0 workers stand for one per CPU.
  const count = (name: string) =>
    options.has(name) ? Math.min(processesMax, read(name, integer) || cpus) : 0
  const memory = (text: string) => {
    const percent = /^(\d+)%$/.exec(text)?.[1]
    return percent ? ((memoryBytes - usedBytes) * Number(percent)) / 100 : parseBytes(text)
  }
  const hang = options.has('vm-hang') ? seconds(read('vm-hang', integer)) || Infinity : 0
  // The workers of a stressor divide its bytes among them.
  const vmBytes = read('vm-bytes', memory, 256 * 2 ** 20) / (count('m') || 1)
  const hddBytes = Math.floor(read('hdd-bytes', parseBytes, 2 ** 30) / (count('d') || 1))
  const stressors = [
    {
      name: 'cpu',
      count: count('c'),
      program: cpuWorker(Math.min(1, read('l', integer, 100) / 100)),
    },
    { name: 'matrix', count: count('matrix'), program: cpuWorker() },
    { name: 'io', count: count('i'), program: cpuWorker() },
    { name: 'vm', count: count('m'), program: memoryWorker(vmBytes, hang) },
    { name: 'hdd', count: count('d'), program: diskWorker(hddBytes) },
  ].filter((stressor) => stressor.count > 0)
  const duration = read('t', parseSeconds, defaultSeconds)
  if (stressors.length === 0) error ??= 'No stress workers invoked'
  return error ?? { stressors, duration }
}

/** Formats seconds as `1 min, 0 secs`. */
function formatDuration(total: number, digits = 0): string {
  const parts = [
    [Math.floor(total / 86_400), 'day'],
    [Math.floor(total / 3_600) % 24, 'hour'],
    [Math.floor(total / 60) % 60, 'min'],
  ] as const
  const larger = parts.flatMap(([count, unit]) =>
    count > 0 ? `${count} ${unit}${count > 1 ? 's' : ''}` : [],
  )
  return [...larger, `${(total % 60).toFixed(digits)} secs`].join(', ')
}
