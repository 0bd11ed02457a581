/** Returns the longest common prefix of the strings. */
export function longestCommonPrefix(strings: readonly string[]): string {
  const [first = ''] = strings
  let length = first.length
  for (const string of strings) {
    while (!string.startsWith(first.slice(0, length))) length--
  }
  return first.slice(0, length)
}
