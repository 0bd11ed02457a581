import { expect, it } from 'vitest'
import { record, replay } from './journal'

const seeds = Number(process.env.KUBARIUM_SEEDS ?? 3)

/** Set KUBARIUM_SEEDS=300 to test more seeds. `npm run browsers` runs this check in browsers. */
it.each(Array.from({ length: seeds }, (_, index) => index + 1))(
  'K20 any inputs at any times replay to the same trace hash, seed %i',
  async (seed) => {
    const run = await record(seed)
    expect(await replay(run)).toBe(run.traceHash)
  },
)
