import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { groupBy } from '#engine/std/group-by'
import { overlaps, type Point, type Rect } from '../../base/rect'
import type { PodIndex, StagePod } from '../pods/pod-index'
import { RowCells } from './row-cells'
import { type AppOutline, listRows } from './row-list'
import { rowWire } from './row-wire'
import { layOutRows, type RowsInput } from './rows-layout'

const workload = fc.record({
  nameLength: fc.nat(18),
  namespace: fc.constantFrom('default', 'default', 'data'),
  replicas: fc.constantFrom(0, 1, 1, 2, 3, 5, 40),
  serviceCount: fc.nat(2),
  /** The workload whose first Service selects this one too, and the one that it calls. */
  sharesWith: fc.nat(200),
  calls: fc.nat(30),
  hasAutoscaler: fc.boolean(),
})
const stages = fc.record({
  specs: fc.array(workload, { minLength: 4, maxLength: 30, size: 'max' }),
  workerCount: fc.integer({ min: 1, max: 6 }),
  width: fc.integer({ min: 640, max: 1900 }),
  height: fc.integer({ min: 330, max: 950 }),
})
type Stage = typeof stages extends fc.Arbitrary<infer T> ? T : never

function outlineOf({ specs }: Pick<Stage, 'specs'>): AppOutline {
  const keys = specs.map((one, at) => `${one.namespace}/${'a'.repeat(one.nameLength)}${at}`)
  const ids = keys.map((key) => `Deployment ${key}`)
  const servicesOf = (at: number) =>
    [keys[at], `${keys[at]}-b`].slice(0, specs[at]?.serviceCount ?? 0) as string[]
  const selections = specs.flatMap(({ sharesWith }, at) =>
    [...new Set([...servicesOf(at), ...servicesOf(sharesWith)])].map(
      (key) => [`Service ${key}`, ids[at]!] as const,
    ),
  )
  const calls = specs.map((one, at) => [ids[at]!, `Service ${keys[one.calls]}`] as const)
  const services = [...specs.flatMap((_, at) => servicesOf(at)), 'default/unused']
  return {
    workloads: ids,
    transient: [],
    services: services.map((key) => ({ key, isExposed: false })),
    entries: ['/ingress'],
    selections,
    links: [...selections, ...calls],
    autoscaled: ids.filter((_, at) => specs[at]!.hasAutoscaler),
    replicas: Object.fromEntries(ids.map((id, at) => [id, specs[at]!.replicas])),
  }
}

const inputOf = (stage: Stage, app = outlineOf(stage)): RowsInput => ({
  ...stage,
  clients: ['client'],
  balancers: ['lb-1'],
  masters: ['master-1', 'master-2', 'master-3'],
  workers: Array.from({ length: stage.workerCount }, (_, at) => `worker-${at}`),
  zones: new Map(),
  services: [],
  dns: 'kube-system/kube-dns',
  hasVisitors: true,
  masterLines: 0,
  rows: listRows(app),
  first: 0,
  rowOf: ({ metadata }: Pod) => metadata.name,
})

/** Spreads each row's pods evenly. After a fault, those of the first worker have replacements. */
function podsOf({ rows, workers }: RowsInput, hasFault: boolean): PodIndex {
  const pods = rows.flatMap(({ id, replicas = 0 }) => {
    const own = Array.from({ length: replicas }, (_, at) => workers[at % workers.length]!)
    const lost = own.filter((one) => hasFault && one === workers[0])
    const others = workers.slice(1).reverse()
    const replaced = lost.map((_, at) => others[at % others.length] ?? 'waiting')
    return [...own, ...replaced].map((location, at) => {
      const view = { state: lost.includes(location) ? 'off' : 'ready' }
      const pod = { metadata: { name: id }, spec: {} }
      return { key: `${id} ${at}`, owner: id, ownerName: id, location, view, pod } as StagePod
    })
  })
  const groups = [...groupBy(pods, ({ location }) => location)]
  const locations = new Map(
    groups.map(([location, pods]) => [location, { location, pods, slots: [] }]),
  )
  return { locations, count: pods.length, pod: () => undefined }
}

const overlapping = (rects: readonly Rect[]) =>
  rects.filter((one, at) => rects.slice(at + 1).some((other) => overlaps(one, other)))
const forAllStages = (check: (stage: Stage) => void) =>
  fc.assert(fc.property(stages, check), {
    seed: 1,
    numRuns: Number(process.env.KUBARIUM_RUNS ?? 60),
  })

it('overlaps nothing, and reaches every workload, Service and bound pod by paging', async () => {
  await forAllStages((stage) => {
    const [app, input] = [outlineOf(stage), inputOf(stage)]
    const pods = podsOf(input, stage.workerCount > 1)
    const seen = new Set<string>()
    for (let first = 0; first < input.rows.length;) {
      const layout = layOutRows({ ...input, first }, 1.65)!
      const { shown, head, foot } = layout.rows!
      const labels = [...shown.values()].map((row) => row.label)
      const cards = [
        ...labels,
        head,
        ...(layout.workerFoot > 0 ? [foot] : []),
        layout.addWorker!,
        layout.moreChips!,
        ...layout.trafficCards.values(),
      ]
      const cells = new RowCells().arrange(pods, layout)
      const heads = [...layout.machines.values()].map((one) =>
        one.y < layout.workersTop ? one : { ...one, height: layout.workerHead },
      )
      expect(overlapping([...heads, ...cards, ...cells.map(({ rect }) => rect)])).toEqual([])
      expect(Math.max(...cards.map(({ y, height }) => y + height)) * layout.scale).toBeLessThan(
        stage.height,
      )
      const podKeys = cells.flatMap((cell) => cell.pods.map(({ key }) => key))
      for (const id of [...shown.keys(), ...layout.services.keys(), ...podKeys]) seen.add(id)
      first += shown.size
    }
    const bound = input.workers.flatMap((id) => pods.locations.get(id)?.pods ?? [])
    const all = [
      ...app.workloads,
      ...app.entries,
      ...[...app.services, ...bound].map(({ key }) => key),
    ]
    expect(all.filter((id) => !seen.has(id))).toEqual([])
  })
})

it('moves no row and no surviving pod through a fault, its healing and a Job', async () => {
  await forAllStages((stage) => {
    const [app, input, cells] = [outlineOf(stage), inputOf(stage), new RowCells()]
    const transient = ['Job default/once']
    const withJob = inputOf(stage, {
      ...app,
      workloads: [...transient, ...app.workloads],
      transient,
    })
    const before = layOutRows(input, 1.65)!
    const after = layOutRows({ ...withJob, hasWorkerNotes: true, hasWaitingReason: true }, 1.65)!
    expect([...after.rows!.shown].slice(0, before.rows!.shown.size)).toEqual([
      ...before.rows!.shown,
    ])
    expect(after.trafficCards).toEqual(before.trafficCards)
    const old = new Map(
      cells.arrange(podsOf(input, false), before).map(({ id, rect }) => [id, rect]),
    )
    for (const { id, rect, pods } of cells.arrange(podsOf(input, true), after)) {
      if (!old.has(id) || pods[0]!.view.state !== 'ready') continue
      // A lone pod gives up some of its width.
      expect(rect).toEqual({ ...old.get(id), width: rect.width })
    }
  })
})

it('routes the wire from a Service to a pod past all other pods', async () => {
  await forAllStages((stage) => {
    const input = inputOf(stage)
    const layout = layOutRows(input, 1.65)!
    const cells = new RowCells().arrange(podsOf(input, false), layout).map(({ rect }) => rect)
    const from = { rect: layout.services.get('/ingress')! }
    const legs = cells.flatMap((rect) => {
      const points = rowWire(layout, from, { rect, machine: layout.control })
      return points.slice(1, -1).map((to, at) => boundsOf(points[at]!, to))
    })
    expect(legs.filter((leg) => cells.some((cell) => overlaps(leg, cell)))).toEqual([])
  })
})

const boundsOf = (a: Point, b: Point): Rect => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x) + 1,
  height: Math.abs(a.y - b.y) + 1,
})

it('begins with the front door, follows the calls, and lets a shared Service span its rows', () => {
  const selected = { db: 'db', api: 'api', 'shop-v1': 'shop', 'shop-v2': 'shop' }
  const selections = Object.entries(selected).map(
    ([to, from]) => [`Service a/${from}`, `Deployment a/${to}`] as const,
  )
  const app: AppOutline = {
    ...outlineOf({ specs: [] }),
    entries: [],
    workloads: selections.map(([, id]) => id),
    services: ['db', 'api', 'shop'].map((name) => ({
      key: `a/${name}`,
      isExposed: name === 'shop',
    })),
    selections,
    links: [
      ...selections,
      ['Deployment a/shop-v1', 'Service a/api'],
      ['Deployment a/api', 'Service a/db'],
    ],
  }
  const { rows, services } = layOutRows(
    inputOf({ specs: [], workerCount: 3, width: 983, height: 482 }, app),
    1,
  )!
  expect(rows!.all.map(({ name }) => name)).toEqual(['shop-v1', 'shop-v2', 'api', 'db'])
  expect(services.get('a/shop')!.height).toBeGreaterThan(2 * services.get('a/db')!.height)
})
