import { expect, it } from 'vitest'
import { runSeed } from './run-seed'

// One swarm seed for the quick test tier. swarm.test.ts runs other seeds in the slow tier.
it('a cluster keeps every invariant under random faults, and converges', () => {
  expect(runSeed(11).revisions).toBeGreaterThan(200)
})
