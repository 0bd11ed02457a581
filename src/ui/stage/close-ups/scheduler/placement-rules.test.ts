import { expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { PLACEMENTS } from './placement-rules'

it('counts a Terminating pod for anti-affinity, but not for topology spread', () => {
  const topologyKey = 'kubernetes.io/hostname'
  const labels = { app: 'web' }
  const term = { topologyKey, labelSelector: { matchLabels: labels } }
  const spec: Pod['spec'] = {
    containers: [],
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
    topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
  }
  const pod: Pod = { metadata: { name: 'new', labels }, spec, status: {} }
  const old = {
    ...pod,
    metadata: { name: 'old', labels, deletionTimestamp: '2026-01-01T00:00:00Z' },
  }
  const node = { metadata: { name: 'a', labels: { [topologyKey]: 'a' } } } as unknown as Node
  const context = { pod, nodes: [node], podsByNode: new Map([['a', [old]]]) }
  expect(PLACEMENTS.affinity.factsOn(node, context)).toEqual(['1 matching pod'])
  expect(PLACEMENTS.topologySpreadConstraints.factsOn(node, context)).toEqual(['0 matching pods'])
})
