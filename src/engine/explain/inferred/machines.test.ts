import { describe, expect, it } from 'vitest'
import type { Node, Pod } from '../../api/generated/core-v1'
import { machinesOfNodes, machinesOfPods } from './machines'

const node = (name: string, labels: object = {}, taints: readonly object[] = []): Node =>
  ({ metadata: { name, labels }, spec: { taints } }) as Node

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane'

describe('machinesOfNodes', () => {
  it.each([
    [{ [CONTROL_PLANE]: '' }, 'master'],
    [{ 'node-role.kubernetes.io/master': 'true' }, 'master'],
    [{ 'kubernetes.io/role': 'master' }, 'master'],
    [{ 'node-role.kubernetes.io/worker': '' }, 'worker'],
    [{ 'kubernetes.io/role': 'agent' }, 'worker'],
  ])('gives the labels %j the role %s', (labels, role) => {
    expect(machinesOfNodes([node('master-1', labels)])[0]?.role).toBe(role)
  })

  it.each([
    [CONTROL_PLANE, 'NoSchedule', undefined],
    ['CriticalAddonsOnly', 'NoExecute', undefined],
    [CONTROL_PLANE, 'PreferNoSchedule', true],
    ['node.kubernetes.io/unreachable', 'NoExecute', true],
    ['node.kubernetes.io/unschedulable', 'NoSchedule', true],
  ])('a master with the taint %s:%s has runsWorkloads %s', (key, effect, expected) => {
    const [machine] = machinesOfNodes([node('a', { [CONTROL_PLANE]: '' }, [{ key, effect }])])
    expect(machine?.runsWorkloads).toBe(expected)
  })

  it("doesn't infer power from a Node that stopped reporting", () => {
    const silent = { ...node('a'), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }
    expect(machinesOfNodes([silent])).toMatchObject([{ power: 'unknown', processes: [] }])
  })

  it('sorts the numbers in names by value', () => {
    const names = ['ip-10-0-9-7.internal', 'ip-10-0-9-31.internal', 'ip-10-0-143-2.internal', 'w']
    const machines = machinesOfNodes(names.toReversed().map((name) => node(name)))
    expect(machines.map(({ id }) => id)).toEqual(names)
  })
})

it('machinesOfPods returns each node that a pod names once', () => {
  const pods = [['b', '10.0.0.2'], ['a'], ['b'], []].map(
    ([nodeName, hostIP]) => ({ spec: { nodeName }, status: { hostIP } }) as Pod,
  )
  expect(machinesOfPods(pods).map(({ id, ip }) => `${id} ${ip}`)).toEqual(['a ', 'b 10.0.0.2'])
})
