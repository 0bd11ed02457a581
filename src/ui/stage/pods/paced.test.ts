import { describe, expect, it } from 'vitest'
import type { LocationCells } from './cell-allocator'
import { advance, retarget, type VisibleLocation } from './paced'

const grid = (x: number) => ({ x, y: 0, columns: 1, rows: 1, width: 9, height: 9 })
const location = (name: string, x = 0): VisibleLocation => {
  const cells = { grid: grid(x), cells: [], byPod: new Map(), stacked: false }
  return { location: name, cells: cells as unknown as LocationCells, detail: 1 }
}

describe('advance', () => {
  it('updates a limited number of changed machines per call, and eventually all', () => {
    const rendered = [location('a'), location('b'), location('c')]
    const target = [location('a'), rendered[1]!, location('c')]
    const first = advance(rendered, target, 1)
    expect(first).toEqual([target[0], target[1], rendered[2]])
    expect(first[2]).toBe(rendered[2])
    expect(advance(first, target, 1)).toBe(target)
  })

  it('adds, removes and moves machines without delay', () => {
    const target = [location('a', 5), location('new')]
    expect(advance([location('a'), location('gone')], target, 0)).toBe(target)
  })
})

describe('retarget', () => {
  it('also paces updates to machines that were added after the first render', () => {
    const target = [location('a')]
    const { present } = retarget({ target: [], present: [] }, target)
    expect(present).toBe(target)
    const update = [location('a')]
    expect(retarget({ target, present }, update).present[0]).toBe(target[0])
  })
})
