// The kubelet's client of a CSI driver's node service: `csiDriverClient` in pkg/volume/csi.
import {
  type CsiNodeService,
  type CsiResult,
  csiErrorText,
  findCsiNode,
  pluginRegistry,
} from '../../../client/csi-node'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'

const csiTimeout: Micros = minutes(2)
const deadlineExceeded = { code: 'DeadlineExceeded', message: 'context deadline exceeded' }

/** Returns the error for a driver that has not registered. Undefined if it has. */
export function checkRegistered({ host }: ProcessEnv, driver: string): string | undefined {
  if (pluginRegistry(host).drivers.has(driver)) return undefined
  return `driver name ${driver} not found in the list of registered CSI drivers`
}

/** Calls a driver. Returns the error, or undefined on success. */
export function* callDriver(
  env: ProcessEnv,
  driver: string,
  call: (service: CsiNodeService) => Future<CsiResult>,
): Task<string | undefined> {
  const service = findCsiNode(env.host, driver)
  if (!service) {
    const dial = `dial unix /var/lib/kubelet/plugins/${driver}/csi.sock: connect: connection refused`
    const message = `connection error: desc = "transport: Error while dialing: ${dial}"`
    return csiErrorText({ code: 'Unavailable', message })
  }
  const response = new Future<CsiResult>()
  const expire = () => response.resolve({ ok: false, ...deadlineExceeded })
  const timer = env.clock.after(csiTimeout, expire, 'kubelet.csi')
  call(service).onDone((result) => response.resolve(result))
  const result = yield* wait(response)
  timer.cancel()
  return result.ok ? undefined : csiErrorText(result)
}
