/**
 * Whether `name` is a typo of `intended`: one character is changed, added or removed, or two
 * adjacent characters are swapped. A difference in digits is not a typo, so `app1` and `app2` are
 * distinct names.
 */
export function isNearMiss(name: string, intended: string): boolean {
  if (name === intended || Math.abs(name.length - intended.length) > 1) return false
  let from = 0
  while (from < name.length && name[from] === intended[from]) from++
  let [a, b] = [name.length, intended.length]
  while (a > from && b > from && name[a - 1] === intended[b - 1]) {
    a--
    b--
  }
  const [left, right] = [name.slice(from, a), intended.slice(from, b)]
  if (/\d/.test(left + right)) return false
  const isSwapped = left.length === 2 && left[0] === right[1] && left[1] === right[0]
  return isSwapped || (left.length <= 1 && right.length <= 1)
}
