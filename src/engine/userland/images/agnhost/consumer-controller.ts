import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { readResolverSettings } from '../../shell/programs/network/addresses'
import { formatDialError, GoFlags, reportBindError } from '../servers/go'
import { errorResponse, pathOf, queryOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'

const requestTimeout = seconds(30)
const requestsMax = 1_000

/**
 * The query parameters and response messages of resource-consumer-controller for one kind of load:
 * CPU, memory or a custom metric.
 */
interface Consumption {
  /**
   * The query parameter for the total load to generate. The controller's requests to the
   * resource-consumer pods use the same parameter name.
   */
  readonly amountParameter: string
  /**
   * The query parameter for how much of the total load each request to a resource-consumer pod
   * generates.
   */
  readonly portionParameter: string
  readonly formatPlan: (count: number, portion: number, remainder: number) => string
  readonly formatResult: (amount: number, metric: string) => string
}

const planFormatter = (unit: string) => (count: number, portion: number, remainder: number) =>
  `sending ${count} requests to consume ${portion} ${unit} each and 1 request to consume ${remainder} ${unit}`

const consumptions: { readonly [path: string]: Consumption } = {
  '/ConsumeCPU': {
    amountParameter: 'millicores',
    portionParameter: 'requestSizeMillicores',
    formatPlan: planFormatter('millicores'),
    formatResult: (amount) => `Consumed ${amount} millicores`,
  },
  '/ConsumeMem': {
    amountParameter: 'megabytes',
    portionParameter: 'requestSizeMegabytes',
    formatPlan: planFormatter('MB'),
    formatResult: (amount) => `Consumed ${amount} megabytes`,
  },
  '/BumpMetric': {
    amountParameter: 'delta',
    portionParameter: 'requestSizeMetrics',
    formatPlan: (count, portion, remainder) =>
      `sending ${count} requests to bump custom metric by ${portion} each and 1 request to bump by ${remainder}`,
    formatResult: (amount, metric) => `Bumped metric ${metric} by ${amount}`,
  },
}

/**
 * `agnhost resource-consumer-controller`: splits a requested load into several requests to the
 * consumer Service, which spreads them across its pods.
 */
export function* consumerController(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('port', 8080)
  const name = flags.text('consumer-service-name', 'resource-consumer')
  const namespace = flags.text('consumer-service-namespace', 'default')
  const domain = readResolverSettings(process.files)
    .search.find((suffix) => suffix.startsWith('svc.'))
    ?.slice(4)
  const host = `${name}.${namespace}.svc.${domain ?? 'cluster.local'}`
  const target = { host, port: flags.number('consumer-port', 8080) }
  const server = new Server(process)
  const http = (request: HttpRequest) => distributeLoad(process, request, target)
  if (!server.listen(port, { name: 'consumer-controller', http }))
    return yield* reportBindError(process, port)
  return yield* server.run()
}

function distributeLoad(
  { computer }: Process,
  request: HttpRequest,
  { host, port }: { readonly host: string; readonly port: number },
): HttpResponse | Future<HttpResponse> {
  if (request.method !== 'POST') return errorResponse('Bad request. Not a POST request')
  const path = pathOf(request)
  const consumption = consumptions[path]
  if (!consumption) return errorResponse('unknown function', 404)
  const query = queryOf(request)
  const [duration = '', metric = ''] = [query.get('durationSec'), query.get('metric')]
  const numericArgs = [
    duration,
    ...[consumption.amountParameter, consumption.portionParameter].map((key) => query.get(key)),
  ]
  if (numericArgs.some((text) => !text) || (path === '/BumpMetric' && metric === ''))
    return errorResponse('not given function argument')
  const [, amount = 0, portion = 0] = numericArgs.map((text) =>
    /^-?\d+$/.test(text ?? '') ? Number(text) : Number.NaN,
  )
  if (Number.isNaN(Number(duration)) || Number.isNaN(amount) || !(portion > 0))
    return errorResponse('incorrect function argument')
  const count = Math.min(requestsMax, Math.max(0, Math.floor(amount / portion)))
  const remainder = amount - count * portion
  const amounts = [...Array<number>(count).fill(portion), ...(remainder > 0 ? [remainder] : [])]
  let text = `RC manager: ${consumption.formatPlan(count, portion, remainder)}\n`
  const response = new Future<HttpResponse>()
  let pending = amounts.length
  const finish = () => {
    if (pending === 0) response.resolve(textResponse(text))
  }
  finish()
  for (const part of amounts) {
    const body = `${consumption.amountParameter}=${part}&durationSec=${duration}${metric && `&metric=${metric}`}`
    const headers = { host: `${host}:${port}`, 'content-type': 'application/x-www-form-urlencoded' }
    computer.network
      .http(host, port, { method: 'POST', path, headers, body }, requestTimeout)
      .onDone((outcome) => {
        text += outcome.ok
          ? `${consumption.formatResult(part, metric)}\n`
          : `Failed to connect to consumer: Post "http://${host}:${port}${path}": ${formatDialError(outcome.fault, host, port)}\n`
        pending--
        finish()
      })
  }
  return response
}
