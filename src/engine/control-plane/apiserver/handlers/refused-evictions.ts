// The evictions that a budget has just refused, for the lab. The run never depends on them.
import type { MachineHost, ProcessEnv } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'

interface Refusal {
  readonly budget: string
  readonly until: Micros
}

const serviceName = 'refused evictions'
/** How long a refusal counts. `kubectl drain` tries again every 5 s. */
const refusalLifetime: Micros = seconds(15)

/** Returns an API server's refusals by the pod's UID, including some that have expired. */
export const refusedEvictionsOn = (host: Pick<MachineHost, 'find'>) =>
  host.find<Map<string, Refusal>>(serviceName)

export function recordRefusedEviction({ host, clock }: ProcessEnv, uid: string, budget: string) {
  if (!refusedEvictionsOn(host)) host.provide(serviceName, new Map())
  const refusals = refusedEvictionsOn(host)
  const now = clock.monotonic()
  for (const [other, { until }] of refusals ?? []) if (until <= now) refusals?.delete(other)
  refusals?.set(uid, { budget, until: now + refusalLifetime })
}
