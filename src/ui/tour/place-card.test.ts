import { describe, expect, it } from 'vitest'
import { placeCard } from './place-card'

const page = { width: 1280, height: 720 }
const card = { width: 340, height: 180 }

describe('placeCard', () => {
  it.each([
    [
      'below a bar at the top',
      { left: 400, top: 0, width: 480, height: 44 },
      { left: 470, top: 56 },
    ],
    [
      'above a button at the bottom',
      { left: 8, top: 620, width: 110, height: 32 },
      { left: 12, top: 428 },
    ],
    ['beside a tall panel', { left: 0, top: 44, width: 340, height: 640 }, { left: 352, top: 274 }],
    [
      'left of a tall panel at the right',
      { left: 900, top: 20, width: 380, height: 690 },
      { left: 548, top: 275 },
    ],
    [
      'inside an anchor that fills the window',
      { left: 0, top: 0, width: 1280, height: 720 },
      { left: 916, top: 516 },
    ],
  ])('puts the card %s', (_, anchor, position) => {
    expect(placeCard(anchor, card, page)).toEqual(position)
  })
})
