// The `podinfo` server: `cmd/podinfo/main.go` in stefanprodan/podinfo.

import {
  ignoredOptions,
  type OptionSupport,
  unsimulatedOptions,
} from '../../../api/machinery/not-simulated'
import { firstOf } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, PortService } from '../../net/network'
import type { Program } from '../../shell/process'
import { GoFlags, reportBindError, serveMux } from '../servers/go'
import { textResponse } from '../servers/http'
import { Server, simulateStartup } from '../servers/server'
import { isoTime } from '../servers/times'
import { type Podinfo, podinfoRoutes } from './routes'

export const podinfoFlags: OptionSupport = {
  simulated: `port port-metrics grpc-port grpc-service-name ui-color ui-message unhealthy unready
    random-error stress-memory host`,
  redundant: 'level cert-path',
}

/** podinfo keeps serving for this long after SIGTERM, while its endpoints are being removed. */
const drainTime = seconds(3)
/** The default of `--server-shutdown-timeout`, which counts from the signal. */
const shutdownTimeout = seconds(5)

export function podinfoServer(version: string): Program {
  return function* (process) {
    const { computer } = process
    // Each flag can also be set as a variable, such as `PODINFO_UI_COLOR`.
    const fromVariables = [...process.variables]
      .filter(([name]) => /^PODINFO_(?!SERVICE_|PORT$|PORT_\d|.*_(SERVICE_|PORT_\d))/.test(name))
      .filter(([, value]) => !value.startsWith('tcp://'))
      .map(([name, value]) => `--${name.slice(8).toLowerCase().replaceAll('_', '-')}=${value}`)
    const switches = 'h2c random-delay random-error unhealthy unready'
    const flags = new GoFlags([...fromVariables, ...process.args.slice(1)], switches)
    yield* simulateStartup(process, 16 + flags.number('stress-memory', 0), 20)
    const server = new Server(process)
    const log = (level: string, msg: string) =>
      server.printError(`${JSON.stringify({ level, ts: isoTime(computer.now()), msg })}\n`)
    const podinfo: Podinfo = {
      server,
      version,
      color: flags.text('ui-color', '#34577c'),
      message: flags.text('ui-message', `greetings from podinfo v${version}`),
      isHealthy: !flags.boolean('unhealthy'),
      isReady: !flags.boolean('unready'),
    }
    for (const [port, service] of listeners(podinfo, flags)) {
      if (port > 0 && !server.listen(port, service)) return yield* reportBindError(process, port)
    }
    log('info', 'Starting podinfo')
    const given = flags.names.filter((name) => !/^(false|0|\/|)$/.test(flags.text(name)))
    const ignored = unsimulatedOptions(given, podinfoFlags).map((name) => `--${name}`)
    const gap = ignoredOptions(ignored)
    if (gap) log('warn', process.computer.recordGap(gap))
    const shutDown = () => {
      podinfo.isHealthy = false
      podinfo.isReady = false
      log('info', 'Shutting down HTTP/HTTPS server')
      const deadline = computer.sleep(shutdownTimeout)
      computer.sleep(drainTime).onDone(() => {
        firstOf(server.finish(), deadline).onDone(() => server.exit(0))
      })
    }
    process.handle('TERM', shutDown)
    process.handle('INT', shutDown)
    return yield* server.run()
  }
}

/** Returns podinfo's ports with their handlers. Port 0 means that the listener is off. */
function listeners(podinfo: Podinfo, flags: GoFlags): readonly [number, PortService][] {
  const { computer } = podinfo.server.process
  const name = 'podinfo'
  const route = serveMux(podinfoRoutes(podinfo))
  const http = (request: HttpRequest, from: string) =>
    flags.boolean('random-error') && computer.random(3) === 0
      ? textResponse('', 500)
      : route(request, from)
  const services = ['', flags.text('grpc-service-name', name)]
  const checkHealth = (service: string) =>
    services.includes(service) ? 'SERVING' : 'SERVICE_UNKNOWN'
  return [
    [flags.number('port', 9898), { name, http }],
    [flags.number('port-metrics', 0), { name, http: route }],
    [flags.number('grpc-port', 0), { name, onMessage: ({ text }) => checkHealth(text) }],
  ]
}
