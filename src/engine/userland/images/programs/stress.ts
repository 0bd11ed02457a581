// The `stress` tool, as in `stress --cpu 2 --vm 1 --vm-bytes 250M`.

import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { Options, parseOptionsInto } from '../../shell/getopt'
import { type OptionRules, reportUnread } from '../../shell/options'
import type { Process } from '../../shell/process'
import { processesMax } from '../../shell/process-table'
import { signalNumbers } from '../../shell/signals'
import {
  cpuWorker,
  diskWorker,
  memoryWorker,
  parseBytes,
  parseSeconds,
  runWorkers,
} from './stress-workers'

const optionNames: OptionRules = {
  short: 'c:i:m:d:t:vq',
  long: {
    cpu: 'c',
    io: 'i',
    vm: 'm',
    hdd: 'd',
    timeout: 't',
    verbose: 'v',
    quiet: 'q',
    backoff: ':',
    'vm-bytes': ':',
    'vm-stride': ':',
    'vm-hang': ':',
    'vm-keep': '',
    'hdd-bytes': ':',
  },
  ignored: 'v backoff vm-stride',
  redundant: 'vm-keep',
  operandsMax: 0,
  usage: '[OPTION [ARG]]',
}
const usage =
  "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n"

export function* stress(process: Process): Task<number> {
  const { args, pid, computer } = process
  if (args.length === 1 || args.includes('--help')) {
    yield* process.print(usage)
    return 0
  }
  const fail = function* (text: string): Task<number> {
    yield* process.errors.write(`stress: FAIL: [${pid}] ${text}\n`)
    return 1
  }
  const options = new Options()
  const error = parseOptionsInto(options, args.slice(1), optionNames)
  if (error) return yield* fail(error.gnu)
  const plan = planOf(options)
  if (typeof plan === 'string')
    return yield* fail(`missing or invalid argument to option '${plan}'`)
  yield* reportUnread(process, options, optionNames)
  const info = function* (text: string): Task<void> {
    if (!options.has('q')) yield* process.print(`stress: info: [${pid}] ${text}\n`)
  }
  const { kinds, timeout } = plan
  yield* info(`dispatching hogs: ${kinds.map(({ name, count }) => `${count} ${name}`).join(', ')}`)
  for (const signal of ['TERM', 'INT'] as const) {
    process.handle(signal, () => process.exit(128 + signalNumbers[signal]))
  }
  const workers = kinds.flatMap(({ count, program }) =>
    Array.from({ length: Math.min(count, processesMax) }, () => ({ program, args })),
  )
  const startedAt = computer.now()
  const ended = yield* runWorkers(process, workers, workers.length > 0 ? timeout : 0)
  const elapsed = `${Math.round((computer.now() - startedAt) / seconds(1))}s`
  if (ended === 'timeout') {
    yield* info(`successful run completed in ${elapsed}`)
    return 0
  }
  if (ended === 'fork') return yield* fail('fork failed: Resource temporarily unavailable')
  const { terminatedBy, exited } = ended
  const outcome = terminatedBy
    ? `got signal ${signalNumbers[terminatedBy]}`
    : `returned error ${exited.value}`
  yield* fail(`<-- worker ${ended.pid} ${outcome}`)
  return yield* fail(`failed run completed in ${elapsed}`)
}

/** Returns the workers and the timeout that the options ask for, or the name of an invalid option. */
function planOf(options: Options) {
  let invalid: string | undefined
  const read = (name: string, parse: (text: string) => number | undefined, defaultValue = 0) => {
    const text = options.value(name)
    const value = text === undefined ? defaultValue : parse(text)
    if (value === undefined) invalid ??= name
    return value ?? 0
  }
  const count = (name: string) => read(name, (text) => (/^\d+$/.test(text) ? +text : undefined))
  // `--vm-hang 0` holds the memory forever.
  const hang = options.has('vm-hang') ? seconds(count('vm-hang')) || Number.POSITIVE_INFINITY : 0
  const memory = memoryWorker(read('vm-bytes', parseBytes, 256 * 2 ** 20), hang)
  const kinds = [
    { name: 'cpu', count: count('c'), program: cpuWorker() },
    { name: 'io', count: count('i'), program: cpuWorker() },
    { name: 'vm', count: count('m'), program: memory },
    { name: 'hdd', count: count('d'), program: diskWorker(read('hdd-bytes', parseBytes, 2 ** 30)) },
  ]
  const timeout = seconds(read('t', parseSeconds)) || undefined
  return invalid ?? { kinds, timeout }
}
