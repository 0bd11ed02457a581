import { expect, it } from 'vitest'
import { MARGIN } from '../../ui/stage/layout/sizes'
import type { StageLayout } from '../../ui/stage/layout/stage-layout'
import { checkPicture } from './check-picture'
import { type Box, type Picture, pictureOf } from './picture'
import { randomCase, withFault } from './random-case'

const seeds = Array.from(
  { length: Number(process.env.KUBARIUM_CASES ?? 60) },
  (_, index) => Number(process.env.KUBARIUM_SEED ?? 1) + index,
)

function summaryOf({ scene, layout, workloads }: Picture): string {
  const { width, height, masters, etcd = [], workers } = scene
  const name = layout.rows ? 'rows' : layout.tiers ? 'reduced' : 'tiles'
  const machines = [masters, etcd, workers].map(({ length }) => length).join('+')
  return `${name} at ${width}×${height}, ${machines} machines, ${workloads.length} workloads`
}

it('PC1–PC9 hold for random clusters, apps, faults and stages', { timeout: 300_000 }, () => {
  const failures = seeds.flatMap((seed) => {
    const healthy = pictureOf(randomCase(seed))
    return [healthy, pictureOf(withFault(healthy, seed))].flatMap((picture) => {
      const [first] = checkPicture(picture, healthy)
      return first ? `seed ${seed}, ${summaryOf(picture)}: ${first}` : []
    })
  })
  expect(failures).toEqual([])
})

/** Returns the first case that has six rows on three workers. */
function sixRows(seed = 1): Picture {
  const given = randomCase(seed)
  const { workers, masters, width } = given.scene
  const matches = given.workloads.length === 6 && workers.length === 3 && masters.length === 3
  return matches && width >= 640 ? pictureOf(given) : sixRows(seed + 1)
}

it('catches stacked rows, whose workers have the whole width below the other cards', () => {
  const picture = sixRows()
  const width = picture.layout.width / 3
  const boxes = picture.boxes.map((box): Box => {
    const column = picture.scene.workers.indexOf(box.id)
    return column < 0 ? box : { ...box, rect: { ...box.rect, x: column * width, width } }
  })
  const found = checkPicture({ ...picture, boxes })
  for (const { id, services } of picture.workloads) {
    expect(found).toContain(`PC4 ${id} lies on worker-1`)
    for (const key of services) expect(found).toContain(`PC4 ${key} lies on worker-3`)
  }
})

/** Returns the first case that has two frames, an edge and Visitors outside it. */
function framed(seed = 1): Picture {
  const picture = pictureOf(randomCase(seed))
  const { layout, scene, workloads } = picture
  const matches = layout.edge && layout.rows?.frames.size === 2 && workloads.length > 1
  const hasOutside = scene.hasVisitors && scene.areVisitorsOutside && !scene.terminalHost
  return matches && hasOutside ? picture : framed(seed + 1)
}

it.each<[string, (layout: StageLayout) => Partial<StageLayout>]>([
  ["PC8 client isn't outside the edge", ({ edge }) => ({ edge: { ...edge!, y: 0 } })],
  ["PC8 visitors isn't outside the edge", ({ edge }) => ({ edge: { ...edge!, y: 0 } })],
  [
    'PC8 You is in the control plane',
    ({ control }) => ({ control: { ...control, y: 0, height: 40 } }),
  ],
  [
    'crosses the edge beside a door',
    ({ edge }) => ({ edge: { ...edge!, width: edge!.width - MARGIN } }),
  ],
  ['is outside its frame', ({ rows }) => ({ rows: { ...rows!, frames: new Map() } })],
  [
    'PC7 the frames of default and team-1 overlap',
    ({ rows, edge }) => ({
      rows: { ...rows!, frames: new Map([...rows!.frames].map(([name]) => [name, edge!])) },
    }),
  ],
])('reports "%s" of boundaries', (text, change) => {
  const picture = framed()
  const layout = { ...picture.layout, ...change(picture.layout) }
  expect(checkPicture({ ...picture, layout }, picture).join()).toContain(text)
})

it.each<[string, (picture: Picture) => Partial<Picture>]>([
  ["worker-3 isn't in view", ({ layout }) => ({ layout: { ...layout, scale: 3 * layout.scale } })],
  ['neither drawn nor counted', () => ({ boxes: [] })],
  ['worker-1 moved', () => ({ boxes: [] })],
  ['worker-1 covers worker-1', ({ boxes }) => ({ boxes: [...boxes, ...boxes] })],
  ['the scale 0.9', ({ layout }) => ({ layout: { ...layout, scale: 0.9 } })],
])('reports "%s"', (text, change) => {
  const picture = sixRows()
  expect(checkPicture({ ...picture, ...change(picture) }, picture).join()).toContain(text)
})
