import type { Inline } from './lesson'

/** Returns a sentence without its formatting. */
export function plainText(inlines: readonly Inline[]): string {
  return inlines.map((part) => ('text' in part ? part.text : plainText(part.children))).join('')
}
