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
    const shown = [place('a'), place('b'), place('c')]
    const wanted = [place('a'), shown[1]!, place('c')]
    const first = advance(shown, wanted, 1)
    expect(first).toEqual([wanted[0], wanted[1], shown[2]])
    expect(first[2]).toBe(shown[2])
    expect(advance(first, wanted, 1)).toBe(wanted)
  })

  it('adds, removes and moves machines without delay', () => {
    const wanted = [place('a', 5), place('new')]
    expect(advance([place('a'), place('gone')], wanted, 0)).toBe(wanted)
  })
})

describe('retarget', () => {
  it('also paces updates to machines that were added after the first render', () => {
    const wanted = [place('a')]
    const { present } = retarget({ wanted: [], present: [] }, wanted)
    expect(present).toBe(wanted)
    const update = [place('a')]
    expect(retarget({ wanted, present }, update).present[0]).toBe(wanted[0])
  })
})
