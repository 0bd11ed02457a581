import { workersMax } from '../../lab/spec/spec'
import type { Machine, MachineSpec } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { workerNumberMax } from '../addresses'
import { type MachineDeps, type WorkerOptions, workerMachine } from './machines'

export const isWorker = ({ spec }: Machine): boolean => spec.role === 'worker'

/** The number of the next worker. Removed workers count too, so that no name is reused. */
export const nextWorkerNumber = (sim: Simulation): number =>
  sim.everyMachine.filter(isWorker).length + 1

/**
 * Builds the machine spec of the next worker. Returns an error message if the cluster can't take
 * another.
 */
export function nextWorker(
  sim: Simulation,
  deps: MachineDeps,
  options: WorkerOptions = {},
): MachineSpec | string {
  if (sim.machines.filter(isWorker).length >= workersMax) {
    return `there are ${workersMax} workers already: no more are possible`
  }
  const number = nextWorkerNumber(sim)
  if (number > workerNumberMax) return 'all addresses for workers have been used up'
  return workerMachine(sim, deps, number, options)
}
