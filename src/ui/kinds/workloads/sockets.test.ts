import { expect, it } from 'vitest'
import { type Life, podWith } from '../pod/pod-fixture'
import { socketsOf } from './sockets'

const ready = { started: 1, isReady: true }
const lost = { started: 1, unreadySince: 60 }
const evicted = { ...lost, deleted: 360 }

it.each<[string, string, Life[], string]>([
  ['no pods', 'Deployment', [], 'empty empty'],
  ['unscheduled and creating', 'Deployment', [{ node: '' }, {}], 'starting starting'],
  ['not yet ready', 'Deployment', [{ started: 1 }], 'starting empty'],
  ['a bad image', 'Deployment', [{ waiting: 'ErrImagePull' }], 'unready empty'],
  ['a lost node', 'Deployment', [lost, ready], 'full unready'],
  ['an eviction', 'ReplicaSet', [evicted, ready], 'full empty'],
  ['a failed pod', 'ReplicationController', [{ phase: 'Failed' }, ready], 'full empty'],
  ['a surge', 'Deployment', [{}, ready, ready], 'full full starting'],
  ['an eviction', 'StatefulSet', [evicted, ready], 'unready full'],
  ['a scale-down', 'StatefulSet', [lost, ready, ready], 'unready full full'],
  ['a terminating pod', 'DaemonSet', [{ ...ready, deleted: 9 }, ready], 'full unready'],
])('with %s, a %s that wants 2 has the right sockets', (_, kind, lives, states) => {
  const pods = lives.map((life, index) => podWith(`web-${index}`, life))
  const sockets = socketsOf({ kind, wanted: 2, firstOrdinal: 0 }, pods, () => false)
  expect(sockets.map(({ state }) => state).join(' ')).toBe(states)
})

it("leaves a missing ordinal's socket empty", () => {
  const set = { kind: 'StatefulSet', wanted: 2, firstOrdinal: 1 }
  const sockets = socketsOf(set, [podWith('web-11', ready), podWith('web-2', ready)], () => false)
  expect(sockets.map(({ pod }) => pod)).toEqual([undefined, 'default/web-2', 'default/web-11'])
})

it("gives an old pod's socket to a new one once that is ready", () => {
  const pods = [podWith('old', ready), podWith('new', { ...ready, created: 1 })]
  const set = { kind: 'Deployment', wanted: 1, firstOrdinal: 0 }
  const sockets = socketsOf(set, pods, (pod) => pod === pods[0])
  expect(sockets.map(({ isOld }) => isOld)).toEqual([false, true])
})
