import type { Simulation } from '../../sim/simulation'
import type { Ledger } from './ledger'

const elected = ['kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager'] as const

/** Checks LE1: at most one process of each leader-elected component acts as the leader. */
export function checkHolders(ledger: Ledger, sim: Simulation): void {
  for (const component of elected) {
    const leading = sim.machines.filter((machine) => {
      const process = machine.process(component)
      if (process?.status !== 'running') return false
      return (process.program.inspect?.() as { readonly leading: boolean } | undefined)?.leading
    })
    const what = () => `${component} leads on ${leading.map(({ id }) => id)}`
    ledger.demand(leading.length <= 1, 'LE1', what)
  }
}
