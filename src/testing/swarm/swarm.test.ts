import { describe, expect, it } from 'vitest'
import { sampleOf } from '../../tools/test-run/landing'
import { runSeed } from './run-seed'

/**
 * Regression seeds, which run in addition to the first five:
 * - 5157: a compaction happens between two members' hashes.
 * - 20048: a power cut erases a container's record, and its pod must not go back to Pending.
 * - 30000: a restarted API server finds the identity Lease of its predecessor.
 * - 30070: an API server crashes before it responds to a create.
 * - 30356: an API server crashes between the two steps of a deletion.
 */
const regressionSeeds = [5157, 20048, 30000, 30070, 30356]
/**
 * Seeds for runs with a cloud provider. Two are regression seeds:
 * - 30: the previous API server's Lease is written late, and its successor finds it.
 * - 36: no worker is left, and external clients must still reach a Service.
 */
const cloudSeeds = [1, 30, 36]
const seeds = [...sampleOf([1, 2, 3, 4, 5], 3), ...regressionSeeds]

const traceHashBySeed = new Map<number, string>()

describe('a cluster after random faults', () => {
  it.each(seeds)('converges and keeps every invariant, seed %i', (seed) => {
    const { revisions, traceHash } = runSeed(seed)
    traceHashBySeed.set(seed, traceHash)
    expect(revisions).toBeGreaterThan(200)
  })

  it.each(cloudSeeds)(
    'converges with a cloud provider, and leaks no cloud resources, seed %i',
    (seed) => {
      expect(runSeed(seed, 'cloud').revisions).toBeGreaterThan(200)
    },
  )

  it('K2: produces the same trace twice from one seed', () => {
    expect(runSeed(4).traceHash).toBe(traceHashBySeed.get(4) ?? runSeed(4).traceHash)
  })
})
