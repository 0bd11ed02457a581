/** Irregular plurals. All other words get an s. */
const PLURALS: { readonly [word: string]: string } = {
  recovery: 'recoveries',
  Recovery: 'Recoveries',
  is: 'are',
  was: 'were',
  has: 'have',
  its: 'their',
  Its: 'Their',
}

/** Returns the singular or the plural of a word, to agree with `count`. */
export function pluralize(count: number, word: string): string {
  return count === 1 ? word : (PLURALS[word] ?? `${word}s`)
}

/** Formats a count with its noun: `1 pod`, `3 pods`. */
export function formatCount(count: number, word: string): string {
  return `${count} ${pluralize(count, word)}`
}

/** Formats a list as prose: `a`, `a and b`, `a, b, and c`. */
export function formatList(words: readonly string[]): string {
  if (words.length < 3) return words.join(' and ')
  return `${words.slice(0, -1).join(', ')}, and ${words.at(-1)}`
}
