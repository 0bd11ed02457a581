import { expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import type { Node, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { ENDPOINTSLICES, EVENTS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import type { PodEndpoint } from './pod-endpoint'
import { TopologyHints } from './topology'

const service = (mode?: string): Service => ({
  metadata: {
    name: 'web',
    namespace: 'default',
    ...(mode ? { annotations: { 'service.kubernetes.io/topology-mode': mode } } : {}),
  },
  spec: { clusterIP: '10.96.0.10' },
  status: {},
})

/**
 * Builds nodes from a string such as `a4 b4`: a zone letter and a CPU count for each node. The
 * suffix `master` makes a control plane node, and `down` a node that is not ready.
 */
const nodesOf = (text: string): Node[] =>
  text.split(' ').map((part) => {
    const [, zone = '', cpu = '', suffix = ''] = /^([a-z]?)(\d*)(\w*)$/.exec(part) ?? []
    const labels = {
      ...(zone ? { 'topology.kubernetes.io/zone': zone } : {}),
      ...(suffix === 'master' ? { 'node-role.kubernetes.io/control-plane': '' } : {}),
    }
    const status = suffix === 'down' ? 'False' : 'True'
    return {
      metadata: { name: part, labels },
      spec: {},
      status: { allocatable: { cpu }, conditions: [{ type: 'Ready', status }] },
    } as unknown as Node
  })

/**
 * Builds one ready endpoint for each character of `zones`, which is the name of its zone. `?` gives
 * an endpoint without a zone.
 */
const podsIn = (zones: string): PodEndpoint[] =>
  [...zones].map((zone, i) => ({
    endpoint: {
      addresses: [`10.244.0.${i}`],
      conditions: { ready: true },
      ...(zone === '?' ? {} : { zone }),
    },
    ports: [],
    portsKey: '',
  }))

const zonesOf = (pods: readonly PodEndpoint[]) =>
  pods.map(({ endpoint }) => endpoint?.hints?.forZones?.[0]?.name ?? '-').join('')

function computeHints(nodes: string, zones: string) {
  const hints = new TopologyHints(() => nodesOf(nodes))
  const { pods, events } = hints.addHints('default/web', service('Auto'), podsIn(zones), [])
  return { zones: zonesOf(pods), messages: events.map(({ message }) => message).join() }
}

const enabled = 'Topology Aware Hints has been enabled, addressType: IPv4'

it.each([
  ['a4 b4', 'aabb', 'aabb'],
  // Zones get endpoints in proportion to their CPU, so one of the three endpoints in zone a gets a
  // hint for zone b.
  ['a4 b4', 'aaab', 'baab'],
  ['a4 b4 c4', 'aaaaaa', 'bcbcaa'],
  ['a8 b4', 'abbbbb', 'aaaabb'],
  ['a4 b4 c4master c4down', 'aabb', 'aabb'],
])('allocates endpoints to zones by CPU: nodes %s, pods in %s, hints %s', (nodes, pods, zones) => {
  const found = computeHints(nodes, pods)
  expect(found.messages).toBe(enabled)
  expect([...found.zones].sort()).toEqual([...zones].sort())
})

const nodeInformation =
  'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes'

it.each([
  ['a4', 'aa', nodeInformation],
  ['a4 4', 'aa', nodeInformation],
  ['a4 b4', 'a', 'Insufficient number of endpoints (1 endpoints, 2 zones)'],
  ['a4 b4', 'a?', 'One or more endpoints do not have a zone specified'],
  [
    'a4 b4',
    'aab',
    'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (3 endpoints, 2 zones)',
  ],
])('sets no hints, and reports the reason: nodes %s, pods in %s', (nodes, pods, reason) => {
  expect(computeHints(nodes, pods)).toEqual({
    zones: '-'.repeat(pods.length),
    messages: `${reason}, addressType: IPv4`,
  })
})

it('keeps hints that are still balanced, and reports when hints are disabled', () => {
  let nodes = nodesOf('a4 b4')
  const hints = new TopologyHints(() => nodes)
  const addHints = (mode: string | undefined, existing: readonly EndpointSlice[]) =>
    hints.addHints('default/web', service(mode), podsIn('aaaabb'), existing)
  const first = addHints('Auto', [])
  const endpoints = first.pods.flatMap(({ endpoint }) => endpoint ?? [])
  const slices: EndpointSlice[] = [{ metadata: { name: 's' }, addressType: 'IPv4', endpoints }]
  nodes = nodesOf('a4 b5')
  expect([...hints.nodesChanged()]).toEqual(['default/web'])
  expect(addHints('Auto', slices)).toEqual({ pods: first.pods, events: [] })
  expect(addHints(undefined, slices).events).toEqual([
    {
      type: 'Warning',
      reason: 'TopologyAwareHintsDisabled',
      message: 'Topology Aware Hints has been disabled, addressType: IPv4',
    },
  ])
  expect(hints.isUsed).toBe(false)
})

it('writes hints into the slices of a Service with topology-mode Auto', () => {
  const lab = scenario({ masters: 1, workers: 2, zones: ['a', 'b'] })
  const { type } = workstationAt(lab)
  lab.boot()
  type('kubectl create deployment web --image=nginx --replicas=4')
  type('kubectl expose deployment web --port=80')
  lab.advance(seconds(20))
  type('kubectl annotate service web service.kubernetes.io/topology-mode=Auto')
  lab.advance(seconds(3))
  const hintsOf = () =>
    lab
      .list(ENDPOINTSLICES, 'default')
      .filter(({ metadata }) => metadata.name.startsWith('web-'))
      .flatMap(({ endpoints }) => endpoints ?? [])
      .map(({ hints, zone }) => zone !== undefined && hints?.forZones?.[0]?.name === zone)
  expect(hintsOf()).toEqual([true, true, true, true])
  const reasons = lab.list(EVENTS, 'default').map(({ reason }) => reason)
  expect(reasons).toContain('TopologyAwareHintsEnabled')
})
