import { describe, expect, it } from 'vitest'
import { NODES, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from './manifest'
import { availablePods, nodeIsReady, nodeOf, podsOf } from './queries'
import { type Scenario, scenario } from './scenario'

function withWeb(seed: number): Scenario {
  const c = scenario({ seed })
  c.boot()
  c.apply(webDeployment('web', 3))
  c.until('three pods are available', () => availablePods(c, 'web').length === 3)
  return c
}

const followerOf = (c: Scenario): string =>
  c.state.etcd.find(({ role }) => role === 'follower')?.machine as string

const termOf = (c: Scenario): number => Math.max(...c.state.etcd.map(({ term }) => term))

describe('an etcd follower with slow links', () => {
  it('lags, and the cluster keeps working without an election', () => {
    const c = withWeb(21)
    const leader = c.expectLeader()
    const follower = followerOf(c)
    const term = termOf(c)
    c.machine(follower).slowLinks('300ms', 50)
    c.apply(webDeployment('later', 2))
    c.until('the new pods are available', () => availablePods(c, 'later').length === 2, minutes(1))
    c.advance(minutes(2))
    expect(c.etcdLeader).toBe(leader)
    expect(termOf(c)).toBe(term)
    c.machine(follower).reconnect()
    c.settle()
    expect(new Set(c.state.etcd.map(({ revision }) => revision)).size).toBe(1)
  })
})

describe('an etcd leader that can send but not receive', () => {
  it('steps down after an election timeout, because no quorum responds', () => {
    const c = withWeb(22)
    const leader = c.expectLeader()
    c.machine(leader).isolate('peers', 'in')
    const roleOf = () => c.state.etcd.find(({ machine }) => machine === leader)?.role
    c.until('the old leader steps down', () => roleOf() !== 'leader', seconds(10))
    c.until(
      'another member is the leader',
      () => ![undefined, leader].includes(c.etcdLeader),
      seconds(10),
    )
    c.machine(leader).reconnect()
    c.until(
      'all members agree on the leader',
      () => new Set(c.state.etcd.map((member) => member.leader)).size === 1,
    )
  })
})

describe('a worker that can receive but not send', () => {
  it('becomes NotReady while its pods keep running', () => {
    const c = withWeb(23)
    const [pod] = podsOf(c, 'web')
    const worker = pod ? nodeOf(pod) : ''
    c.machine(worker).isolate('all', 'out')
    c.cluster.observation = { pods: true }
    c.until('the worker is NotReady', () => !nodeIsReady(c, worker), minutes(2))
    const machineState = c.state.machines.find(({ id }) => id === worker)
    expect(machineState?.power).toBe('on')
    expect(machineState?.pods?.find(({ name }) => name === pod?.metadata.name)?.running).toBe(1)
    c.machine(worker).reconnect()
    c.until('the worker is Ready again', () => nodeIsReady(c, worker), minutes(1))
  })
})

describe('a worker that is removed', () => {
  it('leaves its Node object behind, and its pods are replaced while a new worker joins', () => {
    const c = withWeb(24)
    const worker = nodeOf(podsOf(c, 'web')[0] as NonNullable<ReturnType<typeof podsOf>[0]>)
    c.machine(worker).remove()
    expect(c.state.machines.map(({ id }) => id)).not.toContain(worker)
    c.perform({ type: 'addWorker', zone: 'a' })
    c.until('worker-4 is Ready', () => nodeIsReady(c, 'worker-4'), minutes(2))
    c.until('the old Node is NotReady', () => !nodeIsReady(c, worker), minutes(2))
    c.until(
      'the pods are replaced',
      () =>
        availablePods(c, 'web').length === 3 &&
        availablePods(c, 'web').every((pod) => nodeOf(pod) !== worker),
      minutes(8),
    )
    expect(c.view(NODES).get(worker)).toBeDefined()
    c.delete(NODES, worker)
    c.settle()
    expect(c.view(PODS).all.filter((pod) => nodeOf(pod) === worker)).toEqual([])
    expect(c.view(NODES).get('worker-4')?.metadata.labels?.['topology.kubernetes.io/zone']).toBe(
      'a',
    )
  })
})
