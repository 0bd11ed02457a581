const RUNS = /\d+|\D+/g

/**
 * Compares names with their numbers by value, like `sort --version-sort`: `worker-2` comes before
 * `worker-10`, and `ip-10-0-9-7` before `ip-10-0-143-201`.
 */
export function compareNaturally(a: string, b: string): number {
  const [left, right] = [a.match(RUNS) ?? [], b.match(RUNS) ?? []]
  for (let index = 0; index < Math.min(left.length, right.length); index += 1) {
    const [one, other] = [left[index]!, right[index]!]
    if (one === other) continue
    const areNumbers = /^\d/.test(one) && /^\d/.test(other)
    return (areNumbers && Number(one) - Number(other)) || (one < other ? -1 : 1)
  }
  return left.length - right.length
}
