// The server of `test/images/resource-consumer`, which uses CPU and memory on request.
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { GoFlags, goLog, reportBindError, unsimulatedGoFlags } from '../servers/go'
import { errorResponse, pathOf, queryOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'
import { cpuWorker, memoryWorker, startWorker, type Worker } from './stress-workers'

/** The most custom metrics that the server keeps. */
const metricsMax = 1_000

export function* resourceConsumer(process: Process): Task<number> {
  const args = process.args.slice(1)
  yield* reportUnsimulated(process, unsimulatedGoFlags(args, ['port']))
  const port = new GoFlags(args).number('port', 8080)
  const server = new Server(process)
  const metrics = new Map<string, number>()
  const http = (request: HttpRequest) => handle(server, metrics, request)
  if (!server.listen(port, { name: 'resource-consumer', http })) {
    return yield* reportBindError(process, port)
  }
  server.exitOnSignal(['TERM', 'INT'], 2)
  return yield* server.run()
}

/** The parameter that has the amount, by path. */
const amountNames: ReadonlyMap<string, string> = new Map([
  ['/ConsumeCPU', 'millicores'],
  ['/ConsumeMem', 'megabytes'],
  ['/BumpMetric', 'delta'],
])

function handle(server: Server, metrics: Map<string, number>, request: HttpRequest): HttpResponse {
  const path = pathOf(request)
  if (path === '/metrics') return textResponse([...metrics].map(formatMetric).join(''))
  if (request.method !== 'POST') return errorResponse('Bad request. Not a POST request')
  const amountName = amountNames.get(path)
  if (!amountName) return errorResponse(`unknown function: ${path}`, 404)
  const query = queryOf(request)
  const [amount, duration] = [query.get(amountName), query.get('durationSec')]
  const metric = path === '/BumpMetric' ? query.get('metric') : undefined
  if (!amount || !duration || (path === '/BumpMetric' && !metric)) {
    return errorResponse('not given function argument')
  }
  const amountPattern = metric ? /^-?\d{1,9}(\.\d+)?$/ : /^\d{1,9}$/
  if (!amountPattern.test(amount) || !/^\d{1,8}$/.test(duration)) {
    return errorResponse('incorrect function argument')
  }
  const timeUp = server.process.computer.sleep(seconds(Number(duration)))
  if (metric) {
    const add = (delta: number) => metrics.set(metric, (metrics.get(metric) ?? 0) + delta)
    if (metrics.size >= metricsMax && !metrics.has(metric)) return errorResponse('too many metrics')
    add(Number(amount))
    timeUp.onDone(() => add(-Number(amount)))
  } else {
    goLog(server, `${path.slice(1)} ${amountName}: ${amount}, durationSec: ${duration}`)
    const worker = startWorker(server.process, workerFor(path, Number(amount), duration))
    timeUp.onDone(() => worker?.kill())
  }
  const lines = [path.slice(1), metric && `${metric} metric`, `${amount} ${amountName}`]
  return textResponse(`${lines.filter(Boolean).join('\n')}\n${duration} durationSec\n`)
}

const formatMetric = ([name, value]: readonly [string, number]): string =>
  `# HELP ${name} info message.\n# TYPE ${name} gauge\n${name} ${value.toFixed(6)}\n`

function workerFor(path: string, amount: number, duration: string): Worker {
  if (path === '/ConsumeCPU') {
    const args = ['./consume-cpu/consume-cpu', `-millicores=${amount}`, `-duration-sec=${duration}`]
    // The program has one thread, so one request uses at most one CPU.
    return { program: cpuWorker(Math.min(1, amount / 1000)), args }
  }
  const args = ['stress', '-m', '1', '--vm-bytes', `${amount}M`, '--vm-hang', '0', '-t', duration]
  return { program: memoryWorker(amount * 2 ** 20, Number.POSITIVE_INFINITY), args }
}
