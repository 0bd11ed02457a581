import { describe, expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { InspectedDecision } from '#engine/lab/inspections/inspection'
import { podRequests } from '../machine/capacity'
import { decisionSentence, neededChanges } from './scheduling'

function node(spec: object = {}, labels: object = {}): Node {
  return {
    metadata: { name: 'worker-1', labels },
    spec,
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
  } as unknown as Node
}

function pod(spec: object, requests: object = {}): Pod {
  return {
    metadata: { name: 'p' },
    spec: { containers: [{ name: 'c', resources: { requests } }], ...spec },
  } as unknown as Pod
}

function rejectedBy(plugin: string, ...reasons: readonly string[]): InspectedDecision {
  return {
    at: 0,
    nodes: 1,
    evaluated: 1,
    feasible: 0,
    rejectedBy: { [plugin]: 1 },
    rejected: [{ node: 'worker-1', plugin, reasons }],
    scores: [],
  }
}

const FIT = 'NodeResourcesFit'
type Case = readonly [string, InspectedDecision, Pod, Node, readonly Pod[], readonly string[]]
const cases: readonly Case[] = [
  [
    'a node that is too full',
    rejectedBy(FIT, 'Insufficient cpu'),
    pod({}, { cpu: '3' }),
    node(),
    [pod({}, { cpu: '2500m' })],
    ['needs 1.5 cpu more (3 cpu requested, 1.5 of 4 free)'],
  ],
  [
    'a node that is too small',
    rejectedBy(FIT, 'Insufficient cpu'),
    pod({}, { cpu: '6' }),
    node(),
    [],
    ['is too small: 6 cpu requested, 4 in total'],
  ],
  [
    'memory',
    rejectedBy(FIT, 'Insufficient memory'),
    pod({}, { memory: '6Gi' }),
    node(),
    [pod({}, { memory: '4Gi' })],
    ['needs 2 GiB memory more (6 GiB memory requested, 4 GiB of 8 GiB free)'],
  ],
  [
    'a node that has room by now',
    rejectedBy(FIT, 'Insufficient cpu'),
    pod({}, { cpu: '1' }),
    node(),
    [],
    ['fits now, and the scheduler will try again'],
  ],
  [
    'a cordoned node',
    rejectedBy('NodeUnschedulable', 'node(s) were unschedulable'),
    pod({}),
    node({ unschedulable: true }),
    [],
    ['must be uncordoned'],
  ],
  [
    'a taint',
    rejectedBy('TaintToleration', 'node(s) had untolerated taint(s)'),
    pod({ tolerations: [{ key: 'b', operator: 'Exists' }] }),
    node({
      taints: [
        { key: 'a', value: '1', effect: 'NoSchedule' },
        { key: 'b', effect: 'NoExecute' },
      ],
    }),
    [],
    ['has the taint a=1:NoSchedule, which the pod must tolerate'],
  ],
  [
    'a lost node',
    rejectedBy('TaintToleration', 'node(s) had untolerated taint(s)'),
    pod({}),
    node({
      taints: [
        { key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' },
        { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' },
      ],
    }),
    [],
    ['must send heartbeats again'],
  ],
  [
    'a missing label',
    rejectedBy('NodeAffinity', "node(s) didn't match Pod's node affinity/selector"),
    pod({ nodeSelector: { disk: 'ssd' } }),
    node({}, { disk: 'hdd' }),
    [],
    ['needs the label disk=ssd (has hdd)'],
  ],
  [
    'a taken port',
    rejectedBy('NodePorts', "node(s) didn't have free ports for the requested pod ports"),
    pod({ containers: [{ ports: [{ hostPort: 80 }] }] }),
    node(),
    [pod({ containers: [{ ports: [{ hostPort: 80 }] }] })],
    ['needs port 80/TCP, which p uses'],
  ],
]

describe('the changes that a pod needs to fit on a node', () => {
  it.each(cases)('%s', (_what, decision, pending, candidate, pods, changes) => {
    const found = neededChanges(decision, pending, [candidate], new Map([['worker-1', pods]]))
    expect(found).toEqual([{ nodes: ['worker-1'], changes }])
  })

  it('groups nodes that need the same change, the easiest change first', () => {
    const at = (name: string, spec: object) => ({ ...node(spec), metadata: { name } }) as Node
    const taint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }
    const nodes = [at('m', { taints: [taint] }), at('w2', {}), at('w1', {})]
    const decision = {
      ...rejectedBy(FIT),
      rejected: [
        { node: 'm', plugin: 'TaintToleration', reasons: ['node(s) had untolerated taint(s)'] },
        { node: 'w2', plugin: FIT, reasons: ['Insufficient cpu'] },
        { node: 'w1', plugin: FIT, reasons: ['Insufficient cpu'] },
      ],
    }
    const pods = [pod({}, { cpu: '3' })]
    const full = new Map([
      ['w1', pods],
      ['w2', pods],
    ])
    const found = neededChanges(decision, pod({}, { cpu: '2' }), nodes, full)
    expect(found.map((change) => change.nodes)).toEqual([['w1', 'w2'], ['m']])
  })

  it('counts init containers by their peak, and adds sidecars to the regular containers', () => {
    const request = (cpu: string) => ({ resources: { requests: { cpu } } })
    const spec = {
      containers: [request('1')],
      initContainers: [{ ...request('500m'), restartPolicy: 'Always' }, request('2')],
      overhead: { cpu: '100m' },
    }
    expect(podRequests({ metadata: {}, spec } as unknown as Pod)).toEqual({ cpu: 2600 })
  })

  it('summarizes the scheduling decision in a sentence', () => {
    const none = rejectedBy(FIT, 'Insufficient cpu')
    expect(decisionSentence(none)).toBe("The only node doesn't fit.")
    expect(decisionSentence({ ...none, nodes: 6, evaluated: 6, feasible: 3, node: 'w' })).toBe(
      '3 nodes fit. w has the top score.',
    )
    const preemption = { node: 'w', victims: ['default/a', 'default/b'] }
    expect(decisionSentence({ ...none, preemption })).toBe(
      "The only node doesn't fit. Preempting a and b on w makes room.",
    )
  })
})

it("prefers a pod-level request to the containers' sum", () => {
  const containers = [{ name: 'c', resources: { requests: { cpu: '100m', memory: '1Ki' } } }]
  const spec = { containers, resources: { requests: { cpu: '1' } } }
  expect(podRequests({ metadata: { name: 'p' }, spec, status: {} })).toEqual({
    cpu: 1000,
    memory: 1024,
  })
})
