import { describe, expect, it } from 'vitest'
import type { PlaceCells } from './cell-allocator'
import { advance, retarget, type VisiblePlace } from './paced'

const grid = (x: number) => ({ x, y: 0, columns: 1, rows: 1, width: 9, height: 9 })
const place = (name: string, x = 0): VisiblePlace => {
  const cells = { grid: grid(x), cells: [], byPod: new Map(), stacked: false }
  return { place: name, cells: cells as unknown as PlaceCells, detail: 1 }
}

describe('advance', () => {
  it('updates a limited number of changed machines per call, and eventually all', () => {
    const rendered = [place('a'), place('b'), place('c')]
    const wanted = [place('a'), rendered[1]!, place('c')]
    const first = advance(rendered, wanted, 1)
    expect(first).toEqual([wanted[0], wanted[1], rendered[2]])
    expect(first[2]).toBe(rendered[2])
    expect(advance(first, wanted, 1)).toBe(wanted)
  })

  it('adds, removes and moves machines without delay', () => {
    const wanted = [place('a', 5), place('new')]
    expect(advance([place('a'), place('gone')], wanted, 0)).toBe(wanted)
  })
})

describe('retarget', () => {
  it('also paces updates to machines that were added after the first render', () => {
    const target = [place('a')]
    const { present } = retarget({ target: [], present: [] }, target)
    expect(present).toBe(target)
    const update = [place('a')]
    expect(retarget({ target, present }, update).present[0]).toBe(target[0])
  })
})
