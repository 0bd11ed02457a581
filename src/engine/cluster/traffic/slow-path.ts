import { hasGrade } from '../../lab/diagnosis/slowness'
import type { Hop } from '../../lab/traffic/hops'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'

/**
 * Returns the machine whose slow or lossy links explain a request's timeout. Undefined if the request
 * passed none, or if it met a cut link or a machine without power.
 */
export function slowMachineOn(sim: Simulation, hops: readonly Hop[]): string | undefined {
  const isSlow = (from: Machine, to: Machine) => hasGrade(sim.links.fault(from, to), 'severe')
  const slowLinkCount = (from: Machine) => sim.machines.filter((to) => isSlow(from, to)).length
  const client = () => sim.machines.find(({ spec }) => (spec.role ?? 'client') === 'client')
  let found: Machine | undefined
  for (const hop of hops) {
    if (hop.type !== 'wire' || hop.machine === 'outside') continue
    const [from, to] = [sim.machine(hop.machine) ?? client(), sim.machine(hop.to)]
    if (!from || !to?.alive) return undefined
    if (sim.links.fault(from, to)?.cut || sim.links.fault(to, from)?.cut) return undefined
    if (isSlow(from, to)) found = slowLinkCount(from) > slowLinkCount(to) ? from : to
  }
  return found?.id
}
