import { expect, it } from 'vitest'
import type { Node, Pod } from '../../api/generated/core-v1'
import type { NodeStats } from '../../api/kubelet-stats'
import { seconds } from '../../sim/time'
import { MetricsStorage } from './storage'

const node = { metadata: { name: 'n' } } as Node
const pod = { metadata: { name: 'p', namespace: 'default' }, spec: { nodeName: 'n' } } as Pod

/** A scrape at second `at`, of one container that has used half a CPU since second `startedAt`. */
function batch(at: number, startedAt = 0): Map<string, NodeStats> {
  const usage = { cpuMicros: seconds(at - startedAt) / 2, workingSetBytes: 2 ** 20 }
  const container = { id: `${startedAt}`, name: 'c', startedAt: seconds(startedAt), ...usage }
  const pods = [{ ...pod.metadata, containers: [container] }]
  return new Map([['n', { at: seconds(at), ...usage, pods } as unknown as NodeStats]])
}

function storing(...batches: Map<string, NodeStats>[]): MetricsStorage {
  const storage = new MetricsStorage(seconds(15))
  for (const one of batches) storage.store(one)
  return storage
}

it('needs two consecutive samples', () => {
  expect(storing(batch(100)).isReady).toBe(false)
  expect(storing(batch(100), new Map(), batch(130)).nodeMetrics(node, 0)).toBeUndefined()
  expect(storing(batch(100), batch(115)).nodeMetrics(node, 0)).toMatchObject({
    window: '15s',
    usage: { cpu: '500m', memory: '1Mi' },
  })
})

it('measures a restarted container from its start, once it is 10 s old', () => {
  expect(storing(batch(100), batch(115, 108)).podMetrics(pod, 0)).toBeUndefined()
  expect(storing(batch(100), batch(115, 103)).podMetrics(pod, 0)).toMatchObject({
    window: '12s',
    containers: [{ usage: { cpu: '500m' } }],
  })
})
