// Formats counts, lists and durations for the sentences of the engine and of the page.

/** Irregular plurals. All other words get an s. */
const PLURALS: { readonly [word: string]: string } = {
  recovery: 'recoveries',
  Recovery: 'Recoveries',
  try: 'tries',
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

/** Capitalizes a sentence that starts with an ordinary word. Names keep their spelling. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** Formats a duration with at most two units: `3 s`, `4 min 5 s`, `2 h 3 min`, `1 d 4 h`. */
export function durationText(micros: number): string {
  const seconds = Math.max(0, Math.round(micros / 1_000_000))
  if (seconds < 60) return `${seconds} s`
  const minutes = Math.floor(seconds / 60)
  if (minutes < 60) return join(minutes, 'min', seconds % 60, 's')
  const hours = Math.floor(minutes / 60)
  if (hours < 24) return join(hours, 'h', minutes % 60, 'min')
  return join(Math.floor(hours / 24), 'd', hours % 24, 'h')
}

function join(a: number, unitA: string, b: number, unitB: string): string {
  return b === 0 ? `${a} ${unitA}` : `${a} ${unitA} ${b} ${unitB}`
}
