import { expect, it } from 'vitest'
import type { NetworkGroups } from '#engine/lab/commands/commands'
import { layOutTiles } from '../layout/tiles-layout'
import { layOutSplit, orderBySide } from './split-layout'

const names = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${prefix}-${index + 1}`)

function place(split: NetworkGroups, { masters = 4, etcd = 0, workers = 3, width = 1200 }) {
  const model = {
    clients: ['outside'],
    balancers: ['lb-1'],
    masters: names('master', masters),
    etcd: names('etcd', etcd),
    workers: names('worker', workers),
    zones: names('worker', workers).map((id, index) => [id, 'abc'.charAt(index % 3)] as const),
  }
  const ordered = orderBySide(model, split)
  const rest = { width, height: 640, services: [], masterLines: 0, isSplit: true }
  const layout = layOutTiles({ ...ordered, zones: new Map(ordered.zones), ...rest })
  return { layout, ...layOutSplit(layout, model, split) }
}

it.each<[string, NetworkGroups, Parameters<typeof place>[1]]>([
  [
    'halves',
    [
      ['master-1', 'master-2'],
      ['master-3', 'master-4'],
    ],
    {},
  ],
  [
    'masters that are not adjacent',
    [
      ['master-4', 'master-2'],
      ['master-1', 'master-3'],
    ],
    {},
  ],
  ['masters against workers', [names('master', 4), names('worker', 3)], {}],
  ['rows of masters', [['master-7'], names('master', 6)], { masters: 7, width: 600 }],
  [
    'an external etcd',
    [
      ['master-2', 'etcd-3'],
      ['master-1', 'etcd-1'],
    ],
    { etcd: 3 },
  ],
  ['workers in zones', [['master-2', 'worker-9', 'worker-4'], names('worker', 3)], { workers: 12 }],
])('draws the line with each card on its side, for %s', (_, split, cluster) => {
  const { layout, parts } = place(split, cluster)
  const lineAt = (y: number) =>
    parts.flatMap((points) =>
      points.flatMap((from, index) =>
        from.y < y && y < (points[index + 1]?.y ?? 0) ? from.x : [],
      ),
    )
  for (const [side, group] of split.entries()) {
    for (const id of group) {
      const { x = 0, y = 0, width = 0, height = 0 } = layout.machines.get(id) ?? {}
      const sides = lineAt(y + height / 2).map((at) => (x + width < at ? 0 : x > at ? 1 : 'on it'))
      expect(sides, id).toEqual([side])
    }
  }
})

it('names the side of each card whose position does not show it', () => {
  const { sides, parts } = place([['master-1', 'lb-1'], ['master-3']], { masters: 3 })
  expect([...sides].map(([id, text]) => `${id}: ${text}`)).toEqual([
    'lb-1: left side',
    'master-2: both sides',
  ])
  expect(parts).toHaveLength(1)
})

it("puts the left side's votes at its own masters if the last row has none of them", () => {
  const masters = names('master', 5)
  const at = (count: number) =>
    place([masters.slice(0, count), masters.slice(count)], { masters: 5, width: 480 })
  const { layout, leftRow } = at(2)
  const { x, y } = layout.machines.get('master-1')!
  expect(leftRow).toMatchObject({ x, y })
  expect(x + leftRow!.width).toBeLessThan(layout.machines.get('master-3')!.x)
  expect(at(4).leftRow).toBeUndefined()
})
