import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { parseUrl } from '../../net/url'
import { reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { printGap } from '../servers/gaps'
import { formatDialError, GoFlags } from '../servers/go'
import { Histogram, Latencies } from './latencies'
import { fail, type Load, limitWorkers, sendLoad } from './sender'

const switches = 'disable-keepalive disable-compression disable-redirects h2'
const silentFlags = /^([ncqztmHdT]|host|cpus|disable-(keepalive|compression|redirects))$/
const usage = 'Usage: hey [options...] <url>'
const timedOut = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
const secs = (time: number) => `${(time / 1e6).toFixed(4).padStart(4)} secs`

export function* hey(process: Process): Task<number> {
  const args = process.args.slice(1)
  const [text = ''] = new GoFlags(args, switches).rest
  // Go's flags end at the first operand.
  const flags = new GoFlags(args.slice(0, args.lastIndexOf(text)), switches)
  const values = flags.numbers({ n: '200', c: '50', q: '0', t: '20', z: '0s' })
  if (typeof values === 'string') return yield* fail(process, `${values}\n${usage}`, 2)
  const url = /^https?:/.test(text) && parseUrl(text)
  const count = values.z ? Infinity : values.n
  if (count < 1 || values.c < 1) return yield* fail(process, '-n and -c cannot be smaller than 1.')
  if (count < values.c) return yield* fail(process, '-n cannot be less than -c.')
  if (!url) return yield* fail(process, text ? `"${text}": unsupported protocol scheme ""` : usage)
  yield* reportUnsimulated(process, flags.namesExcept(silentFlags))
  const workers = yield* limitWorkers(process, values.c)
  const host = flags.all('host').map((name) => `Host: ${name}`)
  const type = `Content-Type: ${flags.text('T', 'text/html')}`
  const headers = ['User-Agent: hey/0.0.1', type, ...flags.all('H'), ...host]
  const method = flags.text('m', 'GET').toUpperCase()
  const times = new Latencies()
  const statuses = new Histogram<number>()
  const errors = new Histogram<string>()
  let bytes = 0
  const onResult: Load['onResult'] = ({ reply, address = url.host }, latency) => {
    if (reply.ok) {
      times.record(latency)
      statuses.record(reply.value.status)
      bytes += reply.value.body.length
    } else if (reply.fault === 'timeout') errors.record(timedOut)
    else if (reply.reason !== undefined) errors.record('EOF')
    else errors.record(formatDialError(reply.fault, address, url.port))
  }
  const tick = values.q && Math.ceil(seconds(1) / values.q)
  const dueAt: Load['dueAt'] = (sentCount, lastSentAt) =>
    sentCount + 1 > count / workers ? undefined : tick && lastSentAt - (lastSentAt % tick) + tick
  const request = { method, headers, body: bytesOf(flags.text('d')) }
  const keepsConnections = !flags.boolean('disable-keepalive')
  const limits = { workers, duration: values.z, timeout: seconds(values.t) }
  const load = { url, request, keepsConnections, isGo: true, dueAt, onResult, ...limits }
  const elapsed = yield* sendLoad(process, load)
  const isRedirected = statuses.sorted.some(([code]) => code > 300 && code < 400)
  if (isRedirected && !flags.boolean('disable-redirects'))
    yield* printGap(
      process,
      ignoredGap(
        'operand',
        'redirects',
        "kubarium: the real hey follows redirects, and this one doesn't.\n",
      ),
    )
  const { min, mean, max } = times.statistics
  const rate = ((times.count + errors.count) * 1e6) / elapsed
  const sizes = `\n  Total data:\t${bytes} bytes\n  Size/request:\t${Math.floor(bytes / times.count)} bytes`
  const summary = `Summary:\n  Total:\t${secs(elapsed)}\n  Slowest:\t${secs(max)}\n  Fastest:\t${secs(min)}\n  Average:\t${secs(mean)}\n  Requests/sec:\t${rate.toFixed(4)}\n  ${bytes ? sizes : ''}`
  const codes = statuses.sorted.map(([code, count]) => `\n  [${code}]\t${count} responses`).join('')
  const operation = `${method[0]}${method.slice(1).toLowerCase()} "${text}"`
  const failures = errors.sorted.map(([error, count]) => `\n  [${count}]\t${operation}: ${error}`)
  const end = errors.count > 0 ? `Error distribution:${failures.join('')}` : ''
  yield* process.print(
    `\n${summary}\n\n${formatTimes(times)}\n\nStatus code distribution:${codes}\n\n${end}\n\n`,
  )
  return 0
}

function formatTimes(times: Latencies): string {
  const { min, max } = times.statistics
  const marks = Array.from({ length: times.count && 11 }, (_, i) => min + ((max - min) * i) / 10)
  const counts = marks.map((to, i) => times.sum((t) => Number(t > (marks[i - 1] ?? -1) && t <= to)))
  const bars = counts.map((count, i) => {
    const bar = '■'.repeat(Math.round((40 * count) / Math.max(...counts)))
    return `  ${((marks[i] ?? 0) / 1e6).toFixed(3)} [${count}]\t|${bar}\n`
  })
  const percents = times.count > 0 ? [10, 25, 50, 75, 90, 95, 99] : []
  const rows = percents.map((percent) => `\n  ${percent}% in ${secs(times.percentile(percent))}`)
  return `Response time histogram:\n${bars.join('')}\n\nLatency distribution:${rows.join('')}`
}
