import { expect, it } from 'vitest'
import { shortenEnd, shortenMiddle } from './shorten'

it.each(['😀', '👍🏽', '👩‍💻', '🇨🇭', '❤️', 'e\u0301'])('never cuts inside %s', (character) => {
  const text = character.repeat(4)
  for (let length = 1; length < 2 * character.length; length++) {
    expect(shortenEnd(text, length)).toBe(length < character.length ? '…' : `${character}…`)
    expect(shortenMiddle(text, length, length).replaceAll(character, '')).toBe('…')
  }
})

it('leaves a text that fits', () => {
  expect([shortenEnd('abc', 3), shortenMiddle('abc', 1, 2)]).toEqual(['abc', 'abc'])
})
