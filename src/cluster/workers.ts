import { workersMax } from '../lab/spec'
import type { Machine, MachineSpec } from '../sim/machine'
import type { Simulation } from '../sim/simulation'
import { workerNumberMax } from './addresses'
import { type Blueprint, type WorkerWish, workerMachine } from './machines'

export const isWorker = ({ spec }: Machine): boolean => spec.role === 'worker'

/** What the next worker would be; a text says why there can be none. */
export function nextWorker(
  sim: Simulation,
  blueprint: Blueprint,
  wish: WorkerWish = {},
): MachineSpec | string {
  if (sim.machines.filter(isWorker).length >= workersMax) {
    return `there are ${workersMax} workers already: no more are possible`
  }
  // Also those that are gone: no name comes twice.
  const number = sim.everyMachine.filter(isWorker).length + 1
  if (number > workerNumberMax) return 'all addresses for workers have been used up'
  return workerMachine(sim, blueprint, number, wish)
}
