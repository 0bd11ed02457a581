import { Future } from '../../../sim/task'
import type { HttpResponse } from '../../../userland/net/network'
import type { UnixProcess } from '../../../userland/shell/running-process'
import type { ContainerCpu } from './container-cpu'

interface ServerCpu {
  readonly cpu: ContainerCpu
  /** The listening process. Undefined for a native program, such as CoreDNS. */
  readonly process: UnixProcess | undefined
}

/**
 * Calls a server's request handler, and holds its response back until the request has had its CPU
 * time. `server` is undefined outside containers, where requests take no CPU time.
 */
export function serveOnCpu<T extends HttpResponse | string>(
  server: ServerCpu | undefined,
  handle: () => Future<T> | T,
): Future<T> | T {
  if (!server) return handle()
  const response = handle()
  if (!(response instanceof Future)) return delay(server, response)
  const delayed = new Future<T>()
  response.onDone((value) => {
    const ready = delay(server, value)
    if (ready instanceof Future) ready.onDone(() => delayed.resolve(value))
    else delayed.resolve(value)
  })
  return delayed
}

function delay<T extends HttpResponse | string>(
  { cpu, process }: ServerCpu,
  response: T,
): Future<T> | T {
  const time = cpu.requestTime + (typeof response === 'string' ? 0 : (response.cpuTime ?? 0))
  const served = cpu.serve(time)
  if (!served) {
    process?.addRequestTime(time)
    return response
  }
  const delayed = new Future<T>()
  served.onDone(() => {
    process?.addRequestTime(time)
    delayed.resolve(response)
  })
  return delayed
}
