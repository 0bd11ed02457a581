import { describe, expect, it } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'

/**
 * Counts the simulation events of a cluster with this many workers, from boot to the end of its
 * first minute.
 */
function eventsWith(workers: number): number {
  const cluster = createCluster({ ...defaultSpec, masters: 1, workers })
  const { sim } = cluster
  while (!cluster.ready()) sim.runUntil(sim.now + seconds(1))
  sim.runUntil(seconds(60))
  return sim.eventsHandled
}

describe('the cost of simulating a cluster', () => {
  it('grows linearly with the number of workers', () => {
    const [few, some, many] = [10, 40, 100].map(eventsWith) as [number, number, number]
    const [first, later] = [(some - few) / 30, (many - some) / 60]
    expect(later / first).toBeLessThan(1.1)
  })
})
