import type { MachineState } from '../../../lab/state'

const known = new WeakMap<readonly MachineState[], ReadonlyMap<string, MachineState>>()

/**
 * Returns the machines indexed by name. The index is cached per array, because each of thousands of
 * machines may look up others.
 */
export function machinesByName(
  machines: readonly MachineState[],
): ReadonlyMap<string, MachineState> {
  let found = known.get(machines)
  if (!found) {
    found = new Map(machines.map((machine) => [machine.id, machine]))
    known.set(machines, found)
  }
  return found
}
