import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { errorText } from '../../files/errno'
import { headerOf, networkErrorMessages } from '../../net/network'
import { formatHttpResponse } from '../../net/raw-http'
import { parseUrl } from '../../net/url'
import { Options, parseOptionsInto } from '../../shell/getopt'
import { reportUnread } from '../../shell/options'
import type { Process } from '../../shell/process'
import { Latencies } from './latencies'
import { fail, fork, type Load, limitWorkers, sendLoad } from './sender'

const rules = {
  short: '+n:c:t:s:H:m:p:T:krqlVb:B:u:v:x:y:z:C:A:P:X:g:e:Z:f:E:widSIh',
  usage: 'Usage: ab [options] [http[s]://]hostname[:port]/path',
  ignored: 'b B u v x y z C A P X g e Z f E w i d S I h',
}
const banner = `This is ApacheBench, Version 2.3\nCopyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/\nLicensed to The Apache Software Foundation, http://www.apache.org/\n\n`
const tooConcurrent = 'Cannot use concurrency level greater than total number of requests'
const lookupErrnos = { name: 670_002, again: 670_003 }
const errnos = { refused: 111, reset: 104, unreachable: 113, timeout: 110, ...lookupErrnos }
const noTotals = { length: 0, wrongLength: 0, errors: 0, non2xx: 0, kept: 0, bytes: 0, html: 0 }
const integerOf = (text = '1') => Number.parseInt(text, 10) || 0

type Totals = typeof noTotals & { server: string; elapsed: number }
type Test = Pick<Load, 'url' | 'request' | 'workers'> & { count: number; options: Options }

/** ApacheBench. */
export function* ab(process: Process): Task<number> {
  const options = new Options()
  const error = parseOptionsInto(options, process.args.slice(1), rules)
  const refuse = (text: string) => fail(process, `ab: ${text}\n${rules.usage}`, 22)
  const [text, extra] = options.operands
  const file = options.value('p')
  const count = options.last('n', 't') === 't' ? 50_000 : integerOf(options.value('n'))
  const concurrency = integerOf(options.value('c'))
  const data = file === undefined ? undefined : process.files.read(file)
  const unreadable = `ab: Could not open POST data file (${file})`
  if (options.has('V')) {
    yield* process.print(banner)
    return 0
  }
  if (count < 1) return yield* fail(process, 'Invalid number of requests\n')
  if (data?.ok === false) return yield* fail(process, `${unreadable}: ${errorText(data.error)}`)
  if (error || !text || extra) return yield* refuse(error?.gnu ?? 'wrong number of arguments')
  const url = /^(https?:\/\/)?[^/]+\/(?!\/)/.test(text) && parseUrl(text)
  if (!url) return yield* refuse('invalid URL')
  if (concurrency < 1) return yield* refuse('Invalid Concurrency [Range 0..20000]')
  if (concurrency > count) return yield* refuse(tooConcurrent)
  yield* reportUnread(process, options, rules)
  const workers = yield* limitWorkers(process, concurrency)
  const type = data ? [`Content-Type: ${options.value('T') ?? 'text/plain'}`] : []
  const headers = ['User-Agent: ApacheBench/2.3', 'Accept: */*', ...type, ...options.values('H')]
  const method = options.value('m') ?? (data ? 'POST' : 'GET')
  const body = data?.value ?? ''
  const request = { method, headers, body }
  return yield* benchmark(process, { url, request, workers, count, options })
}

function* benchmark(process: Process, test: Test): Task<number> {
  const { computer, errors } = process
  const { url, count, options } = test
  const step = count > 150 && !options.has('q') ? Math.max(100, Math.floor(count / 10)) : 0
  yield* process.print(`${banner}Benchmarking ${url.host} (be patient)${step ? '\n' : '...'}`)
  const times = new Latencies()
  const totals = { ...noTotals, server: '' }
  const ended = new Future<[code: number, error: string] | undefined>()
  const endsAt = computer.now() + seconds(integerOf(options.value('t') ?? '0') || Infinity)
  let sentCount = 0
  let lastResultAt = computer.now()
  // `-s` is the timeout of ab's `poll`, so it expires only if no connection has any activity.
  const watch = () => {
    const left = lastResultAt + seconds(integerOf(options.value('s') ?? '30')) - computer.now()
    if (left <= 0) ended.resolve([70_007, 'apr_pollset_poll: The timeout specified has expired'])
    else if (!ended.done) computer.sleep(Math.min(left, seconds(60))).onDone(watch)
  }
  const onResult: Load['onResult'] = ({ reply, address, connection }, latency) => {
    const call = address ? 'apr_socket_recv' : `apr_sockaddr_info_get() for ${url.host}`
    const fault = reply.ok || reply.reason !== undefined ? undefined : reply.fault
    if (fault && !(address && options.has('r')))
      return ended.resolve([errnos[fault], `${call}: ${networkErrorMessages[fault]}`])
    const length = reply.ok ? reply.value.body.length : 0
    if (times.count === 0) totals.length = length
    if (length !== totals.length && !options.has('l')) totals.wrongLength++
    if (fault) totals.errors++
    if (connection.isOpen) totals.kept++
    if (reply.ok) {
      totals.server ||= headerOf(reply.value, 'server') ?? ''
      totals.non2xx += Number(reply.value.status >= 300)
      totals.bytes += formatHttpResponse(reply.value).length
      totals.html += length
    }
    times.record(latency / 1000)
    if (times.count % step === 0) fork(errors.write(`Completed ${times.count} requests\n`))
    lastResultAt = computer.now()
    if (lastResultAt >= endsAt) ended.resolve(undefined)
  }
  watch()
  process.handle('INT', () => ended.resolve([1, '']))
  const dueAt = () => (sentCount++ < count ? 0 : undefined)
  const load = { ...test, keepsConnections: options.has('k'), isGo: false, ended, dueAt, onResult }
  const elapsed = yield* sendLoad(process, load)
  const [code, error] = ended.value ?? [0, '']
  if (error && times.count > 0) yield* process.print(`Total of ${times.count} requests completed\n`)
  if (error) return yield* fail(process, `${error} (${code})`, code)
  if (code === 0 && step) yield* errors.write(`Finished ${times.count} requests\n`)
  yield* process.print(
    `${code || step ? '' : '..done\n'}${summary(test, times, { ...totals, elapsed })}`,
  )
  return code
}

function summary(test: Test, times: Latencies, totals: Totals) {
  const { url, workers, options } = test
  const { count } = times
  const { errors, wrongLength } = totals
  const { min, mean, deviation, max } = times.statistics
  const failed = 2 * errors + wrongLength
  const time = totals.elapsed / 1e6
  const cell = (value: number, width: number) => String(Math.round(value)).padStart(width)
  const row = `${cell(min, 5)} ${cell(mean, 4)} ${deviation.toFixed(1).padStart(5)} ${cell(times.percentile(50), 6)} ${cell(max, 7)}`
  const percentiles = [50, 66, 75, 80, 90, 95, 98, 99, 100].map(
    (p) => `${cell(p, 4)}% ${cell(times.percentile(p), 6)}`,
  )
  const lines = [
    `\n\nServer Software:        ${totals.server}\nServer Hostname:        ${url.host}\nServer Port:            ${url.port}`,
    `\nDocument Path:          ${url.path}\nDocument Length:        ${options.has('l') ? 'Variable' : `${totals.length} bytes`}`,
    `\nConcurrency Level:      ${workers}\nTime taken for tests:   ${time.toFixed(3)} seconds\nComplete requests:      ${count}\nFailed requests:        ${failed}`,
    failed && `   (Connect: 0, Receive: ${errors}, Length: ${wrongLength}, Exceptions: ${errors})`,
    totals.non2xx && `Non-2xx responses:      ${totals.non2xx}`,
    options.has('k') && `Keep-Alive requests:    ${totals.kept}`,
    `Total transferred:      ${totals.bytes} bytes\nHTML transferred:       ${totals.html} bytes`,
    count &&
      `Requests per second:    ${(count / time).toFixed(2)} [#/sec] (mean)\nTime per request:       ${((workers * time * 1000) / count).toFixed(3)} [ms] (mean)\nTime per request:       ${((time * 1000) / count).toFixed(3)} [ms] (mean, across all concurrent requests)\nTransfer rate:          ${(totals.bytes / 1024 / time).toFixed(2)} [Kbytes/sec] received`,
    count &&
      `\nConnection Times (ms)\n              min  mean[+/-sd] median   max\nConnect:        0    0   0.0      0       0\nProcessing: ${row}\nWaiting:    ${row}\nTotal:      ${row}`,
    count > 1 &&
      `\nPercentage of the requests served within a certain time (ms)\n${percentiles.join('\n')} (longest request)`,
  ]
  return `${lines.filter(Boolean).join('\n')}\n`
}
