export const memoizedResultsMax = 1_024

/**
 * Caches the results of a pure function by its only argument. Callers share each result, so they
 * must not mutate it. An undefined result isn't cached, and a full cache is cleared.
 */
export function memoize<T, K extends string | number = string>(
  compute: (key: K) => T,
): (key: K) => T {
  const resultCache = new Map<K, T>()
  return (key) => {
    const cached = resultCache.get(key)
    if (cached !== undefined) return cached
    if (resultCache.size >= memoizedResultsMax) resultCache.clear()
    const result = compute(key)
    resultCache.set(key, result)
    return result
  }
}
