// podinfo's `podcli`, which its probes run: `cmd/podcli/check.go`.

import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { parseUrl } from '../../net/url'
import type { Process, Program } from '../../shell/process'
import { parseDuration } from '../../shell/programs/system/sleep'
import { printGap } from '../servers/gaps'
import { formatDialError, GoFlags } from '../servers/go'
import { isoTime } from '../servers/times'

export function podcli(version: string): Program {
  return function* (process) {
    const flags = new GoFlags(process.args.slice(1), 'tls')
    const [command, protocol = '', address] = flags.rest
    if (command === 'version') {
      yield* process.print(`${version}\n`)
      return 0
    }
    if (command !== 'check' || !/^(http|tcp|grpc)$/.test(protocol) || address === undefined) {
      yield* printGap(
        process,
        refusedGap(
          'program',
          process.args.slice(0, 3).join(' '),
          'Kubarium simulates only "podcli version" and "podcli check http|tcp|grpc ADDRESS"\n',
        ),
      )
      return 1
    }
    const duration = (name: string, defaultSeconds: number): Micros =>
      parseDuration(flags.text(name)) ?? seconds(defaultSeconds)
    const check = { protocol, address, flags, timeout: duration('timeout', 5) }
    for (let retries = flags.number('retry', 0); ; retries--) {
      const error = yield* runCheck(process, check)
      const result = `check ${error ? 'failed' : 'succeed'}\t${JSON.stringify({ address, error })}`
      yield* process.errors.write(`${isoTime(process.computer.now())}\tINFO\t${result}\n`)
      if (!error) return 0
      if (retries <= 0) return 1
      yield* wait(process.computer.sleep(Math.max(duration('delay', 1), seconds(0.01))))
    }
  }
}

interface Check {
  readonly protocol: string
  readonly address: string
  readonly flags: GoFlags
  readonly timeout: Micros
}

/** Returns the check's error. Undefined if it passed. */
function* runCheck({ computer }: Process, check: Check): Task<string | undefined> {
  const { protocol, address, flags, timeout } = check
  const url = parseUrl(address.includes('://') ? address : `http://${address}`)
  if (!url) return `invalid address ${address}`
  const { host, port, path } = url
  if (protocol !== 'http') {
    const connected = yield* wait(computer.network.connect(host, port, timeout))
    return connected.ok ? undefined : formatDialError(connected.fault, host, port)
  }
  const method = flags.text('method', 'GET')
  const request = { method, path, headers: { host: `${host}:${port}` }, body: flags.text('body') }
  const response = yield* wait(computer.network.http(host, port, request, timeout))
  if (!response.ok) return formatDialError(response.fault, host, port)
  return response.value.status < 400 ? undefined : `status code ${response.value.status}`
}
