/**
 * Whether `name` is a typo of `intended`: one character is changed, added or removed, or two
 * adjacent characters are swapped. A difference in digits is not a typo, so `app1` and `app2` are
 * distinct names.
 */
export function isNearMiss(name: string, meant: string): boolean {
  if (name === meant || Math.abs(name.length - meant.length) > 1) return false
  let from = 0
  while (from < name.length && name[from] === meant[from]) from++
  let [a, b] = [name.length, meant.length]
  while (a > from && b > from && name[a - 1] === meant[b - 1]) {
    a--
    b--
  }
  const [left, right] = [name.slice(from, a), meant.slice(from, b)]
  if (/\d/.test(left + right)) return false
  const isSwapped = left.length === 2 && left[0] === right[1] && left[1] === right[0]
  return isSwapped || (left.length <= 1 && right.length <= 1)
}
