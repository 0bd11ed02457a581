import { expect, it } from 'vitest'
import { tileGrid, tileRect } from './tile-grid'

const room = { width: 860, height: 560, type: 1 }

it('uses large tiles if they all fit, and dense tiles otherwise', () => {
  const few = tileGrid(20, room)
  expect(few).toMatchObject({ columns: 4, isDense: false })
  const many = tileGrid(55, room)
  expect(many.isDense).toBe(true)
  expect(many.length).toBeLessThanOrEqual(room.height)
  expect(tileGrid(400, room).length).toBeGreaterThan(room.height)
})

it("keeps every tile within the viewport's width, without overlap", () => {
  for (const width of [300, 860, 1500]) {
    const grid = tileGrid(100, { ...room, width })
    const rects = Array.from({ length: 100 }, (_, index) => tileRect(grid, index, 1))
    for (const [index, { x, y, width: wide }] of rects.entries()) {
      expect(x + wide).toBeLessThanOrEqual(width)
      const next = rects[index + 1]
      if (next) expect(next.x >= x + wide || next.y >= y + grid.height).toBe(true)
    }
  }
})
