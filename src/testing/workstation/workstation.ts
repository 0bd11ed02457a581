import type { TypedLineResult } from '../../lab/commands'
import { millis, seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'

/** How long a command line may run, in virtual time. */
const lineTimeout = seconds(600)
const pollInterval = millis(10)

/**
 * A user at the cluster's workstation. `type` runs a command line, advancing time until the shell
 * prompt returns.
 */
export function workstationAt({ cluster }: Scenario): { type(line: string): TypedLineResult } {
  return {
    type(line) {
      let result: ReturnType<typeof cluster.type> = 'nothing was typed'
      cluster.sim.inject('workstation.type', () => {
        result = cluster.type({ session: 'test', line })
      })
      const typed = result as ReturnType<typeof cluster.type>
      if (typeof typed === 'string') throw new Error(typed)
      const deadline = cluster.sim.now + lineTimeout
      while (!typed.value) {
        if (cluster.sim.now > deadline)
          throw new Error(`the shell prompt did not return after: ${line}`)
        cluster.sim.runUntil(cluster.sim.now + pollInterval)
      }
      return typed.value
    },
  }
}
