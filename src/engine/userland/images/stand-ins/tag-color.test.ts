import { expect, it } from 'vitest'
import { namedColors, tagColor } from './tag-color'

it.each([
  'v1 v2 v3 v4',
  '1.0 1.1 1.2 2.0',
  '1.9 1.10',
  '1.0.0 1.0.1 1.1.0',
  '1-alpine 2-alpine',
  'stable canary',
])('gives %s different colors', (text) => {
  const tags = text.split(' ')
  expect(new Set(tags.map(tagColor)).size).toBe(tags.length)
})

it.each([
  ['blue', 'blue'],
  ['v2-Green', 'green'],
  ['darkred', 'red'],
])('colors %s %s', (tag, name) => {
  expect(tagColor(tag)).toBe(namedColors.get(name))
})

function luminance(color: string): number {
  return [0.2126, 0.7152, 0.0722].reduce((sum, weight, index) => {
    const value = Number.parseInt(color.slice(1 + 2 * index, 3 + 2 * index), 16) / 255
    return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
  }, 0)
}

it.each([...namedColors])('%s has AA contrast', (_, colors) => {
  const values = colors.map((color) => luminance(color) + 0.05)
  expect(Math.max(...values) / Math.min(...values)).toBeGreaterThan(4.5)
})
