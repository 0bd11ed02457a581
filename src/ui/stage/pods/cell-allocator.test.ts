import { expect, it } from 'vitest'
import type { Rect } from '../../base/rect'
import { layOutTiles } from '../layout/tiles-layout'
import { CellAllocator } from './cell-allocator'
import type { PodIndex } from './pod-index'

const workers = ['worker-1', 'worker-2', 'worker-3']
const stage = { clients: [], balancers: [], masters: ['master-1'], workers, masterLines: 0 }

/** Returns a function that places pods, given as one letter each. Capitals are terminating. */
function allocator(width: number, height: number) {
  const layout = layOutTiles({ ...stage, width, height, zones: new Map(), services: ['web'] })
  const cells = new CellAllocator()
  return (names: readonly string[], revision?: object) => {
    const podsOn = (location: string, index: number) =>
      Array.from(names[index] ?? '', (name) => {
        const metadata = name < 'a' ? { deletionTimestamp: 'now' } : {}
        return { key: name.toLowerCase(), location, revision, pod: { metadata } }
      })
    const all = workers.map((location, index) => ({ location, pods: podsOn(location, index) }))
    const index = {
      locations: new Map(all.map((one) => [one.location, one])),
      pod: (key: string) => all.flatMap(({ pods }) => pods).find((pod) => pod.key === key),
    }
    const { of } = cells.arrange(index as unknown as PodIndex, layout, stage.masters)
    return (keys: string) => Array.from(keys, (key) => of(key)!.rect)
  }
}

it.each([
  [984, 400],
  [984, 483],
  [922, 546],
  [1380, 900],
])('moves no pod when a worker fails and returns, at %i × %i', (width, height) => {
  const place = allocator(width, height)
  const before = place(['ab', 'cde', 'fgh'])('abfgh')
  expect(place(['abi', 'CDE', 'fghjk'])('abfgh')).toEqual(before)
  expect(place(['abi', '', 'fghjk'])('abfgh')).toEqual(before)
})

it('closes the gaps that a rollout leaves', () => {
  const place = allocator(984, 483)
  place(['ABcd'], {})
  const corners = (rects: readonly Rect[]) => rects.map(({ x, y }) => [x, y])
  const first = place(['ABcd'], {})('ab')
  expect(corners(place(['cd'])('cd'))).toEqual(corners(first))
})

it('keeps tiles on a low worker', () => {
  expect(allocator(984, 370)(['a', 'b', 'c'])('a')[0]!.height).toBeGreaterThanOrEqual(72)
})
