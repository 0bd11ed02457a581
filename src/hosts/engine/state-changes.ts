import type { LabState, MachineState } from '../../lab/state'
import type { StateChange } from './protocol'

/**
 * Computes the difference between successive lab states, so that only changed machines and request
 * counts are sent to the page.
 */
export class StateChanges {
  #sent: readonly MachineState[] = []
  #sentRequests: LabState['requests']

  since(state: LabState): StateChange {
    const { requests, ...rest } = state
    const isKept = requests !== undefined && requests === this.#sentRequests
    this.#sentRequests = requests
    return isKept ? { ...this.#diffMachines(rest), keepsRequests: true } : this.#diffMachines(state)
  }

  #diffMachines({ machines, ...state }: LabState): StateChange {
    const before = this.#sent
    this.#sent = machines
    if (machines === before) return { state, machines: [] }
    const unchanged = new Set(before)
    const changed = machines.filter((machine) => !unchanged.has(machine))
    const isSameSet =
      machines.length === before.length &&
      machines.every(({ id }, index) => id === before[index]?.id)
    if (isSameSet) return { state, machines: changed }
    return { state, machines: changed, names: machines.map(({ id }) => id) }
  }
}

/** Applies a change to the previous lab state. Unchanged parts keep their object identity. */
export function applyStateChange(before: LabState | undefined, change: StateChange): LabState {
  const state = change.keepsRequests
    ? { ...change.state, requests: before?.requests }
    : change.state
  const old = before?.machines ?? []
  if (change.machines.length === 0 && !change.names) return { ...state, machines: old }
  const byName = new Map(old.map((machine) => [machine.id, machine]))
  for (const machine of change.machines) byName.set(machine.id, machine)
  const names = change.names ?? old.map(({ id }) => id)
  return { ...state, machines: names.flatMap((name) => byName.get(name) ?? []) }
}
