import type { MachineState } from '#engine/lab/state'

/**
 * Caches the index by name, keyed weakly by the array of machines. Without this cache, one lookup
 * per machine is quadratic: 49 ms instead of 0.6 ms for as many machines as `bench:page nodes-500`
 * has.
 */
const machineIndexCache = new WeakMap<readonly MachineState[], ReadonlyMap<string, MachineState>>()

export function machinesByName(
  machines: readonly MachineState[],
): ReadonlyMap<string, MachineState> {
  let found = machineIndexCache.get(machines)
  if (!found) {
    found = new Map(machines.map((machine) => [machine.id, machine]))
    machineIndexCache.set(machines, found)
  }
  return found
}
