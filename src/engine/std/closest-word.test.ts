import { expect, it } from 'vitest'
import { closestWord } from './closest-word'

it.each([
  ['imgae', 'image'],
  ['anme', 'name'],
  ['port', 'ports'],
  ['name', undefined],
  ['volume', undefined],
])('corrects %s to %s', (word, expected) => {
  expect(closestWord(word, ['image', 'name', 'ports'])).toBe(expected)
})
