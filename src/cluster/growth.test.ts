import { describe, expect, it } from 'vitest'
import { defaultSpec } from '../lab/spec'
import { seconds } from '../sim/time'
import { createCluster } from './create-cluster'

/** Events until so many workers are Ready and have had a minute together. */
function eventsWith(workers: number): number {
  const cluster = createCluster({ ...defaultSpec, masters: 1, workers })
  const { sim } = cluster
  while (!cluster.ready()) sim.runUntil(sim.now + seconds(1))
  sim.runUntil(seconds(60))
  return sim.eventsHandled
}

describe('a cluster that grows', () => {
  it('costs as much for each worker, however many there are', () => {
    const [few, some, many] = [10, 40, 100].map(eventsWith) as [number, number, number]
    const [first, later] = [(some - few) / 30, (many - some) / 60]
    expect(later / first).toBeLessThan(1.1)
  })
})
