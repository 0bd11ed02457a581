import { expect, it } from 'vitest'
import { parseSpec } from './parse-spec'

const resources = { cpu: '2', memory: '4Gi', pods: '110' }
const node = (more: object = {}) => ({
  name: 'ip-10-0-1-23.ec2.internal',
  role: 'worker',
  capacity: resources,
  allocatable: resources,
  labels: {},
  ...more,
})
const inZone = (name: string, zone: string, role = 'worker') =>
  node({ name, role, labels: { 'topology.kubernetes.io/zone': zone } })

it('derives the masters, workers and zones from the nodes, and accepts its own result', () => {
  const parsed = parseSpec({ nodes: [inZone('a', 'z2', 'master'), inZone('b', 'z1'), node()] })
  expect(parsed).toMatchObject({
    spec: { masters: 1, workers: 2, hosted: false, zones: ['z1', 'z2'] },
  })
  expect(parseSpec(parsed.ok && JSON.parse(JSON.stringify(parsed.spec)))).toEqual(parsed)
})

it('hosts the masters if no node is one', () => {
  expect(parseSpec({ nodes: [node()] })).toMatchObject({
    spec: { masters: 3, workers: 1, hosted: true, zones: [] },
  })
})

const taint = { key: 'a', effect: 'NoSchedule' }
const fewPods = { ...resources, pods: '2' }

it.each([
  [[], 'spec.nodes must be a list of at least one node'],
  [[null], 'spec.nodes[0] must be an object'],
  [[node(), node()], 'two nodes named "ip-10-0-1-23.ec2.internal"'],
  [[node({ name: 'Upper' })], 'spec.nodes[0].name must be a DNS subdomain'],
  [[node({ name: 'localhost' })], 'spec.nodes["localhost"].name is reserved'],
  [[node({ zone: 'a' })], 'unknown field "zone"'],
  [[node({ capacity: { cpu: '2', pods: '1' } })], '.capacity needs another value for "memory"'],
  [[node({ allocatable: { ...resources, pods: '0' } })], 'from "1" to "10000"'],
  [[node({ allocatable: { ...resources, cpu: '3' } })], 'more "cpu" than the capacity'],
  [[node({ allocatable: { ...resources, 'a.io/gpu': '1' } })], 'more "a.io/gpu" than the capacity'],
  [[node({ labels: { 'a b': '' } })], '.labels has the key "a b"'],
  [[node({ labels: { a: 1 } })], 'must be a label value'],
  [[node({ taints: [{ key: 'a', effect: 'Never' }] })], 'effect must be one of "NoSchedule"'],
  [[node({ taints: [taint, taint] })], 'must be unique by key and effect'],
  [[node({ role: 'master', name: 'a'.repeat(229) })], 'at most 228 characters on a master'],
  [[node({ role: 'master', allocatable: fewPods })], 'at least 6 pods on a master'],
  [Array(8).fill(node({ role: 'master' })), 'has 8 masters: at most 7 are possible'],
])('rejects invalid nodes (%#)', (nodes, error) => {
  expect(parseSpec({ nodes })).toEqual({ ok: false, error: expect.stringContaining(error) })
})

it('rejects a field that contradicts the nodes', () => {
  expect(parseSpec({ nodes: [node()], workers: 3 })).toEqual({
    ok: false,
    error: 'spec.workers must be 1, to agree with spec.nodes',
  })
})
