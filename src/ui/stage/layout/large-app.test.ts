import { describe, expect, it } from 'vitest'
import { overlaps } from '../../base/rect'
import { cellSizesFor, chooseCellSize, gridCapacity, workerBody, workerGrid } from './cell-grid'
import { appCellsOf, reduceForApp } from './large-app'
import { FOLDED_SERVICES, VISITORS } from './service-row'
import { layOutStage, type StageInput } from './stage-layout'

const services = Array.from({ length: 12 }, (_, index) => `default/service-${index + 1}`)
const twelve: StageInput = {
  width: 1920,
  height: 920,
  clients: ['client'],
  balancers: ['lb-1'],
  masters: ['master-1', 'master-2', 'master-3'],
  workers: ['worker-1', 'worker-2', 'worker-3'],
  zones: new Map(),
  masterLines: 0,
  dns: 'kube-system/kube-dns',
  services,
  notableServices: ['default/service-7'],
  hasVisitors: true,
  hasMeters: true,
  appCells: 6,
  chains: services.map((id) => ({
    root: { id, label: id, width: 240, briefWidth: 170 },
    owned: [],
    ownedWidth: 220,
    rank: 3,
    isActive: false,
  })),
}
const folded: Partial<StageInput> = { hasCurtain: true, isFolded: true, masters: [] }
const presenter: Partial<StageInput> = { width: 853, height: 346, presenterScaleMin: 1 }

it.each([
  { replicas: [1, 1, 1, 1], workers: 3, cells: undefined },
  { replicas: [1, 1, 1, 1, 1], workers: 30, cells: undefined },
  { replicas: [1, 1, 1, 1, 1], workers: 1, cells: 5 },
  { replicas: [1, 1, 1, 1, 1], workers: 3, cells: 3 },
  { replicas: [0, 0, 1, 1, 1], workers: 3, cells: 3 },
  { replicas: [50, 1, 1, 1, 1], workers: 3, cells: 3 },
])('needs $cells cells for $replicas on $workers workers', ({ replicas, workers, cells }) => {
  expect(appCellsOf(replicas, workers)).toBe(cells)
})

describe('reduceForApp', () => {
  it.each([
    { name: '1920×1080', size: {}, masters: true, shown: 12 },
    { name: 'beside the editor', size: { width: 940, height: 580 }, masters: true, shown: 1 },
    { name: 'presenter mode', size: presenter, masters: false, shown: 1 },
    { name: 'the player', size: { width: 800, height: 340 }, masters: false, shown: 1 },
  ])('shows six named pods on each worker, and Visitors: $name', ({ size, masters, shown }) => {
    const input = { ...twelve, ...size }
    const layout = layOutStage(reduceForApp(input, folded))
    const visitors = layout.trafficCards.get(VISITORS)!
    expect((visitors.y + visitors.height) * layout.scale).toBeLessThanOrEqual(input.height)
    const body = workerBody(layout, 'worker-1')
    const grid = workerGrid(body, chooseCellSize(body, 6, cellSizesFor(body, layout)))
    expect(gridCapacity(grid)).toBeGreaterThanOrEqual(6)
    expect(grid.width).toBeGreaterThanOrEqual(170)
    expect(layout.machines.has('master-1')).toBe(masters)
    expect(services.filter((key) => layout.services.has(key))).toHaveLength(shown)
    const cards = [...layout.machines.values(), ...layout.trafficCards.values()]
    if (layout.curtain) cards.push(layout.curtain)
    expect(cards.filter((a) => cards.some((b) => a !== b && overlaps(a, b)))).toEqual([])
  })

  it('leaves a small app alone', () => {
    const input = { ...twelve, ...presenter, appCells: undefined }
    expect(reduceForApp(input, folded)).toBe(input)
  })

  it('unfolds the most notable Services without moving a worker', () => {
    const layoutWith = (notableServices: readonly string[]) =>
      layOutStage(reduceForApp({ ...twelve, ...presenter, notableServices }, folded))
    const layout = layoutWith(services.toReversed())
    const row = [twelve.dns, FOLDED_SERVICES, services.at(-1), ...services.slice(-3, -1)]
    expect([...layout.trafficCards.keys()]).toEqual([...row, VISITORS])
    expect(layout.machines).toEqual(layoutWith([]).machines)
  })
})
