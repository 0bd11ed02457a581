import { describe, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { DEPLOYMENTS, NODES, PODS, REPLICASETS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from './manifest'
import {
  availablePods,
  endpointsOf,
  imageOf,
  isAvailable,
  isRolledOut,
  nodeIsReady,
  nodeOf,
  podsOf,
} from './queries'
import { type Scenario, scenario } from './scenario'

/** How long an endpoint change takes to reach the kube-proxy rules of every node. */
const rulesLag = seconds(3)

function withWeb(seed: number): Scenario {
  const c = scenario({ seed })
  c.boot()
  c.apply(webDeployment('web', 3))
  c.until('three pods are available', () => availablePods(c, 'web').length === 3)
  c.until('the Service has three endpoints', () => endpointsOf(c, 'web').length === 3)
  return c
}

/** Patches the Deployment's spec, and waits until the rollout is complete. */
function rollOut(c: Scenario, spec: object): void {
  const { generation = 0 } = c.patch(DEPLOYMENTS, 'default/web', { spec }).metadata
  const deployments = c.view(DEPLOYMENTS)
  c.until('web is rolled out', () => {
    const web = deployments.get('default/web')
    return web !== undefined && web.metadata.generation === generation && isRolledOut(web)
  })
}

describe('a fresh cluster', () => {
  it('1. has three masters and three workers Ready within a minute of powering on', () => {
    const c = scenario({ seed: 1 })
    c.boot(minutes(1))
    const nodes = c.list(NODES)
    expect(nodes.map(({ metadata }) => metadata.name).sort()).toEqual(
      ['master-1', 'master-2', 'master-3', 'worker-1', 'worker-2', 'worker-3'].sort(),
    )
    expect(nodes.every(isReady)).toBe(true)
    c.settle()
    const system = c.list(PODS, 'kube-system')
    expect(system).toHaveLength(3 * 5 + 3 + 2)
    expect(system.every(isReady)).toBe(true)
    c.expectLeader()
    expect(c.leaseHolder('kube-controller-manager')).toBeDefined()
    expect(c.leaseHolder('kube-scheduler')).toBeDefined()
  })

  it('produces the same trace twice from the same seed', () => {
    const hash = (seed: number) => {
      const c = withWeb(seed)
      c.machine('worker-1').powerOff('abrupt')
      c.advance(minutes(1))
      return c.state.traceHash
    }
    expect(hash(5)).toBe(hash(5))
    expect(hash(5)).not.toBe(hash(6))
  })
})

describe('a Deployment with three replicas behind a Service', () => {
  it('2. serves from all three pods, scales, rolls out within its bounds, and rolls back', () => {
    const c = withWeb(2)
    c.advance(rulesLag)
    expect(c.responsesByPod('http://web.default', 60).size).toBe(3)

    rollOut(c, { replicas: 5 })
    expect(availablePods(c, 'web')).toHaveLength(5)
    rollOut(c, { replicas: 3 })
    c.until('two pods are deleted', () => podsOf(c, 'web').length === 3)

    // maxSurge and maxUnavailable are 25%. Of three replicas, that allows one extra pod and no
    // unavailable one.
    const stopCheckingAvailability = c.always('at least 3 pods are available', () => {
      return availablePods(c, 'web').length >= 3
    })
    const stopCheckingSurge = c.always('at most 4 pods are not terminating', () => {
      return podsOf(c, 'web').filter((p) => !p.metadata.deletionTimestamp).length <= 4
    })
    const image = (tag: string) => ({
      template: { spec: { containers: [{ name: 'web', image: `nginx:${tag}` }] } },
    })
    rollOut(c, image('1.28'))
    expect(availablePods(c, 'web').map(imageOf)).toEqual(Array(3).fill('nginx:1.28'))
    c.advance(rulesLag)
    expect(c.responsesByPod('http://web.default', 60).size).toBe(3)

    const [old] = c
      .list(REPLICASETS, 'default')
      .filter(({ spec }) => spec.template?.spec?.containers[0]?.image === 'nginx:1.27')
    expect(old?.spec.replicas).toBe(0)
    rollOut(c, image('1.27'))
    stopCheckingAvailability()
    stopCheckingSurge()
    expect(c.list(REPLICASETS, 'default')).toHaveLength(2)
    expect(
      availablePods(c, 'web').every((p) => p.metadata.name.startsWith(old?.metadata.name ?? '-')),
    ).toBe(true)
  })

  it('stalls its rollout on a nonexistent image, and the old pods keep serving', () => {
    const c = withWeb(8)
    c.always('at least 3 pods are available', () => availablePods(c, 'web').length >= 3)
    const containers = [{ name: 'web', image: 'nginx:no-such-tag' }]
    c.patch(DEPLOYMENTS, 'default/web', { spec: { template: { spec: { containers } } } })
    const waiting = () =>
      podsOf(c, 'web').flatMap(({ status }) => status.containerStatuses?.[0]?.state?.waiting ?? [])
    c.until('the pull has failed', () =>
      waiting().some(({ reason }) => reason === 'ImagePullBackOff'),
    )
    c.advance(minutes(11))
    const conditions = c.get(DEPLOYMENTS, 'default/web')?.status.conditions ?? []
    const progressing = conditions.find(({ type }) => type === 'Progressing')
    expect(progressing?.reason).toBe('ProgressDeadlineExceeded')
    expect(c.responsesByPod('http://web.default', 30).size).toBe(3)
  })
})

describe('a worker with pods', () => {
  it('3. loses power: its pods leave the Service and are replaced; it returns Ready, without stale pods', () => {
    const c = withWeb(3)
    const victim = nodeOf(availablePods(c, 'web')[0]!)
    const lost = podsOf(c, 'web').filter((pod) => nodeOf(pod) === victim)
    const diedAt = c.now
    c.machine(victim).powerOff('abrupt')

    c.until('the worker is NotReady', () => !nodeIsReady(c, victim), minutes(2))
    expect((c.now - diedAt) / seconds(1)).toBeGreaterThan(29)
    expect((c.now - diedAt) / seconds(1)).toBeLessThan(60)
    const names = new Set(lost.map(({ metadata }) => metadata.name))
    c.until(
      'no endpoint is on the worker',
      () => !endpointsOf(c, 'web').some((name) => names.has(name)),
    )
    c.advance(seconds(5))
    const stopWatching = c.always('the Service has no endpoint on the dead machine', () => {
      return !endpointsOf(c, 'web').some((name) => names.has(name))
    })
    for (const pod of c.responsesByPod('http://web.default', 20).keys()) {
      expect(names.has(pod.split('/')[1] ?? '')).toBe(false)
    }

    c.until(
      'the pods are evicted and replaced',
      () => availablePods(c, 'web').length === 3,
      minutes(10),
    )
    const secondsUntilReplaced = (c.now - diedAt) / seconds(1)
    expect(secondsUntilReplaced).toBeGreaterThan(300)
    expect(secondsUntilReplaced).toBeLessThan(400)
    expect(availablePods(c, 'web').some((pod) => nodeOf(pod) === victim)).toBe(false)
    // kube-proxy batches its updates, so the new endpoint takes a moment to reach the rules.
    c.advance(seconds(2))
    expect(c.responsesByPod('http://web.default', 60).size).toBe(3)

    c.machine(victim).powerOn()
    c.until('the worker is Ready again', () => nodeIsReady(c, victim), minutes(2))
    c.until('the stale pods are deleted', () => podsOf(c, 'web').length === 3, minutes(2))
    stopWatching()
    expect(podsOf(c, 'web').every(isAvailable)).toBe(true)
    c.settle()
  })

  it('reboots within the toleration period: the same pods restart in place', () => {
    const c = withWeb(9)
    const uids = new Set(podsOf(c, 'web').map(({ metadata }) => metadata.uid))
    const victim = nodeOf(availablePods(c, 'web')[0]!)
    c.machine(victim).powerOff('abrupt')
    c.advance(minutes(1))
    c.machine(victim).powerOn()
    c.until('three pods are available', () => availablePods(c, 'web').length === 3, minutes(3))
    expect(new Set(podsOf(c, 'web').map(({ metadata }) => metadata.uid))).toEqual(uids)
    expect(
      podsOf(c, 'web').some((p) => (p.status.containerStatuses?.[0]?.restartCount ?? 0) > 0),
    ).toBe(true)
  })
})
