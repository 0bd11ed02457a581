/** Returns the longest common prefix of the strings. */
export function commonStart(words: readonly string[]): string {
  const [first = ''] = words
  let length = first.length
  for (const word of words) {
    while (!word.startsWith(first.slice(0, length))) length--
  }
  return first.slice(0, length)
}
