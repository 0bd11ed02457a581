import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { formatGoDuration } from '../../../std/go-duration'
import { parseUrl } from '../../net/url'
import { reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { GoFlags } from '../servers/go'
import { Histogram, Latencies } from './latencies'
import { fail, type Load, type LoadResult, limitWorkers, sendLoad } from './sender'

const switches = `a allow-initial-errors calc-qps compression curl grpc h2 http1.0 https-insecure jitter k keepalive log-errors logger-force-color logger-no-color nocatchup ping quiet stdclient uniform`
const silentFlags = /^([acnktH]|qps|timeout|keepalive|allow-initial-.*|quiet|log.*|uniform|jitter)$/
const commandGap = (name: string) =>
  refusedGap(
    'program',
    `fortio ${name}`,
    "Kubarium simulates only fortio's commands load and server.",
  )
const codeOf = ({ reply }: LoadResult) => (reply.ok ? reply.value.status : -1)
const isFailure = (result: LoadResult) => !/^(2..|418)$/.test(`${codeOf(result)}`)
const round = (value: number, digits: number) => Number((value || 0).toPrecision(digits))

/** The command `fortio load`. */
export function* fortio(process: Process): Task<number> {
  const [, command = '', ...args] = process.args
  if (command !== 'load')
    return yield* fail(process, process.computer.recordGap(commandGap(command)))
  const flags = new GoFlags(args, switches)
  const values = flags.numbers({ qps: '8', c: '4', n: '0', t: '5s', timeout: '3s' })
  if (typeof values === 'string') return yield* fail(process, values, 2)
  const url = flags.rest.join(' ') === args.at(-1) && parseUrl(flags.rest[0] ?? '')
  if (!url) return yield* fail(process, 'Error: fortio load/curl needs a URL or destination')
  yield* reportUnsimulated(process, flags.namesExcept(silentFlags))
  const { qps, n, timeout } = values
  const duration = n ? 0 : values.t
  const count = n || (qps && duration ? Math.max(2, (qps * duration) / seconds(1)) : Infinity)
  // With a rate, each thread makes at least two calls, and its last one at the very end.
  const threads = Math.floor(Math.min(values.c || 4, qps ? count / 2 : count)) || 1
  const workers = yield* limitWorkers(process, threads)
  const callsEach = Math.floor(count / workers)
  const interval = qps && (duration ? duration / (callsEach - 1) : seconds(workers / qps))
  const length = n ? `for ${n} calls` : `for ${formatGoDuration(duration * 1000)}`
  const title = `Fortio 1.75.2 running at ${qps} queries per second`
  yield* process.errors.write(
    `${title}, ${n || duration ? length : 'until interrupted'}: ${url.text}\n`,
  )
  const headers = ['User-Agent: fortio.org/fortio-1.75.2', ...flags.all('H')]
  const keepsConnections = flags.boolean('keepalive', true)
  const request = { method: 'GET', headers, body: '' }
  const load = { url, request, workers, keepsConnections, timeout, isGo: true }
  const warmups: LoadResult[] = []
  const once: Load['dueAt'] = (sentCount) => (sentCount > 0 || n ? undefined : 0)
  yield* sendLoad(process, { ...load, dueAt: once, onResult: (result) => warmups.push(result) })
  const failed = !flags.boolean('allow-initial-errors') && warmups.find(isFailure)
  if (failed)
    return yield* fail(process, `Aborting because of error ${codeOf(failed)} for ${url.text}`)
  const times = new Latencies()
  const codes = new Histogram<number>()
  const dueAt: Load['dueAt'] = (sentCount, _, worker) =>
    sentCount < callsEach + (worker === 0 ? n % workers : 0) ? sentCount * interval : undefined
  const onResult: Load['onResult'] = (result, latency) => {
    codes.record(codeOf(result))
    times.record(latency / seconds(1))
    if (isFailure(result)) result.connection.close()
  }
  const elapsed = yield* sendLoad(process, { ...load, duration, dueAt, onResult })
  const { mean, deviation, min, max } = times.statistics
  const calls = times.count
  const rate = seconds(times.count) / elapsed
  const share = (count: number) => `${count} (${((100 * count) / calls).toFixed(1)} %)`
  const lines = [
    `Ended after ${formatGoDuration(elapsed * 1000)} : ${calls} calls. qps=${round(rate, 5)}`,
    `Aggregated Function Time : count ${calls} avg ${round(mean, 8)} +/- ${round(deviation, 4)} min ${min} max ${max} sum ${round(times.sum(), 9)}`,
    ...[50, 75, 90, 99, 99.9].map((p) => `# target ${p}% ${round(times.percentile(p), 6)}`),
    ...codes.sorted.map(([code, count]) => `Code ${`${code}`.padStart(3)} : ${share(count)}`),
    `All done ${calls} calls (plus ${warmups.length} warmup) ${(1000 * mean || 0).toFixed(3)} ms avg, ${rate.toFixed(1)} qps`,
  ]
  yield* process.errors.write(`${lines.join('\n')}\n`)
  return 0
}
