import { expect, it } from 'vitest'
import { overlaps } from '../../base/rect'
import { placeLabel } from './place-label'

const size = { width: 200, height: 24 }
const bounds = { x: 0, y: 0, width: 900, height: 500 }
const actor = { x: 800, y: 40, width: 90, height: 20, cost: 12 }
const around = { anchors: [actor], bounds }

it('stands beside its actor, inside the stage', () => {
  const { x, y } = placeLabel(size, { ...around, obstacles: [actor] })
  expect(overlaps({ x, y, ...size }, actor)).toBe(false)
  expect(x + size.width).toBeLessThan(bounds.width)
  expect(Math.abs(y - actor.y)).toBeLessThan(40)
})

it('goes as far as it must to cover no name, and then stays there', () => {
  const names = [0, 1, 2, 3, 4, 5, 6, 7].map((row) => ({
    ...bounds,
    y: row * 30,
    height: 14,
    cost: 60,
  }))
  const place = placeLabel(size, { ...around, obstacles: names })
  expect(names.filter((name) => overlaps({ ...place, ...size }, name))).toEqual([])
  expect(placeLabel(size, { ...around, obstacles: [], previous: place })).toEqual(place)
})
