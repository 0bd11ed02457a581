import { expect, it } from 'vitest'
import { overlaps, type Point, type Rect } from '../../ui/base/rect'
import { forwardPath, nearestMaster } from '../../ui/stage/wires/forward-path'
import { pictureOf } from './picture'
import { randomCase } from './random-case'

function crosses(points: readonly Point[], { x, y, width, height }: Rect): boolean {
  const inner = { x: x + 0.5, y: y + 0.5, width: width - 1, height: height - 1 }
  return points.slice(1).some((b, index) => {
    const a = points[index]!
    const size = { width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) }
    return overlaps({ x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), ...size }, inner)
  })
}

it("PC5 a port-forward's wire passes a master and its pod's machine, and crosses no other card", () => {
  const faults = new Set<string>()
  let wireCount = 0
  for (let seed = 1; seed <= Number(process.env.KUBARIUM_CASES ?? 60); seed++) {
    const { layout, scene, boxes } = pictureOf(randomCase(seed))
    const master = nearestMaster(layout, scene.workerMasters ?? scene.masters) ?? ''
    for (const { rect, pods } of boxes) {
      const node = pods?.[0]?.location ?? ''
      if (!layout.apiEndpoint || !layout.machines.has(node)) continue
      wireCount++
      const points = forwardPath(layout, { master, node, pod: rect })
      const passed = [master, node].filter((id) => layout.machines.has(id))
      for (const { id, rect } of boxes.filter(({ type }) => type !== 'label')) {
        // The button for more objects is only a word, like the labels.
        const isOnTheWay = ['curtain', 'moreChips', ...scene.balancers].includes(id)
        if (!isOnTheWay && crosses(points, rect) !== passed.includes(id))
          faults.add(`seed ${seed}: ${id}`)
      }
    }
  }
  expect(wireCount).toBeGreaterThan(0)
  expect([...faults]).toEqual([])
})
