import { expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { LabState } from '#engine/lab/state'
import {
  cutCommands,
  restoreCutsCommands,
  restoreFaultsCommands,
} from '../../ui/commands/machines/network-restore'
import { scenario } from './scenario'

const machine = 'master-1'
const earlier: readonly LabCommand[] = [
  { type: 'slowLinks', machine, latency: '200ms', lossPermille: 10 },
  { type: 'splitNetwork', groups: [[machine], ['master-2', 'master-3']] },
  { type: 'isolate', machine: 'worker-2', direction: 'in' },
  { type: 'cutLink', from: 'worker-1', to: 'lb-1' },
]
const faults = (state: LabState) => restoreFaultsCommands(state, machine)

it.each<[LabCommand, (state: LabState) => LabCommand[]]>([
  [{ type: 'isolate', machine }, restoreCutsCommands],
  [{ type: 'cutLink', from: machine, to: 'lb-1' }, restoreCutsCommands],
  [{ type: 'splitNetwork', groups: [['master-2'], ['worker-1']] }, restoreCutsCommands],
  [{ type: 'healNetwork' }, cutCommands],
  [{ type: 'reconnect', machine }, faults],
  [{ type: 'healLink', from: machine, to: 'master-2' }, faults],
  [{ type: 'slowLinks', machine, latency: '1s' }, faults],
])('Undo of %j restores the cuts, the split and the latency', (command, undo) => {
  const c = scenario({ masters: 3, workers: 2 })
  const network = () => [c.state.split, c.state.machines.map(({ links }) => links)]
  for (const fault of earlier) c.perform(fault)
  const [before, inverse] = [network(), undo(c.state as LabState)]
  c.perform(command)
  expect(network()).not.toEqual(before)
  for (const step of inverse) c.perform(step)
  expect(network()).toEqual(before)
})
