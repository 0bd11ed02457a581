import { Future, type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { ignoredGap } from '../../../std/gap'
import type { TcpConnection } from '../../net/connection'
import { type HttpResponse, headerOf, type NetworkResult } from '../../net/network'
import { parseHeaders } from '../../net/raw-http'
import { hostHeader, type ParsedUrl } from '../../net/url'
import type { Computer, Process } from '../../shell/process'
import { printGap } from '../servers/gaps'

const workersMax = 1_000
/** Counts as stored memory, whose limit bounds the workers of all of a container's processes. */
const workerBytes = 4_096
const timeoutMax = minutes(24 * 60)
/** A token bucket for each container, so that a loop of short tests can't exceed the rate either. */
const bucketFullAt = new WeakMap<Computer, Micros>()
const burstMax = 2_000
const rateMax = 500
const rateGap = ignoredGap(
  'option',
  'request rate',
  `kubarium: slowing down to a container's limit of ${rateMax} requests a second.\n`,
)

export interface LoadResult {
  readonly reply: NetworkResult<HttpResponse>
  readonly connection: TcpConnection
  /** Undefined if the lookup failed. */
  readonly address: string | undefined
}

/** A load test. Its times count from its start, and a `duration` or `timeout` of 0 means none. */
export interface Load {
  readonly url: ParsedUrl
  /** `headers` has lines such as `Accept: text/html`. The last one of a name wins. */
  readonly request: { method: string; headers: readonly string[]; body: string }
  readonly workers: number
  readonly duration?: Micros
  readonly timeout?: Micros
  readonly keepsConnections: boolean
  /** A Go client resolves for each connection, retries on a reused one, and stops gracefully. */
  readonly isGo: boolean
  /** Ends the test at once, and abandons its open requests. */
  readonly ended?: Future<unknown>
  /** Returns when a worker sends its next request. Undefined if it has sent its last. */
  dueAt(sentCount: number, lastSentAt: Micros, worker: number): Micros | undefined
  onResult(result: LoadResult, latency: Micros): void
}

export function* fail({ errors }: Process, text: string, code = 1): Task<number> {
  yield* errors.write(`${text}\n`)
  return code
}

export function* limitWorkers(process: Process, count: number): Task<number> {
  if (count > workersMax)
    yield* printGap(
      process,
      ignoredGap('option', '-c', `kubarium: -c is limited to ${workersMax}.\n`),
    )
  return Math.min(Math.floor(count), workersMax)
}

/** Runs a task beside the process's main one. */
export const fork = (task: Task<unknown>, step = task.next()): void =>
  step.done ? undefined : step.value.onDone(() => fork(task))

/** Takes a token from the container's bucket, and returns the time to wait for it. */
function reserveToken(computer: Computer): Micros {
  const fullAt = Math.max(bucketFullAt.get(computer) ?? 0, computer.now()) + seconds(1) / rateMax
  bucketFullAt.set(computer, fullAt)
  return fullAt - seconds(burstMax) / rateMax - computer.now()
}

/** Sends a worker's request, on the connection of its previous one if that is still open. */
function* send(process: Process, load: Load, previous?: LoadResult): Task<LoadResult> {
  const { computer, pid } = process
  const { url, request } = load
  const timeout = Math.min(Math.ceil(load.timeout || timeoutMax), timeoutMax)
  const kept = previous?.connection.isOpen ? previous.connection : undefined
  const known = kept || !load.isGo ? previous?.address : undefined
  const found = known ? undefined : yield* wait(computer.network.resolve(url.host, timeout))
  const address = found?.ok ? found.value[0] : known
  const connection = kept ?? computer.network.openConnection(pid)
  const length = request.body ? [`Content-Length: ${request.body.length}`] : []
  const lines = [`Host: ${hostHeader(url)}`, ...length, ...request.headers].join('\n')
  const tls = url.scheme === 'https' && { tls: url.host }
  const http = { ...request, path: url.path, headers: parseHeaders(lines), connection, ...tls }
  let reply: LoadResult['reply'] | undefined = found?.ok === false ? found : undefined
  reply ??= yield* wait(computer.network.http(address ?? '', url.port, http, timeout))
  if (reply.ok && tls && !reply.value.certificate) reply = { ok: false, fault: 'reset' }
  const isReusable = reply.ok && headerOf(reply.value, 'connection') !== 'close'
  if (!isReusable || !load.keepsConnections) connection.close()
  const isRetried =
    load.isGo && kept && request.method === 'GET' && !reply.ok && reply.fault === 'reset'
  return isRetried ? yield* send(process, load) : { reply, connection, address }
}

/** Runs the workers of `ab`, `hey` or `fortio`, and returns the time that they took. */
export function* sendLoad(process: Process, load: Load): Task<Micros> {
  const { computer, pid } = process
  const { ended = new Future<unknown>() } = load
  const startedAt = computer.now()
  let workerCount = load.workers
  let openCount = 0
  let isStopping = false
  let isLimited = false
  const stop = () => {
    isStopping = true
    if (openCount === 0) ended.resolve(undefined)
  }
  function* work(worker: number, result?: LoadResult): Task<void> {
    for (let sentCount = 0, lastSentAt = 0; !isStopping && !ended.done; sentCount++) {
      const dueAt = load.dueAt(sentCount, lastSentAt, worker)
      if (dueAt === undefined) break
      const delay = Math.round(dueAt) + startedAt - computer.now()
      if (delay > 0) yield* wait(computer.sleep(Math.min(delay, timeoutMax)))
      const pause = ended.done ? 0 : reserveToken(computer)
      if (pause > 0 && !isLimited) fork(printGap(process, rateGap))
      isLimited ||= pause > 0
      if (pause > 0) yield* wait(computer.sleep(pause))
      if (isStopping || ended.done) break
      lastSentAt = computer.now() - startedAt
      openCount++
      result = yield* send(process, load, result)
      openCount--
      if (!ended.done) load.onResult(result, computer.now() - startedAt - lastSentAt)
    }
    result?.connection.close()
    if (--workerCount === 0 || isStopping) stop()
  }
  computer.chargeMemory(load.workers * workerBytes, pid, true)
  if (load.isGo) process.handle('INT', stop)
  if (load.isGo && pid === 1) process.handle('TERM', () => process.exit(2))
  // A request that is due at the very end is still sent.
  if (load.duration) computer.sleep(Math.ceil(load.duration) + 1).onDone(stop)
  try {
    for (let worker = 0; worker < load.workers; worker++) fork(work(worker))
    yield* wait(ended)
    return Math.max(1, computer.now() - startedAt)
  } finally {
    ended.resolve(undefined)
    computer.chargeMemory(-load.workers * workerBytes, pid, true)
  }
}
