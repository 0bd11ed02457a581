import { describe, expect, it } from 'vitest'
import { replay } from './replay'

describe('a run', () => {
  it('K2, K18 is the same for one seed whether or not it is observed, and differs for another seed', () => {
    const first = replay(11)
    expect(replay(11, true)).toEqual(first)
    expect(replay(12).at(-1)).not.toBe(first.at(-1))
  })
})
