import { expect, it } from 'vitest'
import type { Node } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { machineSteps } from './next'

const machine = (id: string, state?: 'cut' | 'slow') =>
  ({
    id,
    role: 'worker',
    power: 'on',
    links: state ? ['a', 'b'].map((to) => ({ to, state })) : [],
  }) as unknown as MachineState
const cordoned = { metadata: { name: 'x' }, spec: { unschedulable: true } } as Node
const taints = [{ key: 'node.cloudprovider.kubernetes.io/uninitialized', effect: 'NoSchedule' }]
const uninitialized = { metadata: { name: 'x' }, spec: { taints }, status: {} } as Node

it.each([
  ['nothing', undefined, machine('x'), []],
  ['a cut', undefined, machine('x', 'cut'), [/stays cut until you restore it/]],
  ['slow links', undefined, machine('x', 'slow'), [/stays slow/]],
  ['a cordon', cordoned, machine('x'), [/until you uncordon it/]],
  ['a provider that is slow', uninitialized, machine('x'), [/cloud-controller-manager has init/]],
  ['a power failure', undefined, { ...machine('x'), power: 'off' } as const, [/power it on/]],
])('lists the next steps for a machine with %s', (_name, node, state, steps) => {
  const machines = [state, machine('a'), machine('b')]
  const found = machineSteps({ machine: state, machines, node, nodeReady: 'True' })
  expect(found).toHaveLength(steps.length)
  for (const [index, step] of steps.entries()) expect(found[index]).toMatch(step)
})

it('does not call a machine slow because two of its peers are', () => {
  const peer = machine('x', 'slow')
  const machines = [peer, ...['a', 'b', 'c', 'd'].map((id) => machine(id))]
  expect(machineSteps({ machine: peer, machines, node: undefined, nodeReady: 'True' })).toEqual([])
})
