import { beforeAll, describe, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { NODES, PODS } from '#engine/api/resources'
import { createNarration } from '#engine/cluster/create-narration'
import { textAt } from '#engine/lab/explanations/caption'
import type { ListedNode } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { listed, specOfNodes } from './listed-nodes'
import { type Scenario, scenario } from './scenario'

const zoneKey = 'topology.kubernetes.io/zone'
const cordonKey = 'node.kubernetes.io/unschedulable'

/** Expects that the cluster's Nodes are exactly the listed ones. */
function expectListedNodes(c: Scenario): void {
  const nodes = c.list(NODES).map(({ metadata: { name, labels = {} }, spec, status }) => {
    const taints = spec.taints?.filter(({ key }) => key !== cordonKey)
    const { capacity, allocatable } = status ?? {}
    const fields = { labels, capacity, allocatable, unschedulable: spec.unschedulable }
    return [name, { ...fields, taints: taints?.length ? taints : undefined }]
  })
  const expected = c.spec.nodes?.map(({ name, role: _, ...fields }) => [name, fields])
  expect(Object.fromEntries(nodes)).toEqual(Object.fromEntries(expected ?? []))
}

function bootUntilPodsAreReady(c: Scenario): void {
  c.boot()
  c.until('CoreDNS is ready', () => {
    const dns = c.list(PODS).filter(({ metadata }) => metadata.name.startsWith('coredns'))
    return dns.length === 2 && dns.every(isReady)
  })
  c.until('all pods are ready', () => c.list(PODS).every(isReady))
}

describe('a managed cluster', () => {
  const instance = (name: string, zone: string, more: Partial<ListedNode> = {}) => {
    const same = { 'hugepages-2Mi': '0', pods: '29' }
    const disk = 'ephemeral-storage'
    return listed(name, {
      capacity: { ...same, cpu: '2', memory: '7934464Ki', [disk]: '4Ti', 'a.io/gpu': '2' },
      allocatable: { ...same, cpu: '1930m', memory: '7Gi', [disk]: '3Ti', 'a.io/gpu': '1' },
      labels: { [zoneKey]: zone, 'node-role.kubernetes.io/worker': '', pool: 'blue' },
      ...more,
    })
  }
  const zoneA = ['ip-10-0-1-23.ec2.internal', 'master-1', 'lb-1', 'outside']
  const nodes = [
    ...zoneA.map((name) => instance(name, 'a')),
    instance('192.168.1.1', 'b'),
    instance('worker-8', 'b', { taints: [{ key: 'team', value: 'ml', effect: 'NoExecute' }] }),
    listed(`no-zone.${'x'.repeat(245)}`, { unschedulable: true }),
  ]
  const c = scenario(specOfNodes(nodes, { provider: 'cloud' }))
  const narration = createNarration(c.cluster)
  beforeAll(() => bootUntilPodsAreReady(c))

  it('has exactly the listed Nodes, also after a restart', () => {
    expectListedNodes(c)
    for (const machine of ['worker-8', 'lb-1']) c.perform({ type: 'restart', machine })
    c.advance(seconds(15))
    expectListedNodes(c)
  })

  it('keeps a label removed after a restart, unless it is one of the defaults', () => {
    c.patch(NODES, 'outside', { metadata: { labels: { pool: null, [zoneKey]: null } } })
    c.perform({ type: 'restart', machine: 'outside' })
    c.advance(seconds(10))
    const { pool, [zoneKey]: zone } = c.get(NODES, 'outside')?.metadata.labels ?? {}
    expect({ pool, zone }).toEqual({ pool: undefined, zone: 'a' })
  })

  it('taints the Nodes of a lost zone ten seconds apart', () => {
    const zone = c.state.machines.filter((machine) => machine.zone === 'a').map(({ id }) => id)
    expect(zone).toEqual(zoneA)
    for (const machine of zone) c.perform({ type: 'powerOff', machine })
    c.advance(seconds(95))
    const times = zone
      .flatMap((name) => c.get(NODES, name)?.spec.taints ?? [])
      .filter(({ effect }) => effect === 'NoExecute')
      .map(({ timeAdded = '' }) => Date.parse(timeAdded) / 1000)
      .sort()
    expect(times.map((time) => time - (times[0] ?? 0))).toEqual([0, 10, 20, 30])
    narration.update(c.now)
    const texts = narration.captions.all().map((caption) => textAt(caption, c.now))
    expect(texts.filter((text) => text.includes('powered off'))).toEqual([
      '4 machines in zone a were powered off.',
    ])
  })

  it('gives an added worker a name that is free', () => {
    c.perform({ type: 'addWorker' })
    c.until('the worker has joined', () => isReady(c.get(NODES, 'lab-worker-8')))
  })
})

it('runs the add-ons on a single master whose allocatable is all left to the user', () => {
  const resources = { cpu: '1', memory: '2Gi', pods: '110' }
  const labels = { 'node-role.kubernetes.io/master': 'true' }
  const node = listed('storage', { role: 'master', capacity: resources, allocatable: resources })
  const c = scenario(specOfNodes([{ ...node, labels }], { storage: true, metrics: true }))
  bootUntilPodsAreReady(c)
  expectListedNodes(c)
  c.apply(`{ apiVersion: v1, kind: Pod, metadata: { name: all }, spec: { containers: [
    { name: a, image: nginx, resources: { requests: { cpu: 1, memory: 2Gi } } }] } }`)
  c.until('the pod is ready', () => isReady(c.get(PODS, 'default/all')))
})

it('runs CoreDNS although every node is tainted and cordoned', () => {
  const more = { taints: [{ key: 'team', effect: 'NoExecute' }], unschedulable: true }
  const c = scenario(
    specOfNodes([listed('cp.example.com', { ...more, role: 'master' }), listed('master-1', more)]),
  )
  bootUntilPodsAreReady(c)
  expectListedNodes(c)
})
