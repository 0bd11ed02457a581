import { describe, expect, it } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../api/generated/policy-v1'
import type { SchedulerCache } from './cache'
import { unschedulableMessage } from './diagnosis'
import { podInfo } from './node-info'
import { preempt } from './preemption'
import { boundTo, cacheOf, cycleOf, fakeLister, nodeOf, podOf, uidsOf } from './testing/fixtures'

const oneCpu = { requests: { cpu: '1' } }
const twoCpus = { requests: { cpu: '2' } }
const fourCpus = { requests: { cpu: '4' } }
const startedAt = (time: string) => ({ startTime: `2026-01-01T${time}:00Z` })

function tryPreemption(pod: Pod, cache: SchedulerCache) {
  const info = podInfo(pod)
  const cycle = cycleOf()
  const decision = cycle.decide(info, cache)
  expect(decision.node).toBeUndefined()
  const before = [...cache.nodes.values()].map((node) => uidsOf(node.pods.values()).sort())
  const { victims, outcome } = preempt(info, cache, decision, cycle)
  const after = [...cache.nodes.values()].map((node) => uidsOf(node.pods.values()).sort())
  expect(after).toEqual(before)
  return {
    node: victims?.node,
    victims: victims?.pods.map(({ metadata }) => metadata.name),
    message: unschedulableMessage(decision, outcome),
  }
}

const budget: PodDisruptionBudget = {
  metadata: { name: 'b', namespace: 'default' },
  spec: { selector: { matchLabels: { app: 'kept' } } },
  status: { currentHealthy: 1, desiredHealthy: 1, expectedPods: 1, disruptionsAllowed: 0 },
}

describe('preemption', () => {
  it('selects as few victims as possible, least important first', () => {
    const pods = [
      podOf('a', { ...oneCpu, priority: 3, ...startedAt('01:00') }),
      podOf('b', { ...oneCpu, priority: 1, ...startedAt('01:00') }),
      podOf('c', { ...oneCpu, priority: 1, ...startedAt('02:00') }),
      podOf('d', { ...oneCpu, priority: 2, ...startedAt('01:00') }),
    ]
    const cache = cacheOf({ nodes: [nodeOf('n')], pods: { n: pods } })
    expect(tryPreemption(podOf('p', { ...oneCpu, priority: 9 }), cache).victims).toEqual(['c'])
    expect(tryPreemption(podOf('p', { ...twoCpus, priority: 9 }), cache).victims).toEqual([
      'b',
      'c',
    ])
    expect(tryPreemption(podOf('p', { ...twoCpus, priority: 2 }), cache).victims).toEqual([
      'b',
      'c',
    ])
  })

  it('never preempts pods of equal or higher priority', () => {
    const pods = { n: [podOf('a', { ...fourCpus, priority: 5 })] }
    const cache = cacheOf({ nodes: [nodeOf('n')], pods })
    expect(tryPreemption(podOf('p', { ...oneCpu, priority: 5 }), cache)).toEqual({
      node: undefined,
      victims: undefined,
      message:
        '0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: ' +
        '0/1 nodes are available: 1 No preemption victims found for incoming pod.',
    })
  })

  it.each<[string, { [node: string]: Pod[] }, string]>([
    [
      'the lowest maximum victim priority',
      {
        m: [podOf('a', { ...fourCpus, priority: 3 })],
        n: [podOf('b', { ...twoCpus, priority: 2 }), podOf('c', { ...twoCpus, priority: 2 })],
      },
      'n',
    ],
    [
      'the lowest sum of victim priorities',
      {
        m: [podOf('a', { ...twoCpus, priority: 2 }), podOf('b', { ...twoCpus, priority: 2 })],
        n: [podOf('c', { ...twoCpus, priority: 2 }), podOf('d', { ...twoCpus, priority: 1 })],
      },
      'n',
    ],
    [
      'the most recently started victims',
      {
        m: [podOf('a', { ...fourCpus, priority: 2, ...startedAt('01:00') })],
        n: [podOf('b', { ...fourCpus, priority: 2, ...startedAt('02:00') })],
      },
      'n',
    ],
  ])('prefers the node with %s', (_, pods, node) => {
    const cache = cacheOf({ nodes: [nodeOf('m'), nodeOf('n')], pods })
    expect(tryPreemption(podOf('p', { ...fourCpus, priority: 9 }), cache).node).toBe(node)
  })

  it('spares pods that a PodDisruptionBudget protects, if possible', () => {
    const protectedPod = podOf('a', { ...twoCpus, priority: 1, labels: { app: 'kept' } })
    const unprotectedPod = podOf('b', { ...twoCpus, priority: 2 })
    const listers = { budgets: fakeLister({ 'default/b': budget }) }
    const cache = cacheOf({
      nodes: [nodeOf('n')],
      pods: { n: [protectedPod, unprotectedPod] },
      listers,
    })
    expect(tryPreemption(podOf('p', { ...twoCpus, priority: 9 }), cache).victims).toEqual(['b'])
    expect(tryPreemption(podOf('p', { ...fourCpus, priority: 9 }), cache).victims).toEqual([
      'b',
      'a',
    ])
  })

  it('preempts a pod that conflicts with the anti-affinity of the preemptor', () => {
    const term = {
      labelSelector: { matchLabels: { app: 'web' } },
      topologyKey: 'kubernetes.io/hostname',
    }
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } }
    const conflicting = podOf('a', { labels: { app: 'web' }, priority: 1 })
    const other = podOf('b', { priority: 1 })
    const cache = cacheOf({ nodes: [nodeOf('n')], pods: { n: [conflicting, other] } })
    const pod = podOf('p', { priority: 9, spec: { affinity } })
    expect(tryPreemption(pod, cache).victims).toEqual(['a'])
  })

  it('reports for each node why preemption does not help', () => {
    const cache = cacheOf({
      nodes: [nodeOf('m', { unschedulable: true }), nodeOf('n'), nodeOf('o', { cpu: '1' })],
      pods: { n: [podOf('a', { ...fourCpus, priority: 9 }), podOf('b', { priority: 0 })] },
    })
    expect(tryPreemption(podOf('p', { ...twoCpus, priority: 5 }), cache).message).toBe(
      '0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu. ' +
        'no new claims to deallocate, preemption: 0/3 nodes are available: ' +
        '1 Insufficient cpu, 2 Preemption is not helpful for scheduling.',
    )
  })

  it('waits for terminating victims on the nominated node', () => {
    const conditions = [
      { type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' },
    ] as const
    const victim = podOf('a', { ...fourCpus, priority: 1, terminating: true, conditions })
    const cache = cacheOf({ nodes: [nodeOf('n')], pods: { n: [victim] } })
    const pod = podOf('p', { ...fourCpus, priority: 9 })
    cache.nominations.set(podInfo(pod), 'n')
    expect(tryPreemption(pod, cache).message).toBe(
      '0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, ' +
        'preemption: not eligible due to a terminating pod on the nominated node.',
    )
    cache.setPod(boundTo(podOf('a', { ...fourCpus, priority: 1 }), 'n'))
    expect(tryPreemption(pod, cache).victims).toEqual(['a'])
  })

  it('does not preempt for a pod with preemptionPolicy Never', () => {
    const cache = cacheOf({ nodes: [nodeOf('n')], pods: { n: [podOf('a', fourCpus)] } })
    const pod = podOf('p', { ...oneCpu, priority: 9, spec: { preemptionPolicy: 'Never' } })
    expect(tryPreemption(pod, cache).message).toMatch(
      /preemption: not eligible due to preemptionPolicy=Never\.$/,
    )
  })
})

describe('unschedulableMessage', () => {
  it('reports that the cluster has no nodes', () => {
    const decision = cycleOf().decide(podInfo(podOf('p')), cacheOf({ nodes: [] }))
    expect(unschedulableMessage(decision, undefined)).toBe('no nodes available to schedule pods')
  })
})
