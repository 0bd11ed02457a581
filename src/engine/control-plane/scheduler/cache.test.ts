import { describe, expect, it } from 'vitest'
import { podInfo } from './node-info'
import { boundTo, cacheOf, nodeOf, podOf } from './testing/fixtures'

const small = podOf('p', { requests: { cpu: '1', memory: '1Gi' }, labels: { app: 'web' } })
const query = {
  key: 'web',
  matches: ({ metadata }: typeof small) =>
    metadata.labels?.app === 'web' && !metadata.deletionTimestamp,
}

describe('SchedulerCache', () => {
  it('counts an assumed pod immediately and after confirmation, but not after it is forgotten', () => {
    const cache = cacheOf({ nodes: [nodeOf('a')] })
    const node = cache.nodes.get('a')
    cache.assume(podInfo(small), 'a')
    expect(node?.requested).toMatchObject({ milliCpu: 1000, memoryBytes: 2 ** 30 })
    cache.setPod(boundTo(small, 'a'))
    expect(cache.isAssumed('p')).toBe(false)
    cache.forget('p')
    expect(node?.requested.milliCpu).toBe(1000)
    cache.removePod('p')
    cache.assume(podInfo(small), 'a')
    cache.forget('p')
    expect(node?.requested).toMatchObject({ milliCpu: 0, memoryBytes: 0 })
    expect(node?.pods.size).toBe(0)
  })

  it('moves an assumed pod that was bound to another node', () => {
    const cache = cacheOf({ nodes: [nodeOf('a'), nodeOf('b')] })
    cache.assume(podInfo(small), 'a')
    cache.setPod(boundTo(small, 'b'))
    expect(cache.nodes.get('a')?.requested.milliCpu).toBe(0)
    expect(cache.nodes.get('b')?.requested.milliCpu).toBe(1000)
  })

  it('releases the requests of a pod that has terminated', () => {
    const cache = cacheOf({ nodes: [nodeOf('a')], pods: { a: [small] } })
    cache.setPod({ ...boundTo(small, 'a'), status: { phase: 'Succeeded' } })
    expect(cache.nodes.get('a')?.requested.milliCpu).toBe(0)
  })

  it('retains the pods of a deleted node until they are deleted or the node returns', () => {
    const cache = cacheOf({ nodes: [nodeOf('a'), nodeOf('b')], pods: { a: [small] } })
    cache.removeNode('a')
    expect(cache.nodeList.map(({ name }) => name)).toEqual(['b'])
    cache.setNode(nodeOf('a'))
    expect(cache.nodes.get('a')?.requested.milliCpu).toBe(1000)
    cache.removeNode('a')
    cache.removePod('p')
    cache.setNode(nodeOf('a'))
    expect(cache.nodes.get('a')?.requested.milliCpu).toBe(0)
  })

  it('counts pods by node label while nodes are relabeled, removed and added', () => {
    const inZone = (name: string, zone: string) => nodeOf(name, { labels: { zone } })
    const cache = cacheOf({
      nodes: [inZone('a', '1'), inZone('b', '2'), nodeOf('c')],
      pods: { a: [small], c: [podOf('q', { labels: { app: 'web' } })] },
    })
    const zones = () => [cache.countLabelValues('zone'), ...cache.tally(query).byLabel('zone')]
    expect(zones()).toEqual([3, ['1', 1]])
    cache.assume(podInfo(podOf('r', { labels: { app: 'web' } })), 'b')
    expect(zones()).toEqual([3, ['1', 1], ['2', 1]])
    cache.setNode(inZone('a', '2'))
    expect(zones()).toEqual([2, ['2', 2]])
    cache.removeNode('b')
    expect(zones()).toEqual([2, ['2', 1]])
    cache.setNode(inZone('b', '3'))
    expect(zones()).toEqual([3, ['2', 1], ['3', 1]])
  })

  it('accepts a pod that arrives before its node', () => {
    const cache = cacheOf({ nodes: [], pods: { a: [small] } })
    cache.setNode(nodeOf('a'))
    expect(cache.nodes.get('a')?.pods.size).toBe(1)
  })

  it('updates tallies when pods are added, changed and removed', () => {
    const first = boundTo(small, 'a')
    const cache = cacheOf({ nodes: [nodeOf('a'), nodeOf('b')] })
    const tally = cache.tally(query)
    const counts = () =>
      Object.fromEntries([...tally.counts].map(([node, count]) => [node.name, count]))
    cache.setPod(first)
    cache.assume(podInfo(podOf('q', { labels: { app: 'web' } })), 'b')
    expect(counts()).toEqual({ a: 1, b: 1 })
    cache.setPod({ ...first, metadata: { ...first.metadata, deletionTimestamp: '2026-01-01' } })
    expect(counts()).toEqual({ b: 1 })
    cache.removePod('q')
    expect(counts()).toEqual({})
    cache.setPod(first)
    cache.setPod({ ...first, metadata: { ...first.metadata, labels: { app: 'db' } } })
    expect(counts()).toEqual({})
  })

  it('counts the nodes that have an image', () => {
    const images = (name: string) => ({ images: [{ names: [name], sizeBytes: 1 }] })
    const cache = cacheOf({ nodes: [nodeOf('a', images('x')), nodeOf('b', images('x'))] })
    expect(cache.nodesWithImage('x')).toBe(2)
    cache.setNode(nodeOf('a', images('y')))
    cache.removeNode('b')
    expect([cache.nodesWithImage('x'), cache.nodesWithImage('y')]).toEqual([0, 1])
  })

  it('lists nodes round-robin across zones', () => {
    const inZone = (name: string, zone: string) =>
      nodeOf(name, { labels: { 'topology.kubernetes.io/zone': zone } })
    const nodes = [inZone('a1', 'a'), inZone('a2', 'a'), inZone('a3', 'a'), inZone('b1', 'b')]
    const cache = cacheOf({ nodes })
    expect(cache.nodeList.map(({ name }) => name)).toEqual(['a1', 'b1', 'a2', 'a3'])
    cache.setNode(inZone('a2', 'b'))
    expect(cache.nodeList.map(({ name }) => name)).toEqual(['a1', 'a2', 'a3', 'b1'])
  })
})
