/**
 * Parses an IPv6 address into its eight 16-bit groups. Undefined if the string is not a valid
 * address.
 */
export function parseIpv6(text: string): readonly number[] | undefined {
  if (!/^[\da-f:]+$/i.test(text)) return undefined
  const halves = text.split('::')
  if (halves.length > 2) return undefined
  const groups = halves.map((half) => (half === '' ? [] : half.split(':')))
  const explicit = groups.flat()
  if (explicit.some((group) => !/^[\da-f]{1,4}$/i.test(group))) return undefined
  const missing = 8 - explicit.length
  if (halves.length === 1 ? missing !== 0 : missing < 1) return undefined
  const [first = [], last = []] = groups
  const all = halves.length === 1 ? first : [...first, ...Array<string>(missing).fill('0'), ...last]
  return all.map((group) => Number.parseInt(group, 16))
}

/**
 * Formats an IPv6 address as in RFC 5952: the first of the longest runs of zero groups becomes
 * `::`.
 */
export function formatIpv6(numbers: readonly number[]): string {
  let [from, length] = [0, 1]
  for (let at = 0; at < numbers.length; at++) {
    let end = at
    while (numbers[end] === 0) end++
    if (end - at > length) [from, length] = [at, end - at]
    at = Math.max(at, end - 1)
  }
  const groups = numbers.map((number) => number.toString(16))
  if (length < 2) return groups.join(':')
  return `${groups.slice(0, from).join(':')}::${groups.slice(from + length).join(':')}`
}
