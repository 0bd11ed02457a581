import type { TypedLineResult } from '../../lab/commands'
import { millis, seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'

/** How long a command line may run, in virtual time. */
const patience = seconds(600)
const lookEvery = millis(10)

/**
 * A user at the cluster's workstation. `type` runs a command line, advancing time until the shell
 * prompt returns.
 */
export function workstationAt({ cluster }: Scenario): { type(line: string): TypedLineResult } {
  return {
    type(line) {
      let answer: ReturnType<typeof cluster.type> = 'nothing was typed'
      cluster.sim.inject('workstation.type', () => {
        answer = cluster.type({ session: 'test', line })
      })
      const typed = answer as ReturnType<typeof cluster.type>
      if (typeof typed === 'string') throw new Error(typed)
      const until = cluster.sim.now + patience
      while (!typed.value) {
        if (cluster.sim.now > until)
          throw new Error(`the shell prompt did not return after: ${line}`)
        cluster.sim.runUntil(cluster.sim.now + lookEvery)
      }
      return typed.value
    },
  }
}
