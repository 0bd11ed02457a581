import { expect, it } from 'vitest'
import type { Pod } from '../../../api/generated/core-v1'
import { type EvictionCandidate, rankForEviction } from './ranking'

function candidate(name: string, [used, request, priority]: readonly number[]): EvictionCandidate {
  const containers = [{ name, resources: { requests: { memory: `${request}` } } }]
  const pod = { metadata: { name }, spec: { priority, containers } } as unknown as Pod
  const usage = { memoryBytes: used ?? 0, ephemeralBytes: 0, containers: [], emptyDirs: new Map() }
  return { pod, usage: used === 0 ? undefined : usage }
}

it('ranks by use above the request, then priority, then the amount above the request', () => {
  const expected = [
    candidate('not running', [0, 0, 9]),
    candidate('far above', [500, 100, 0]),
    candidate('larger, but less above', [900, 800, 0]),
    candidate('furthest above, but important', [900, 0, 5]),
    candidate('within its request', [1_000, 1_000, -5]),
    candidate('far below', [10, 1_000, -5]),
  ]
  const names = (list: readonly EvictionCandidate[]) => list.map(({ pod }) => pod.metadata.name)
  expect(names(rankForEviction(expected.toReversed(), 'memory'))).toEqual(names(expected))
})
