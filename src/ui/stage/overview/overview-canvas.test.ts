import { expect, it, vi } from 'vitest'
import type { Palette } from '../../session/view/palette'
import { layOutTiles } from '../layout/tiles-layout'
import { CellAllocator } from '../pods/cell-allocator'
import type { PodIndex } from '../pods/pod-index'
import type { MachineSummary } from './machine-summaries'
import { OverviewCanvas } from './overview-canvas'
import { type OverviewScene, overviewGrids } from './overview-scene'

const model = {
  clients: ['client'],
  balancers: ['lb-1'],
  masters: ['master-1'],
  etcd: [],
  workers: ['w-1'],
}
const rest = { width: 900, height: 500, zones: new Map(), services: [], masterLines: 0 }
const layout = layOutTiles({ ...model, ...rest })
const podIndex = { locations: new Map(), pod: () => undefined, count: 0 } as unknown as PodIndex
const cells = new CellAllocator().arrange(podIndex, layout, model.masters)
const grids = overviewGrids(cells, layout, model.masters)

const planes = { control: { name: 'Control plane' }, traffic: { name: 'Traffic' } }

function scene(power: string, runs: boolean): OverviewScene {
  const roles = { client: 'client', 'lb-1': 'load-balancer', 'master-1': 'master', 'w-1': 'worker' }
  const signs = Object.entries(roles).map(([id, role]) => {
    const view = { label: id, physical: id === 'lb-1' ? power : 'on', ready: 'True', barriers: [] }
    return [
      id,
      {
        id,
        role,
        view,
        leads: false,
        components: [{ state: runs ? 'running' : 'down' }],
      } as unknown as MachineSummary,
    ] as const
  })
  const all = { model: { ...model, services: [] }, layout, cells, grids, summaries: new Map(signs) }
  return {
    ...all,
    services: new Map(),
    disks: new Map(),
    progress: {},
    planes,
    hiddenChains: 0,
    emptyText: '',
    controlPlaneText: '',
    stale: false,
  } as unknown as OverviewScene
}

/** Creates a fake canvas that records the text and line dashes drawn on it. */
function canvas() {
  const texts: unknown[] = []
  const dashes: unknown[] = []
  const methods: { [name: string]: unknown } = {
    fillText: (text: string) => texts.push(text),
    setLineDash: (dash: readonly number[]) => dashes.push(dash.length > 0),
    measureText: () => ({ width: 5 }),
  }
  const ctx = new Proxy(methods, { get: (all, name) => all[String(name)] ?? (() => {}) })
  return {
    texts,
    dashes,
    canvas: { style: {}, getContext: () => ctx } as unknown as HTMLCanvasElement,
  }
}

it('repaints the load balancer when it starts serving, and never as a regular machine', () => {
  vi.stubGlobal(
    'OffscreenCanvas',
    class {
      getContext = () => canvas().canvas.getContext('2d')
    },
  )
  vi.stubGlobal(
    'Path2D',
    class {
      addPath() {}
    },
  )
  const fake = canvas()
  const overview = new OverviewCanvas(fake.canvas)
  const view = { x: 0, y: 0, zoom: 1, width: 900, height: 500 }
  overview.paint(scene('booting', false), {} as Palette, view)
  expect(fake.dashes).toContain(true)
  fake.dashes.length = 0
  overview.update(scene('on', true))
  expect(fake.texts).toEqual(expect.arrayContaining(['API load balancer', 'You, kubectl', 'w-1']))
  expect(fake.texts).not.toContain('lb-1')
  expect(fake.dashes).toContain(false)
})
