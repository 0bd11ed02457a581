import { expect, it } from 'vitest'
import { overlaps, type Point, type Rect } from '../../base/rect'
import { routeArrow } from './route'

const bounds = { x: 0, y: 0, width: 900, height: 600 }
const from = { x: 100, y: 100, width: 120, height: 24 }

function segments(points: readonly Point[]): readonly Rect[] {
  return points.slice(1).map((end, index) => {
    const start = points[index]!
    const [width, height] = [Math.abs(end.x - start.x), Math.abs(end.y - start.y)]
    return { x: Math.min(start.x, end.x), y: Math.min(start.y, end.y), width, height }
  })
}

it('joins two facing edges with one straight line', () => {
  const [start, end, ...rest] = routeArrow(from, { ...from, y: 300 }, [], bounds)
  expect([start?.y, end?.y, rest]).toEqual([124, 300, []])
  expect(start?.x).toBe(end?.x)
})

it('crosses the gap between two neighbors directly, if the way around is long', () => {
  const lines = [70, 126].map((y) => ({ x: 90, y, width: 264, height: 28, cost: 60 }))
  expect(routeArrow(from, { ...from, x: 224 }, lines, bounds)).toEqual([
    { x: 216, y: 112 },
    { x: 228, y: 112 },
  ])
})

it('goes around text in horizontal and vertical lines, and stays on the stage', () => {
  const labels = [
    { x: 0, y: 180, width: 240, height: 16, cost: 60 },
    { x: 200, y: 240, width: 340, height: 16, cost: 60 },
  ]
  const route = routeArrow(from, { x: 400, y: 300, width: 80, height: 40 }, labels, bounds)
  expect(route.length).toBeGreaterThan(2)
  for (const segment of segments(route)) {
    expect(Math.min(segment.width, segment.height)).toBe(0)
    expect(labels.filter((label) => overlaps(label, segment))).toEqual([])
    expect(segment.x).toBeGreaterThanOrEqual(0)
  }
})

it('finds a route across a stage of thousands of machines', () => {
  const large = { x: 0, y: 0, width: 20_000, height: 30_000 }
  const to = { x: 19_000, y: 29_000, width: 80, height: 40 }
  const end = routeArrow(from, to, [], large).at(-1)!
  expect(Math.hypot(end.x - to.x, end.y - to.y)).toBeLessThan(200)
})
