import type { LabState, MachineState } from '#engine/lab/state'
import type { StateChange } from './protocol'

/** The large fields that keep their identity while they don't change. */
const keptFields = ['requests', 'diagnosis', 'browser', 'webPage', 'clusterRequest'] as const

/** Computes the difference between successive lab states, so that only changes are sent to the page. */
export class StateChanges {
  #sent: readonly MachineState[] = []
  #last: LabState | undefined

  since(state: LabState): StateChange {
    const kept = keptFields.filter((field) => state[field] && state[field] === this.#last?.[field])
    this.#last = state
    if (kept.length === 0) return this.#diffMachines(state)
    const rest = { ...state }
    for (const field of kept) delete rest[field]
    return { ...this.#diffMachines(rest), kept }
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
  const state = { ...change.state }
  for (const field of change.kept ?? []) Object.assign(state, { [field]: before?.[field] })
  const old = before?.machines ?? []
  if (change.machines.length === 0 && !change.names) return { ...state, machines: old }
  const byName = new Map(old.map((machine) => [machine.id, machine]))
  for (const machine of change.machines) byName.set(machine.id, machine)
  const names = change.names ?? old.map(({ id }) => id)
  return { ...state, machines: names.flatMap((name) => byName.get(name) ?? []) }
}
