import type { LabCommand } from '#engine/lab/commands/commands'
import type { LabState, LinkState, MachineState } from '#engine/lab/state'
import { cutLinks } from '../../kinds/machine/reach'
import { isAcross } from '../../kinds/machine/split'

/**
 * Returns the lab commands that bring the cut links and the split back to `state`. They don't
 * change added latency or packet loss.
 */
export function restoreCutsCommands(state: LabState | undefined): LabCommand[] {
  return [{ type: 'healNetwork' }, ...cutCommands(state)]
}

/** Returns the lab commands that make the split of `state`, and cut its other cut links. */
export function cutCommands(state: LabState | undefined): LabCommand[] {
  const { machines = [], split } = state ?? {}
  const cuts = new Map(machines.map((machine) => [machine.id, new Set(cutLinks(machine))]))
  const isCutOff = (id: string, direction: 'in' | 'out') =>
    [...cuts].every(
      ([other, to]) => other === id || (direction === 'in' ? to.has(id) : cuts.get(id)?.has(other)),
    )
  const [noInput, noOutput] = (['in', 'out'] as const).map(
    (direction) => new Set([...cuts.keys()].filter((id) => isCutOff(id, direction))),
  ) as [Set<string>, Set<string>]
  const isCovered = (from: string, to: string) =>
    noOutput.has(from) || noInput.has(to) || isAcross(split, from, to)
  return [
    ...(split ? [{ type: 'splitNetwork', groups: split } as const] : []),
    ...[...noInput].map((machine): LabCommand => ({ type: 'isolate', machine, direction: 'in' })),
    ...[...noOutput].map((machine): LabCommand => ({ type: 'isolate', machine, direction: 'out' })),
    ...[...cuts].flatMap(([from, targets]) =>
      [...targets]
        .filter((to) => !isCovered(from, to))
        .map((to): LabCommand => ({ type: 'cutLink', from, to })),
    ),
  ]
}

const isSlowed = ({ extraLatencyMicros, lossPermille }: LinkState): boolean =>
  Boolean(extraLatencyMicros || lossPermille)

/**
 * Returns the lab commands that bring all faults of the network back to `state`, after a command
 * that changed the latency or packet loss of `machine`'s links.
 */
export function restoreFaultsCommands(state: LabState | undefined, machine: string): LabCommand[] {
  const machines = state?.machines ?? []
  // `slowLinks` slows all links of a machine, whereas its peers have one slow link each.
  const slowdownOf = ({ id, links }: MachineState): LabCommand[] => {
    const slowed = links.filter(isSlowed)
    const [first] = slowed
    if (!first || slowed.length * 2 < machines.length) return []
    const { extraLatencyMicros = 0, lossPermille = 0 } = first
    const latency = `${extraLatencyMicros / 1000}ms`
    return [{ type: 'slowLinks', machine: id, latency, lossPermille }]
  }
  return [{ type: 'reconnect', machine }, ...machines.flatMap(slowdownOf), ...cutCommands(state)]
}
