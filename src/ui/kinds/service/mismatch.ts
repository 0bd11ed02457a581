import type { MachineState } from '#engine/lab/state'
import { formatCount, pluralize } from '../../base/words'
import type { Mismatch } from '../kind'
import { reachOf } from '../machine/reach'
import type { ServiceEndpoint } from './endpoints'

/**
 * Returns a mismatch if a Service has ready endpoints on machines that are off or isolated, and
 * otherwise undefined.
 */
export function serviceMismatch(
  endpoints: readonly ServiceEndpoint[],
  machines: readonly MachineState[],
): Mismatch | undefined {
  const dead = new Map<string, string>()
  for (const machine of machines) {
    if (machine.power === 'off') dead.set(machine.id, 'off')
    else if (reachOf(machine, machines).kind === 'nobody') dead.set(machine.id, 'cut off')
  }
  const lost = endpoints.filter(({ ready, node }) => ready && node !== undefined && dead.has(node))
  const first = lost[0]
  if (!first) return undefined
  const ready = endpoints.filter((endpoint) => endpoint.ready).length
  const word = dead.get(first.node ?? '')
  return {
    reported: `${formatCount(ready, 'endpoint')} ${pluralize(ready, 'is')} ready.`,
    actual: `${lost.length} of them ${pluralize(lost.length, 'is')} on ${first.node}, which is ${word}. Requests to ${lost.length === 1 ? 'it' : 'them'} fail.`,
  }
}
