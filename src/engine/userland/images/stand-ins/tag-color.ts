import { fnv1a32 } from '../../../std/hash'

/** A background, and a text color that has WCAG AA contrast on it. */
export type TagColor = readonly [background: string, text: string]

/** The colors that any tag can get. They differ in lightness too, for color-blind readers. */
const palette: { readonly [name: string]: TagColor } = {
  pink: ['#f9a8d4', '#111111'],
  blue: ['#1d4ed8', '#ffffff'],
  orange: ['#fb923c', '#111111'],
  green: ['#15803d', '#ffffff'],
  yellow: ['#fde047', '#111111'],
  purple: ['#701a75', '#ffffff'],
  cyan: ['#67e8f9', '#111111'],
}

/** Red is only for a tag that names it, because it would look like a failure. */
export const namedColors: ReadonlyMap<string, TagColor> = new Map([
  ...Object.entries(palette),
  ['red', ['#b91c1c', '#ffffff']],
  ['teal', ['#0f766e', '#ffffff']],
  ['brown', ['#78350f', '#ffffff']],
  ['gray', ['#52525b', '#ffffff']],
  ['grey', ['#52525b', '#ffffff']],
  ['black', ['#111111', '#ffffff']],
  ['white', ['#ffffff', '#111111']],
])

/**
 * Returns the color that a tag names, or else one of the palette. The palette's size is prime, so
 * raising one number of a version by less than that size always changes the color.
 */
export function tagColor(tag: string): TagColor {
  const words: readonly string[] = tag.toLowerCase().match(/[a-z]+/g) ?? []
  const named = words
    .map((word) => namedColors.get(word.replace(/^(dark|light)/, '')))
    .find(Boolean)
  const colors = Object.values(palette)
  const name = words.join('').replace(/^v$/, '')
  let index = name ? fnv1a32(name) : 0
  for (const [position, digits] of (tag.match(/\d+/g) ?? []).entries())
    index += Number(digits.slice(-9)) * 3 ** (position % 6)
  return named ?? (colors[index % colors.length] as TagColor)
}
