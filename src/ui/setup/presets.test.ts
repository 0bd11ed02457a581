import { expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { DEPLOYMENTS, INGRESSCLASSES, NODES, PODS } from '#engine/api/resources'
import { MachineStateCache } from '#engine/cluster/observe/machine-state-cache'
import { presets, specOf } from '#engine/lab/spec/presets'
import { millis, minutes, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../../testing/scenario/scenario'

/** Boots a cluster from a preset and waits until its machines are Ready. */
function bootPreset(id: string): Scenario {
  const preset = presets.find((candidate) => candidate.id === id)
  if (!preset) throw new Error(`no preset ${id}`)
  const c = scenario(specOf(preset, 1))
  c.boot()
  const processes = new MachineStateCache(c.cluster.sim).states(false).flatMap((m) => m.processes)
  expect(processes.filter(({ notice }) => notice)).toEqual([])
  return c
}

const canWrite = (c: Scenario, name: string) =>
  c.send({
    method: 'POST',
    path: '/api/v1/namespaces',
    body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
  }).ok

it.each([
  ['single', 0],
  ['two', 0],
  ['default', 1],
  ['four', 1],
  ['five', 2],
  ['seven', 3],
])('%s: tolerates the loss of %i masters', (id, toleratedFailures) => {
  const c = bootPreset(id)
  const masters = c.spec.masters
  for (let n = 0; n < toleratedFailures; n++) c.machine(`master-${masters - n}`).powerOff('abrupt')
  c.until('writes succeed', () => canWrite(c, 'within'), minutes(2))
  c.machine(`master-${masters - toleratedFailures}`).powerOff('abrupt')
  c.advance(seconds(20))
  expect(canWrite(c, 'beyond')).toBe(false)
})

it('default: promises to survive a master, because its load balancer is a single machine', () => {
  const c = bootPreset('default')
  c.machine('lb-1').powerOff('abrupt')
  expect(canWrite(c, 'unreachable')).toBe(false)
  expect(presets[0]?.about).toContain('Any one master can fail')
})

it.each(['a', 'b', 'c'])('zones: accepts writes without zone %s', (zone) => {
  const c = bootPreset('zones')
  for (const machine of c.state.machines) {
    if (machine.zone === zone) c.machine(machine.id).powerOff('abrupt')
  }
  c.until('writes succeed', () => canWrite(c, 'within'), minutes(2))
  expect(c.state.etcd.filter(({ role }) => role === 'down').length).toBe(1)
})

/** Checks that a preset's cluster has its distinguishing feature, keyed by preset ID. */
const featureChecks: { readonly [id: string]: (c: Scenario) => void } = {
  'external-etcd'(c) {
    for (const name of ['master-1', 'master-2']) c.machine(name).powerOff('abrupt')
    c.until('writes succeed', () => canWrite(c, 'within'), minutes(2))
    expect(c.state.etcd.filter(({ role }) => role !== 'down').length).toBe(3)
  },
  cloud(c) {
    expect(c.get<Node>(NODES, 'master-1')?.spec.providerID).toMatch(/^kubarium:/)
    expect(c.state.provider?.instances.length).toBe(6)
  },
  gke(c) {
    expect(nodeNames(c)[0]).toMatch(/^gke-kubarium-default-pool-[0-9a-f]{8}-[0-9a-z]{4}$/)
    const [node] = c.list<Node>(NODES)
    expect(node?.metadata.labels?.['cloud.google.com/gke-nodepool']).toBe('default-pool')
    expect(node?.spec.providerID).toMatch(/^gce:\/\/kubarium\/europe-west1-[bcd]\/gke-/)
    expect(node?.status.nodeInfo?.kubeletVersion).toMatch(/-gke\./)
  },
  eks(c) {
    expect(nodeNames(c)).toContain('ip-192-168-1-1.eu-central-1.compute.internal')
    const [node] = c.list<Node>(NODES)
    expect(node?.status.allocatable?.pods).toBe('58')
    expect(node?.metadata.labels).toMatchObject({
      'node.kubernetes.io/instance-type': 'c5.xlarge',
      'topology.kubernetes.io/region': 'eu-central-1',
    })
    expect(node?.spec.providerID).toMatch(/^aws:\/\/\/eu-central-1[abc]\/i-/)
  },
  aks(c) {
    expect(nodeNames(c)[0]).toMatch(/^aks-nodepool1-\d{8}-vmss000000$/)
    const [node] = c.list<Node>(NODES)
    expect(node?.metadata.labels?.agentpool).toBe('nodepool1')
    expect(node?.spec.providerID).toMatch(/vmss\/virtualMachines\/\d$/)
  },
  'node-groups'(c) {
    const groups = c.state.provider?.groups.map(({ name, size }) => `${name} ${size}`)
    expect(groups).toEqual(['workers 2', 'small 0', 'big 0'])
  },
  mixed(c) {
    const withoutProviderId = c.list<Node>(NODES).filter(({ spec }) => !spec.providerID)
    expect(withoutProviderId.map(({ metadata }) => metadata.name)).toEqual(['worker-4', 'worker-5'])
  },
  'bare-metal'(c) {
    expect(c.list(INGRESSCLASSES)).toEqual([])
  },
  metallb(c) {
    c.until(
      'the MetalLB controller exists',
      () => !!c.get(DEPLOYMENTS, 'metallb-system/controller'),
    )
  },
  slow(c) {
    const before = c.now
    expect(canWrite(c, 'slowly')).toBe(true)
    expect(c.now - before).toBeGreaterThan(millis(200))
  },
  zones(c) {
    const zones = c.state.machines.filter(({ role }) => role === 'worker').map(({ zone }) => zone)
    expect(zones.filter((zone) => zone === 'b').length).toBe(3)
  },
  big(c) {
    expect(c.list(NODES).length).toBe(33)
  },
  small(c) {
    const spec = {
      containers: [{ name: 'c', image: 'nginx', resources: { requests: { cpu: '2' } } }],
    }
    c.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'wide' }, spec } as KubeObject)
    c.advance(seconds(5))
    const [condition] = c.get<Pod>(PODS, 'default/wide')?.status.conditions ?? []
    expect(condition?.message).toContain('Insufficient cpu')
  },
}

const nodeNames = (c: Scenario) => c.list<Node>(NODES).map(({ metadata }) => metadata.name)

it.each(Object.keys(featureChecks))('%s matches its description', (id) => {
  featureChecks[id]?.(bootPreset(id))
})

it('edge: a site that is cut off keeps its pods running', () => {
  const c = bootPreset('edge')
  const node = c.get<Node>(NODES, 'worker-2')
  expect(node?.metadata.labels?.['topology.kubernetes.io/zone']).toBe('site-2')
  c.apply(`apiVersion: v1
kind: Pod
metadata: { name: till, namespace: default }
spec: { nodeName: worker-2, containers: [{ name: c, image: "nginx:1.27" }] }
`)
  c.until('the pod runs', () => c.get<Pod>(PODS, 'default/till')?.status.phase === 'Running')
  c.perform({ type: 'isolate', machine: 'worker-2' })
  c.advance(minutes(2))
  const runtime = c.cluster.machine('worker-2')?.process('containerd')
  expect(runtime?.status).toBe('running')
  const ready = c
    .get<Node>(NODES, 'worker-2')
    ?.status.conditions?.find(({ type }) => type === 'Ready')
  expect(ready?.status).toBe('Unknown')
  c.perform({ type: 'reconnect', machine: 'worker-2' })
  c.until(
    'the node is Ready again',
    () => c.cluster.ready() && c.get<Pod>(PODS, 'default/till')?.status.phase === 'Running',
  )
  expect(c.get<Pod>(PODS, 'default/till')?.status.containerStatuses?.[0]?.restartCount).toBe(0)
})
