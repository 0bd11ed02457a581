import { expect, it } from 'vitest'
import { tileGrid, tileRect } from './tile-grid'

const frameSize = { width: 860, height: 560, typeScale: 1 }

it('uses large tiles if they all fit, and dense tiles otherwise', () => {
  const few = tileGrid(20, frameSize)
  expect(few).toMatchObject({ columns: 4, isDense: false })
  const many = tileGrid(55, frameSize)
  expect(many.isDense).toBe(true)
  expect(many.length).toBeLessThanOrEqual(frameSize.height)
  expect(tileGrid(400, frameSize).length).toBeGreaterThan(frameSize.height)
})

it("keeps every tile within the viewport's width, without overlap", () => {
  for (const width of [300, 860, 1500]) {
    const grid = tileGrid(100, { ...frameSize, width })
    const rects = Array.from({ length: 100 }, (_, index) => tileRect(grid, index, 1))
    for (const [index, { x, y, width: wide }] of rects.entries()) {
      expect(x + wide).toBeLessThanOrEqual(width)
      const next = rects[index + 1]
      if (next) expect(next.x >= x + wide || next.y >= y + grid.height).toBe(true)
    }
  }
})
