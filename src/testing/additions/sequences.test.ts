// Whatever Add offers, in any order, keeps the user's text and is accepted by the cluster.
// `npm run swarm -- --additions` plays more seeds.
import { expect, it } from 'vitest'
import { playSequence } from './play-sequence'

it.each([1, 2, 3, 4, 5, 6])('the cluster accepts the additions of seed %i', async (seed) => {
  const { counts } = await playSequence(seed)
  expect(counts.get('an addition was written')).toBeGreaterThan(0)
})
