import { expect, it } from 'vitest'
import type { Node } from '../../../api/generated/core-v1'
import { minutes } from '../../../sim/time'
import { ClusterState } from './cluster-state'
import { defaultAutoscaler } from './options'

const nodeWith = (status: string) =>
  ({
    metadata: { name: 'a' },
    spec: {},
    status: { conditions: [{ type: 'Ready', status }] },
  }) as Node

it.each([
  [[], 14, 'upcoming'],
  [[], 16, 'longUnregistered'],
  [['False'], 14, 'upcoming'],
  [['False'], 16, 'unready'],
  [['False', 'Unknown'], 1, 'unready'],
  [['False', 'True'], 16, 'ready'],
  [['True', 'False'], 1, 'unready'],
  [['True', 'deleted'], 14, 'unregistered'],
  [['True', 'deleted'], 16, 'longUnregistered'],
])('an instance whose Node was Ready=%j is, after %i minutes, %s', (history, age, readiness) => {
  const state = new ClusterState(defaultAutoscaler)
  const groups = [{ members: ['a'] }]
  state.update(groups, 0)
  for (const status of history) {
    state.setNode('a', status === 'deleted' ? undefined : nodeWith(status), 0)
  }
  state.update(groups, minutes(age))
  expect(state.readinessOf('a')).toBe(readiness)
})

it.each([
  [3, 3, true],
  [4, 9, true],
  [4, 8, false],
])('with %i of %i nodes unready, the cluster is healthy: %s', (unready, total, isHealthy) => {
  const state = new ClusterState(defaultAutoscaler)
  for (let i = 0; i < total; i++)
    state.setNode(`n${i}`, nodeWith(i < unready ? 'Unknown' : 'True'), 0)
  expect(state.isHealthy).toBe(isHealthy)
})

it.each([
  [3, true],
  [5, false],
])('a group with %i of 6 nodes unready is healthy: %s', (unready, isHealthy) => {
  const state = new ClusterState(defaultAutoscaler)
  for (let i = 0; i < 20; i++) state.setNode(`n${i}`, nodeWith(i < unready ? 'Unknown' : 'True'), 0)
  const members = ['n0', 'n1', 'n2', 'n3', 'n4', 'n5']
  expect([state.isHealthy, state.isGroupHealthy({ members })]).toEqual([true, isHealthy])
})
