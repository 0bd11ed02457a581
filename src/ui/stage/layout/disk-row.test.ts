import { expect, it } from 'vitest'
import type { Rect } from '../../base/rect'
import type { DiskItem } from '../../kinds/storage/disks'
import { placeDisks } from './disk-row'
import { layOutTiles } from './tiles-layout'

function place(workerCount: number, diskCount: number, width: number, height = 560) {
  const workers = Array.from({ length: workerCount }, (_, index) => `worker-${index + 1}`)
  // Every second disk has no worker, and the last disk has a problem.
  const disks = Array.from({ length: diskCount }, (_, index) => ({
    path: `/claims/${index}`,
    node: index % 2 === 0 ? workers[index % workerCount] : undefined,
    tone: index === diskCount - 1 ? 'amber' : 'green',
  })) as DiskItem[]
  const layout = layOutTiles({
    width,
    height,
    clients: ['client'],
    balancers: ['lb-1'],
    masters: ['master-1'],
    workers,
    zones: new Map(),
    services: ['a', 'b', 'c'],
    dns: 'dns',
    masterLines: 0,
    hasDisks: true,
    diskColumns: Math.min(3, Math.floor(diskCount / 2)),
  })
  return { layout, placed: placeDisks(disks, layout, new Set(workers)) }
}

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

it.each([
  [3, 2, 940],
  [3, 500, 560],
  [10, 40, 940],
  [200, 601, 1560],
])('places %i workers and %i disks at a width of %i without overlaps', (workers, count, width) => {
  const { layout, placed } = place(workers, count, width)
  const cards = [...placed.values()]
  expect(cards.flatMap(({ disks }) => disks)).toHaveLength(count)
  expect(placed.has(`object:/claims/${count - 1}`)).toBe(true)
  const rects = cards.map(({ rect }) => rect)
  const all = [...rects, ...layout.machines.values(), ...layout.services.values()]
  expect(rects.filter((a) => all.some((b) => a !== b && overlap(a, b)))).toEqual([])
  expect(rects.filter((rect) => rect.x + rect.width > layout.width)).toEqual([])
})

it('keeps a small cluster with disks readable above an open terminal', () => {
  expect(place(3, 2, 940, 350).layout.scale).toBeGreaterThan(0.72)
})
