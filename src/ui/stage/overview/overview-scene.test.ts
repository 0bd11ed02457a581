import { describe, expect, it } from 'vitest'
import { layOutTiles } from '../layout/tiles-layout'
import { CellAllocator } from '../pods/cell-allocator'
import { type PodIndex, type StagePod, WAITING } from '../pods/pod-index'
import { LABELED_MIN, overviewGrids } from './overview-scene'

const workers = Array.from({ length: 30 }, (_, index) => `worker-${index + 1}`)

function layoutOf(width: number, height: number) {
  return layOutTiles({
    width,
    height,
    clients: ['client'],
    balancers: ['lb-1'],
    masters: ['master-1'],
    workers,
    zones: new Map(),
    services: ['default/web'],
    masterLines: 0,
  })
}

/**
 * Builds a pod index with the given number of pods per machine. The pods have no status, which
 * these tests don't need.
 */
function podIndexOf(counts: ReadonlyMap<string, number>): PodIndex {
  const pods = new Map<string, StagePod>()
  const locations = new Map<string, { location: string; pods: StagePod[]; slots: number[] }>()
  for (const [location, count] of counts) {
    const placePods = Array.from({ length: count }, (_, index) => {
      const pod = { key: `${location}/${index}`, location, owner: location, ownerName: 'web' }
      return { ...pod, pod: { metadata: {} } } as unknown as StagePod
    })
    for (const pod of placePods) pods.set(pod.key, pod)
    locations.set(location, {
      location,
      pods: placePods,
      slots: placePods.map((_, index) => index),
    })
  }
  return { locations, pod: (key: string) => pods.get(key), count: pods.size } as unknown as PodIndex
}

describe('overviewGrids', () => {
  it('makes every pod tall enough for a label', () => {
    const layout = layoutOf(940, 540)
    const podIndex = podIndexOf(new Map(workers.map((id) => [id, 7])))
    const cells = new CellAllocator().arrange(podIndex, layout, ['master-1'])
    const grids = overviewGrids(cells, layout, ['master-1'])
    for (const { pods, slots } of podIndex.locations.values()) {
      pods.forEach((pod, index) => {
        const height = (grids.rectOf(pod, slots[index]!)?.height ?? 0) * layout.scale
        expect(height).toBeGreaterThanOrEqual(LABELED_MIN)
      })
    }
  })

  it('puts pending pods that share a cell side by side', () => {
    const layout = layoutOf(390, 540)
    const podIndex = podIndexOf(new Map([[WAITING, 3]]))
    const cells = new CellAllocator().arrange(podIndex, layout, [])
    const grids = overviewGrids(cells, layout, [])
    const { pods, slots } = podIndex.locations.get(WAITING)!
    expect(new Set(pods.map((pod, index) => grids.rectOf(pod, slots[index]!)?.x)).size).toBe(3)
  })
})
