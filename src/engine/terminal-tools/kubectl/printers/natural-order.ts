/**
 * Compares strings in natural order, with `pod-2` before `pod-10`, as kubectl's `--sort-by` does.
 */
export function compareNaturally(a: string, b: string): number {
  let [i, j] = [0, 0]
  while (i < a.length && j < b.length) {
    const [left, right] = [a.slice(i), b.slice(j)]
    const [leftDigits = ''] = /^\d+/.exec(left) ?? []
    const [rightDigits = ''] = /^\d+/.exec(right) ?? []
    if (leftDigits === '' || rightDigits === '') {
      if (left[0] !== right[0]) return (left[0] as string) < (right[0] as string) ? -1 : 1
      i++
      j++
      continue
    }
    const byValue = compareDigits(leftDigits, rightDigits)
    if (byValue !== 0) return byValue
    i += leftDigits.length
    j += rightDigits.length
  }
  return a.length - i - (b.length - j)
}

/**
 * Compares two digit strings of any length by value. If the values are equal, the string with fewer
 * leading zeros comes first.
 */
function compareDigits(a: string, b: string): number {
  const [left, right] = [a.replace(/^0+/, ''), b.replace(/^0+/, '')]
  if (left.length !== right.length) return left.length - right.length
  if (left !== right) return left < right ? -1 : 1
  return a.length - b.length
}
