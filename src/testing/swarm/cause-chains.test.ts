import { expect, it } from 'vitest'
import { sampleOf } from '../../tools/test-run/landing'
import { checkCauseChains, type Disruption } from './cause-chains'

/** Set KUBARIUM_SEEDS=200 to test more seeds. */
const seeds = Number(process.env.KUBARIUM_SEEDS ?? 10)
const seen = new Set<Disruption>()

const allSeeds = Array.from({ length: seeds }, (_, index) => index + 1)

it.each(sampleOf(allSeeds, 4))(
  "every pod's chain ends in an input, the start or a schedule, and a replacement's in its disruption, seed %i",
  (seed) => {
    const checked = checkCauseChains(seed)
    expect(checked.length).toBeGreaterThan(0)
    for (const disruption of checked) seen.add(disruption)
  },
)

it('the seeds replace pods after every kind of disruption @nightly', () => {
  expect([...seen].sort()).toEqual(['deletion', 'drain', 'outage', 'preemption'])
})
