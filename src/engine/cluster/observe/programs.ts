import type { ElectionState } from '../../client/leader-election'
import type { Inspectors } from '../../control-plane/controllers/context'
import type { ControllerManagerProcess } from '../../control-plane/controllers/controller-manager'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Machine } from '../../sim/machine'
import type { MachineProcess } from '../../sim/process'
import type { Simulation } from '../../sim/simulation'
import { masterNames } from '../addresses'

/**
 * Returns the component instance, such as the kubelet, that a machine's process runs. Undefined
 * unless the process is running.
 */
export function programOf<T>(machine: Machine | undefined, name: string): T | undefined {
  const process = machine?.process(name)
  return process?.status === 'running' ? (process.program as T) : undefined
}

/** Undefined unless the leader-elected component `name` is running on the machine. */
export function electionOf(machine: Machine | undefined, name: string): ElectionState | undefined {
  return programOf<MachineProcess>(machine, name)?.inspect?.() as ElectionState | undefined
}

/** Returns the inspectors of the leading controller manager. Empty while there is no leader. */
export function leaderInspectors(sim: Simulation, spec: ClusterSpec): Inspectors {
  const name = 'kube-controller-manager'
  const masters = masterNames(spec).map((master) => sim.machine(master))
  const leader = masters.find((master) => electionOf(master, name)?.leading)
  return programOf<ControllerManagerProcess>(leader, name)?.inspectors ?? {}
}
