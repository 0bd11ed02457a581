// Reads the state of the cloud's routes, for the diagnosis and for `settle`.
import { providerName } from '../../add-ons/cloud/provider/api'
import { kernelNetwork } from '../../node/network/kernel'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'

/** Whether a machine is on, and its pods lack the route that they need at the provider. */
export const lacksRoute = (machine: Machine | undefined): boolean =>
  !!machine?.alive && kernelNetwork(machine.host(machine.bootOwner)).routes.isUnrouted(machine.id)

/** Whether packets pass both ways between a machine that is on and the provider. */
export function reachesProvider(sim: Simulation, id: string): boolean {
  const [machine, provider] = [sim.machine(id), sim.machine(providerName)]
  if (!machine || !provider) return false
  return sim.links.canDeliver(machine, provider) && sim.links.canDeliver(provider, machine)
}
