/**
 * Compares map keys in the order that go-yaml writes them (its `keyList.Less`), with `a2` before
 * `a10`.
 */
export function compareKeys(a: string, b: string): number {
  if (a === b) return 0
  const left = [...a]
  const right = [...b]
  const shorter = Math.min(left.length, right.length)
  for (let index = 0; index < shorter; index++) {
    if (left[index] === right[index]) continue
    return compareFrom(left, right, index)
  }
  return left.length - right.length
}

const isLetter = (char: string) => /\p{L}/u.test(char)
const isDigit = (char: string | undefined) => char !== undefined && /\p{Nd}/u.test(char)

/**
 * Compares two YAML map keys, starting at their first differing character. Letters sort after other
 * characters, and numbers sort by value.
 */
function compareFrom(left: readonly string[], right: readonly string[], index: number): number {
  const a = left[index] as string
  const b = right[index] as string
  if (isLetter(a) !== isLetter(b)) return isLetter(b) ? -1 : 1
  const byCode = (a.codePointAt(0) as number) - (b.codePointAt(0) as number)
  if (isLetter(a)) return byCode
  // A zero that follows a non-zero digit is significant, so it must not be treated as a leading
  // zero.
  const isInsideNumber = (a === '0' || b === '0') && /[1-9]\d*$/.test(left.slice(0, index).join(''))
  const leftNumber = numberAt(left, index, isInsideNumber)
  const rightNumber = numberAt(right, index, isInsideNumber)
  return leftNumber.value - rightNumber.value || leftNumber.length - rightNumber.length || byCode
}

function numberAt(chars: readonly string[], index: number, isInsideNumber: boolean) {
  let end = index
  while (isDigit(chars[end])) end++
  const digits = `${isInsideNumber ? '1' : ''}${chars.slice(index, end).join('')}`
  return { value: Number(digits || '0'), length: end - index }
}
