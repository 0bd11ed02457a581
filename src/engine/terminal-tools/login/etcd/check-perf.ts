// `etcdctl check perf`, which writes keys at a fixed rate for a minute: etcdctl's `check.go`.

import { type EtcdClient, prefixEnd } from '../../../control-plane/etcd/client'
import { type Future, type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { type EtcdCommand, exitCodes } from './command-line'
import { EtcdConnection } from './connection'
import { defragment } from './maintenance-commands'

interface Load {
  readonly writesPerSecond: number
  readonly clients: number
}

const small: Load = { writesPerSecond: 150, clients: 50 }
const medium: Load = { writesPerSecond: 1_000, clients: 200 }
const loads = new Map(Object.entries({ s: small, small, m: medium, medium }))
const duration: Micros = seconds(60)
const writeTimeout: Micros = seconds(30)
const keyLength = 256
const value = '\0'.repeat(1_024)
const throughputMin = 0.9
const slowestMax: Micros = millis(500)
const deviationMax: Micros = millis(100)

interface Results {
  readonly latencies: Micros[]
  /** How often each error occurred. */
  readonly errors: Map<string, number>
}

export const checkPerf: EtcdCommand = {
  short: 'Check the performance of the etcd cluster',
  flags: defineFlags({ bool: 'auto-compact auto-defrag', string: 'load prefix' }),
  *run(call) {
    const { flags, env, process } = call
    const load = loadOf(flags.get('load') ?? 's')
    const prefix = flags.get('prefix') ?? '/etcdctl-check-perf/'
    const range = { key: prefix, rangeEnd: prefixEnd(prefix) }
    const connection = new EtcdConnection(call)
    const existing = yield* connection.send({ type: 'range', request: { ...range, limit: 1 } })
    if (existing.count > 0 || prefix.startsWith('/registry')) {
      const hint = `Delete with 'etcdctl del --prefix ${prefix}' first`
      throw new CliFailure(`prefix "${prefix}" has keys. ${hint}`, exitCodes.invalidInput)
    }
    const start = env.clock.monotonic()
    const results = yield* writeKeys(call, connection.client(writeTimeout), { ...load, prefix })
    const lines = judge(results, load, env.clock.monotonic() - start)
    yield* process.errors.write(`60 / 60 [${'-'.repeat(50)}] 100.00% 1 p/s\n`)
    const { header } = yield* connection.send({ type: 'deleteRange', request: range })
    if (flags.is('auto-compact')) {
      yield* connection.send({ type: 'compact', revision: header.revision })
      yield* process.print(`Compacted with revision ${header.revision}\n`)
    }
    if (flags.is('auto-defrag')) yield* defragment(call)
    const hasPassed = lines.every((line) => line.startsWith('PASS'))
    yield* process.print(`${lines.join('\n')}\n${hasPassed ? 'PASS' : 'FAIL'}\n`)
    return hasPassed ? 0 : 1
  },
}

function loadOf(name: string): Load {
  const load = loads.get(name)
  if (load) return load
  const message = /^(l|large|xl|xLarge)$/.test(name)
    ? refusedGap(
        'option',
        `--load=${name}`,
        `Kubarium doesn't simulate the load ${name}, because its keys would not fit in memory`,
      )
    : `unknown load option ${name}`
  throw new CliFailure(message, exitCodes.badFeature)
}

/** Writes keys at the load's rate. Each of its clients waits for one write before the next. */
function* writeKeys(
  { env, process }: MachineCall,
  client: EtcdClient,
  { writesPerSecond, clients, prefix }: Load & { readonly prefix: string },
): Task<Results> {
  const { clock } = env
  const results: Results = { latencies: [], errors: new Map() }
  function* write(number: number): Task<void> {
    const start = clock.monotonic()
    const result = yield* client.put({ key: prefix + `${number}`.padStart(keyLength, '0'), value })
    if (result.ok) results.latencies.push(clock.monotonic() - start)
    else results.errors.set(result.message, (results.errors.get(result.message) ?? 0) + 1)
  }
  const end = clock.monotonic() + duration
  const inFlight: Future<void>[] = []
  for (let number = 0; clock.monotonic() < end; number++) {
    inFlight.push(env.spawn(write(number)))
    yield* wait(process.computer.sleep(Math.round(seconds(1) / writesPerSecond)))
    if (inFlight.length === clients) yield* wait(inFlight.shift() as Future<void>)
  }
  for (const pending of inFlight) yield* wait(pending)
  return results
}

function judge({ latencies, errors }: Results, load: Load, elapsed: Micros): string[] {
  const average = (numbers: readonly number[]) =>
    numbers.reduce((sum, number) => sum + number, 0) / Math.max(1, numbers.length)
  const mean = average(latencies)
  const deviation = Math.sqrt(average(latencies.map((latency) => (latency - mean) ** 2)))
  const slowest = latencies.reduce((a, b) => Math.max(a, b), 0)
  const rate = (latencies.length * seconds(1)) / elapsed
  const throughput = `${Math.floor(rate) + 1} writes/s`
  const format = (time: Micros) => `${(time / seconds(1)).toFixed(6)}s`
  return [
    ...(errors.size > 0 ? ['FAIL: too many errors'] : []),
    ...[...errors].map(([message, count]) => `FAIL: ERROR(${message}) -> ${count}`),
    rate / load.writesPerSecond > throughputMin
      ? `PASS: Throughput is ${throughput}`
      : `FAIL: Throughput too low: ${throughput}`,
    slowest > slowestMax
      ? `Slowest request took too long: ${format(slowest)}`
      : `PASS: Slowest request took ${format(slowest)}`,
    deviation > deviationMax
      ? `Stddev too high: ${format(deviation)}`
      : `PASS: Stddev is ${format(deviation)}`,
  ]
}
