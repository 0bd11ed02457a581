import { describe, expect, it } from 'vitest'
import { overlaps, type Rect } from '../../base/rect'
import { zoomLevelOf } from '../surface/zoom-level'
import {
  cellRect,
  densestLines,
  masterGrid,
  TALL_HEAD,
  TALL_SIDE,
  tallGrid,
  waitingGrid,
  workerBody,
  workerGrid,
} from './cell-grid'
import { masterSlots, workerSlots } from './component-slots'
import { squareAt } from './fine-grid'
import { gapPath } from './gap-path'
import { heartbeatPath, railOf } from './heartbeat-path'
import { roundedPath } from './polyline'
import { Slots } from './slots'
import type { StageInput, StageLayout } from './stage-layout'
import { layOutTiles } from './tiles-layout'
import { entranceWire } from './wires'
import type { ChainOutline } from './workload-cards'

function machines(role: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${role}-${index + 1}`)
}

function input(changes: Partial<StageInput> = {}): StageInput {
  return {
    width: 940,
    height: 600,
    clients: ['client'],
    balancers: ['lb-1'],
    masters: machines('master', 3),
    workers: machines('worker', 3),
    zones: new Map(),
    services: ['default/web', 'default/kubernetes'],
    masterLines: 0,
    ...changes,
  }
}

function inZones(workers: readonly string[], zones: number): ReadonlyMap<string, string> {
  return new Map(workers.map((id, index) => [id, 'abcdef'[index % zones]!]))
}

/** Returns every cell of a layout, paired with the card that contains it. */
function cellsOf(layout: StageLayout, stageInput: StageInput): (readonly [Rect, Rect])[] {
  const workers = stageInput.workers.map((id) => {
    const card = layout.machines.get(id)!
    return [card, densestLines(workerBody(layout, id))] as const
  })
  const masters = stageInput.masters.map((id) => {
    const card = layout.machines.get(id)!
    return [card, masterGrid(card, layout)] as const
  })
  const waiting = [layout.waiting, waitingGrid(layout)] as const
  return [...workers, ...masters, waiting].flatMap(([card, grid]) =>
    Array.from(
      { length: grid.columns * grid.rows },
      (_, slot) => [cellRect(grid, slot), card] as const,
    ),
  )
}

function chain(name: string): ChainOutline {
  return {
    id: `deployment:${name}`,
    label: name,
    textWidth: 76,
    hasBody: true,
    rank: 3,
    isActive: false,
  }
}

const shop: Partial<StageInput> = {
  chains: ['api', 'db', 'frontend', 'report'].map((name) => chain(name)),
  services: ['default/api', 'default/db', 'default/frontend'],
  hasWorkerFoot: true,
  hasVisitors: true,
  hasDisks: true,
}

const cases: { name: string; changes: Partial<StageInput> }[] = [
  { name: 'default at 1280×720', changes: {} },
  { name: 'with the inspector open', changes: { width: 640 } },
  { name: 'at 1920×1080', changes: { width: 1560, height: 950 } },
  {
    name: 'one master, no worker, nothing else',
    changes: { masters: machines('master', 1), workers: [], services: [] },
  },
  { name: 'a shop above a terminal', changes: { ...shop, width: 1025, height: 352 } },
  { name: 'a shop on a phone', changes: { ...shop, width: 390, height: 700, hasProvider: true } },
  { name: 'a shop on seven workers', changes: { ...shop, workers: machines('worker', 7) } },
  { name: 'in a cloud', changes: { hasProvider: true } },
  { name: 'in a cloud, with the inspector open', changes: { hasProvider: true, width: 640 } },
  { name: 'hosted masters, hidden', changes: { hasCurtain: true, masters: [], hasProvider: true } },
  { name: 'hosted masters, shown', changes: { hasCurtain: true, hasProvider: true } },
  { name: 'one workload, narrow', changes: { chains: [chain('web')], width: 640 } },
  { name: 'a pod that fits no node', changes: { chains: [chain('web')], hasWaitingReason: true } },
  {
    name: 'forty Deployments',
    changes: { chains: machines('app', 40).map((name) => chain(name)) },
  },
  { name: 'a split, with meters', changes: { isSplit: true, hasWorkerNotes: true } },
  { name: 'seven masters', changes: { masters: machines('master', 7) } },
  { name: 'external etcd', changes: { etcd: machines('etcd', 3), masterLines: 1 } },
  { name: 'seven external etcd members', changes: { etcd: machines('etcd', 7), width: 640 } },
  { name: 'thirty workers', changes: { workers: machines('worker', 30) } },
  {
    name: 'thirty workers in three zones',
    changes: {
      workers: machines('worker', 30),
      zones: inZones(machines('worker', 30), 3),
      masterLines: 2,
    },
  },
  {
    name: 'five hundred workers in three zones',
    changes: {
      workers: machines('worker', 500),
      zones: inZones(machines('worker', 500), 3),
    },
  },
  {
    name: 'rows under masters and many services',
    changes: { masterLines: 1, services: machines('default/s', 9) },
  },
]

describe('layOutTiles', () => {
  it.each(cases)(
    'fits the viewport without overlap and keeps pods inside their cards: $name',
    ({ changes }) => {
      const stageInput = input(changes)
      const layout = layOutTiles(stageInput)
      const cards: Rect[] = [
        ...layout.machines.values(),
        ...[...layout.chips.values()].map(({ rect }) => rect),
        ...(layout.moreChips ? [layout.moreChips] : []),
        ...(layout.provider ? [layout.provider] : []),
        ...(layout.curtain ? [layout.curtain] : []),
        layout.waiting,
        layout.controlLabel,
        ...layout.services.values(),
      ]
      cards.forEach((a, i) => {
        expect(cards.slice(i + 1).filter((b) => overlaps(a, b))).toEqual([])
      })
      const cells = cellsOf(layout, stageInput)
      for (const [cell, parentCard] of cells) {
        expect(cell.x).toBeGreaterThanOrEqual(parentCard.x)
        expect(cell.x + cell.width).toBeLessThanOrEqual(parentCard.x + parentCard.width + 0.001)
        expect(cell.y + cell.height).toBeLessThanOrEqual(parentCard.y + parentCard.height)
      }
      for (const { rect } of layout.lanes) {
        for (const other of layout.lanes) {
          if (other.rect !== rect) expect(overlaps(rect, other.rect)).toBe(false)
        }
        expect(overlaps(rect, layout.waiting)).toBe(false)
      }
      expect(layout.width * layout.scale).toBeLessThanOrEqual(stageInput.width + 1)
      expect(layout.height * layout.scale).toBeLessThanOrEqual(stageInput.height + 1)
    },
  )

  it('fills most of the viewport at the default size', () => {
    for (const size of [
      { width: 940, height: 600 },
      { width: 1560, height: 950 },
    ]) {
      const layout = layOutTiles(input(size))
      expect(layout.width * layout.scale).toBeGreaterThan(size.width * 0.97)
      expect(layout.height * layout.scale).toBeGreaterThan(size.height * 0.9)
    }
  })

  it.each(cases)('routes heartbeats past all chips and machines: $name', ({ changes }) => {
    const stageInput = input(changes)
    const layout = layOutTiles(stageInput)
    const cards = [...layout.machines.values(), ...[...layout.chips.values()].map((c) => c.rect)]
    for (const id of stageInput.workers.slice(0, 12)) {
      const points = heartbeatPath(layout, layout.machines.get(id)!)
      expect(points.at(-1)!.y).toBeCloseTo(railOf(layout))
      points.slice(1).forEach((b, index) => {
        const a = points[index]!
        const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)]
        const line = { x, y, width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) - 0.01 }
        expect(cards.filter((card) => overlaps(line, card))).toEqual([])
      })
    }
  })

  it('shows the default cluster and web unscaled beside the editor, with room for pending pods below web', () => {
    const layout = layOutTiles(input({ width: 984, height: 518, chains: [chain('web')] }))
    expect(layout.scale).toBe(1)
    expect(layout.workerComponentRows).toBe(1)
    expect(layout.waiting.x).toBe(layout.chips.get('deployment:web')!.rect.x)
    expect(waitingGrid(layout).rows).toBeGreaterThanOrEqual(2)
  })

  it.each([1, 3, 7, 12])('never shrinks text or drops a component with %d workers', (count) => {
    const workers = machines('worker', count)
    for (const width of [360, 640, 940, 1025]) {
      for (const height of [200, 350, 580]) {
        const zones = inZones(workers, 3)
        const layout = layOutTiles(input({ ...shop, workers, zones, width, height }))
        expect(layout.scale).toBe(1)
        expect(masterSlots(layout, 'master-1').size + workerSlots(layout, 'worker-1').size).toBe(7)
        expect(layout.chips.size === shop.chains!.length || layout.moreChips).toBeTruthy()
      }
    }
  })

  it("gives up empty space, then the masters' names, and then the pods' tiles", () => {
    const details = [560, 380, 330, 280].map((height) => {
      const layout = layOutTiles(input({ height, chains: [chain('web')] }))
      const needs = { present: 1, reserved: 2, allowsCubes: true }
      return [
        layout.density,
        layout.hasMasterNames,
        workerGrid(workerBody(layout, 'worker-1'), needs).size,
      ]
    })
    expect(details).toEqual([
      ['roomy', true, 'tile'],
      ['tight', true, 'tile'],
      ['tight', false, 'tile'],
      ['tight', false, 'card'],
    ])
  })

  it.each([640, 940, 1560])(
    'keeps components inside their card and above its pods at %d',
    (width) => {
      const layout = layOutTiles(input({ width }))
      const [master, worker] = [layout.machines.get('master-1')!, layout.machines.get('worker-1')!]
      const components = workerSlots(layout, 'worker-1')
      expect([...components.keys()]).toEqual(['kubelet', 'runtime', 'kube-proxy'])
      for (const { x, y, width, height } of components.values()) {
        expect(x + width).toBeLessThan(worker.width)
        expect(worker.y + y + height).toBeLessThan(workerBody(layout, 'worker-1').y)
      }
      for (const { y, height } of masterSlots(layout, 'master-1').values()) {
        expect(y + height).toBeLessThan(master.height)
      }
    },
  )

  it("keeps the workers' components above an open terminal in a 720-pixel window", () => {
    const layout = layOutTiles(input({ width: 939, height: 366, chains: [chain('web')] }))
    expect(layout.workerComponentRows).toBe(1)
  })

  it('drops the components of the workers in a large cluster', () => {
    expect(layOutTiles(input({ workers: machines('worker', 30) })).workerComponentRows).toBe(0)
  })

  it.each([30, 40])('shows %d workers as an overview with zones in a 1280×720 window', (count) => {
    const workers = machines('worker', count)
    const zones = inZones(workers, 3)
    const { scale, lanes } = layOutTiles(input({ width: 1280, height: 578, workers, zones }))
    expect(zoomLevelOf(scale, 'cards')).toBe('overview')
    expect(lanes).toHaveLength(3)
  })

  it('leaves room for the votes below the masters while the network is split', () => {
    const layout = layOutTiles(input({ isSplit: true }))
    const master = layout.machines.get('master-1')!
    expect(
      layout.control.y + layout.control.height - master.y - master.height,
    ).toBeGreaterThanOrEqual(28)
  })

  it('moves configuration and idle workloads into the menu before one that is changing', () => {
    const chains = [
      { ...chain('changing'), isActive: true },
      ...machines('app', 20).map((name) => chain(name)),
      { ...chain('nightly'), rank: 2 },
      { ...chain('budget'), rank: 0 },
    ]
    const { chips, moreChips } = layOutTiles(input({ chains, width: 640 }))
    const names = ['changing', 'app-1', 'app-20', 'nightly', 'budget']
    expect(names.filter((name) => chips.has(`deployment:${name}`))).toEqual(['changing', 'app-20'])
    expect(moreChips).toBeDefined()
  })

  it('puts zones side by side and each worker in the lane of its zone', () => {
    const workers = machines('worker', 30)
    const zones = inZones(workers, 3)
    const layout = layOutTiles(input({ workers, zones }))
    expect(layout.lanes.map(({ zone }) => zone)).toEqual(['a', 'b', 'c'])
    for (const id of workers) {
      const card = layout.machines.get(id)!
      const lane = layout.lanes.find(({ zone }) => zone === zones.get(id))!.rect
      expect(card.x).toBeGreaterThan(lane.x)
      expect(card.x + card.width).toBeLessThan(lane.x + lane.width)
      expect(card.y + card.height).toBeLessThan(lane.y + lane.height)
    }
  })
})

describe('workerGrid', () => {
  const body = { x: 0, y: 0, width: 240, height: 112 }
  it.each([
    [2, 'tile'],
    [5, 'card'],
    [8, 'line'],
    [20, 'cube'],
    [99, 'line'],
  ] as const)('with %d pods, chooses %s', (pods, size) => {
    expect(workerGrid(body, { present: pods, reserved: pods, allowsCubes: true }).size).toBe(size)
  })
})

describe('tallGrid', () => {
  const card = { x: 0, y: 0, width: 272, height: 136 }

  it.each([
    [1, 40],
    [2, 25],
    [4, 16],
  ])('fills the card with %d cells that each hold %d pods', (cells, pods) => {
    const grid = tallGrid(card, { cells, pods })!
    const last = cellRect(grid, cells - 1)
    expect(last.y + last.height).toBeCloseTo(card.height)
    const square = squareAt(grid.squares!, pods - 1)
    expect(square.x + square.width).toBeLessThan(grid.width - 2 * TALL_SIDE)
    expect(square.y + square.height).toBeLessThan(grid.height - TALL_HEAD - TALL_SIDE)
  })

  it('keeps squares within the height of a low cell', () => {
    const grid = tallGrid({ x: 0, y: 0, width: 356, height: 64 }, { cells: 1, pods: 5 })!
    expect(squareAt(grid.squares!, 0).height).toBeLessThan(grid.height - TALL_HEAD - TALL_SIDE)
  })

  it('returns undefined if the cells do not fit on the card', () => {
    expect(tallGrid(card, { cells: 5, pods: 16 })).toBeUndefined()
  })
})

describe('Slots', () => {
  it('keeps a slot when a neighbor is released, and gives a new key the lowest free slot', () => {
    const slots = new Slots()
    for (const key of ['a', 'b', 'c']) slots.take(key)
    slots.release('b')
    expect(slots.get('c')).toBe(2)
    expect(slots.take('d')).toBe(1)
    expect(slots.take('a')).toBe(0)
  })

  it('moves keys beyond a limit into the free slots below it', () => {
    const slots = new Slots()
    for (const key of ['a', 'b', 'c', 'd']) slots.take(key)
    slots.release('b')
    slots.compact(3)
    expect(['a', 'd', 'c'].map((key) => slots.get(key))).toEqual([0, 1, 2])
  })
})

describe('wires', () => {
  it('reaches masters in every row without running behind another master', () => {
    const layout = layOutTiles(input({ width: 500, masters: machines('master', 7) }))
    const from = layout.machines.get('lb-1')!
    for (const id of machines('master', 7)) {
      const points = entranceWire(layout, from, layout.machines.get(id)!)
      points.slice(1).forEach((b, index) => {
        const a = points[index]!
        const line = {
          x: Math.min(a.x, b.x) - 0.5,
          y: Math.min(a.y, b.y) + 0.5,
          width: Math.abs(a.x - b.x) + 1,
          height: Math.max(0.1, Math.abs(a.y - b.y) - 1),
        }
        for (const other of machines('master', 7)) {
          expect(overlaps(line, layout.machines.get(other)!)).toBe(false)
        }
      })
    }
  })

  it.each([3, 7])(
    'routes fault wires among %d masters and the workers only through gaps',
    (count) => {
      const masters = machines('master', count)
      const layout = layOutTiles(input({ width: 700, masters, workers: machines('worker', 6) }))
      const cards = [...layout.machines.values(), layout.waiting]
      const ends = [...masters, 'worker-1', 'worker-4', 'worker-6']
      let index = 0
      for (const from of ends) {
        for (const to of ends) {
          if (from === to) continue
          index += 1
          const points = gapPath(layout, [from, to], index)!
          points.slice(1).forEach((b, i) => {
            const a = points[i]!
            const line = {
              x: Math.min(a.x, b.x),
              y: Math.min(a.y, b.y),
              width: Math.abs(a.x - b.x),
              height: Math.abs(a.y - b.y),
            }
            for (const card of cards) expect(overlaps(line, card)).toBe(false)
          })
        }
      }
    },
  )

  it('rounds corners and leaves straight lines unchanged', () => {
    expect(
      roundedPath([
        { x: 0, y: 0 },
        { x: 0, y: 50 },
      ]),
    ).toBe('M0,0L0,50')
    expect(
      roundedPath([
        { x: 0, y: 0 },
        { x: 0, y: 50 },
        { x: 50, y: 50 },
      ]),
    ).toBe('M0,0L0,43Q0,50 7,50L50,50')
  })
})
