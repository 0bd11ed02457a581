import { describe, expect, it } from 'vitest'
import { runSeed } from './run-seed'

/**
 * Seeds that once failed, beside the first ten. 5157: compacted between two digests. 20048: a
 * container was forgotten with its machine's power, and its pod went back to Pending. 30070: an API
 * server died before it answered a create. 30356: one died between the two steps of a deletion.
 * 30000: a new API server took over the identity lease of the old one as if it were its own.
 */
const kept = [5157, 20048, 30000, 30070, 30356]
/**
 * The same with a cloud around the cluster. 30: a lease of the API server before was written late, and
 * its successor took it over. 36: no worker was left, and nobody outside reached a Service.
 */
const keptInCloud = [1, 30, 36]
const seeds = [...Array.from({ length: 10 }, (_, i) => i + 1), ...kept]

describe('a whole cluster, disturbed and left alone', () => {
  it.each(seeds)('converges with every invariant, seed %i', (seed) => {
    const { revisions } = runSeed(seed)
    expect(revisions).toBeGreaterThan(200)
  })

  it.each(keptInCloud)(
    'converges at a provider, and leaves nothing behind there, seed %i',
    (seed) => {
      expect(runSeed(seed, 'cloud').revisions).toBeGreaterThan(200)
    },
  )

  it('K2: runs the same twice', () => {
    expect(runSeed(4).traceHash).toBe(runSeed(4).traceHash)
  })
})
