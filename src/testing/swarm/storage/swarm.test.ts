import { expect, it } from 'vitest'
import { sampleOf } from '../../../tools/test-run/landing'
import { runStorageSeed } from './run-seed'

/**
 * Runs in which disks move, and two regression seeds:
 * - 17, 18: a disk is taken from an isolated worker that keeps writing. A mutant needs this.
 * - 1, 22: a disk is taken from a dead worker.
 * - 8, 24: the disks are zonal.
 * - 11: a disk returns to a node that still has the mount from before a forced detach.
 * - 303: a node plugin's old pod exits after its replacement has registered.
 */
const seeds = [18, 17, ...sampleOf([1, 22, 8, 24], 2), 11, 303]

it.each(seeds)('ST1, ST2, ST3, ST4, ST5: disks survive random storage faults, seed %i', (seed) => {
  expect(runStorageSeed(seed).revisions).toBeGreaterThan(200)
})
