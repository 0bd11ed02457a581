import type { MachineState } from '../../../lab/state'

const known = new WeakMap<readonly MachineState[], ReadonlyMap<string, MachineState>>()

/** Machines by name. Of one moment's machines there are thousands, and each asks for others. */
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
