import type { Simulation } from '#engine/sim/simulation'
import type { InvariantReporter } from './reporter'

const leaderElectedComponents = [
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
] as const

/** Checks LE1: at most one process of each leader-elected component acts as the leader. */
export function checkSingleLeader(reporter: InvariantReporter, sim: Simulation): void {
  for (const component of leaderElectedComponents) {
    const leading = sim.machines.filter((machine) => {
      const process = machine.process(component)
      if (process?.status !== 'running') return false
      return (process.program.inspect?.() as { readonly leading: boolean } | undefined)?.leading
    })
    const message = () => `${component} leads on ${leading.map(({ id }) => id)}`
    reporter.assert(leading.length <= 1, 'LE1', message)
  }
}
