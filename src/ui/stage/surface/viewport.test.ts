import { describe, expect, it } from 'vitest'
import { clampViewport, shiftInto } from './viewport'

const frameSize = { width: 1000, height: 500, typeScale: 1 }

describe('clampViewport', () => {
  const long = { width: 1000, height: 2000, scale: 1 }

  it.each([
    ['above its beginning', { x: 30, y: 80, zoom: 1 }, { x: 0, y: 0 }],
    ['in the middle of it', { x: 0, y: -700, zoom: 1 }, { x: 0, y: -700 }],
    ['below its end', { x: 0, y: -9000, zoom: 1 }, { x: 0, y: -1500 }],
    ['zoomed in, beyond its right edge', { x: -3000, y: 0, zoom: 2 }, { x: -1000, y: 0 }],
    ['smaller than the window', { x: 0, y: 0, zoom: 0.5 }, { x: 250, y: 0 }],
  ])('clamps the viewport of a scrolling stage: %s', (_, view, { x, y }) => {
    expect(clampViewport(view, long, frameSize)).toEqual({ x, y, zoom: view.zoom })
  })

  it('keeps a short stage at the top', () => {
    const short = { width: 1000, height: 100, scale: 1 }
    expect(clampViewport({ x: 0, y: -50, zoom: 1 }, short, frameSize)).toEqual({
      x: 0,
      y: 0,
      zoom: 1,
    })
  })
})

describe('shiftInto', () => {
  it.each([
    ['is in view', [20, 80], 0],
    ['ends beyond the far edge', [80, 130], -42],
    ['begins before the near edge', [-30, 20], 42],
    ['is longer than the window', [-30, 130], 0],
  ] as const)('shifts a span that %s', (_, span, by) => {
    expect(shiftInto(span, [0, 100])).toBe(by)
  })
})
