import { expect, it } from 'vitest'
import { overlaps, type Point, type Rect } from '../../base/rect'
import type { DiskItem } from '../../kinds/storage/disks'
import { cellRect, densestLines, gridCapacity, workerBody } from './cell-grid'
import { placeDisks } from './disk-row'
import type { StageInput } from './stage-layout'
import { layOutTiles } from './tiles-layout'
import { trafficWire, type WireEnd } from './traffic-wires'

const names = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => `${prefix}-${index + 1}`)

const shop: StageInput = {
  width: 940,
  height: 580,
  clients: ['client'],
  balancers: ['lb-1'],
  masters: names('master', 3),
  workers: names('worker', 3),
  zones: new Map(),
  masterLines: 0,
  dns: 'kube-system/kube-dns',
  services: names('default/service', 3),
  entryPoints: ['/ingresses/shop'],
  hasVisitors: true,
  hasDisks: true,
}
const many = {
  services: names('default/service', 11),
  entryPoints: names('/ingresses/gate', 3),
  cloudBalancers: names('default/service', 2),
  diskColumns: 2,
}

function crosses(points: readonly Point[], card: Rect): boolean {
  const inner = {
    x: card.x + 0.1,
    y: card.y + 0.1,
    width: card.width - 0.2,
    height: card.height - 0.2,
  }
  return points.slice(1).some((b, index) => {
    const a = points[index]!
    const size = { width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) }
    return overlaps({ x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), ...size }, inner)
  })
}

it.each<[string, Partial<StageInput>]>([
  ['three tiers', {}],
  ['no disks', { hasDisks: false }],
  ['beside the inspector', { width: 600 }],
  ['above the terminal', { width: 1020, height: 330 }],
  ['on a phone', { width: 390, height: 640 }],
  ['notes on slim workers', { workers: names('worker', 4), hasDisks: false, hasWorkerNotes: true }],
  ['two Ingresses', { entryPoints: names('/ingresses/gate', 2) }],
  ['several rows of Services', many],
  ['several rows of workers', { workers: names('worker', 12) }],
])('routes no wire through a master or another unrelated card: %s', (_, changes) => {
  const input = { ...shop, ...changes }
  const layout = layOutTiles(input)
  const disks = [...input.workers, ...input.workers].map((node, i) => ({ path: `/${i}`, node }))
  const plane = [...layout.trafficCards.values()]
  const cells = input.workers.flatMap((id) => {
    const grid = densestLines(workerBody(layout, id))
    const machine = layout.machines.get(id)!
    return Array.from({ length: gridCapacity(grid) }, (_, i) => ({
      rect: cellRect(grid, i),
      machine,
      hasDisks: input.hasDisks,
    }))
  })
  const nodes = [...input.masters, ...input.workers].map((id) => layout.machines.get(id)!)
  const ends: WireEnd[] = [
    ...plane.map((rect) => ({ rect })),
    ...cells,
    ...nodes.map((rect) => ({ rect, machine: rect })),
  ]
  const placedDisks = placeDisks(disks as DiskItem[], layout, new Set(input.workers)).values()
  const cards = [...ends, ...placedDisks, { rect: layout.waiting }].map(({ rect }) => rect)
  for (const { x, y, width, height } of input.hasWorkerNotes ? nodes.slice(3) : [])
    cards.push({ x: x + 24, y: y + height - 16, width: width - 48, height: 14 })
  const crossings = plane.flatMap((rect, index) =>
    ends.flatMap((end) => {
      if (end.rect === rect) return []
      const track = { index, count: plane.length }
      return [
        trafficWire(layout, [{ rect }, end], track),
        trafficWire(layout, [end, { rect }], track),
      ].flatMap(({ points }) =>
        cards
          .filter((card) => card !== end.machine && crosses(points, card))
          .map((card) => JSON.stringify({ card, points })),
      )
    }),
  )
  expect(crossings.slice(0, 1)).toEqual([])
  expect(plane.filter((a) => plane.some((b) => a !== b && overlaps(a, b)))).toEqual([])
  const isOutside = ({ x, y, width, height }: Rect) =>
    x + width > layout.width || y + height > layout.height
  expect(plane.filter(isOutside)).toEqual([])
})
