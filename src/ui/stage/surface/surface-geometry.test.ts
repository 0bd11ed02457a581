import { describe, expect, it } from 'vitest'
import { neighbor } from './surface-geometry'

const at = (x: number, y: number) => ({ x, y, width: 10, height: 10 })

describe('neighbor', () => {
  const rects = new Map([
    ['here', at(0, 0)],
    ['right', at(50, 5)],
    ['far right', at(90, 0)],
    ['below', at(0, 50)],
    ['aside', at(60, 45)],
  ])

  it.each([
    ['right', 'right'],
    ['down', 'below'],
    ['left', undefined],
    ['up', undefined],
  ] as const)('moves %s to the nearest item', (direction, found) => {
    expect(neighbor(rects, 'here', direction)).toBe(found)
  })

  it('does not treat a wider item below as being to the right', () => {
    const column = new Map([
      ['pod', { x: 0, y: 0, width: 100, height: 10 }],
      ['master', { x: 0, y: 30, width: 120, height: 10 }],
    ])
    expect(neighbor(column, 'pod', 'right')).toBeUndefined()
    expect(neighbor(column, 'pod', 'down')).toBe('master')
  })

  it('returns undefined if the starting item does not exist', () => {
    expect(neighbor(rects, 'gone', 'right')).toBeUndefined()
  })
})
