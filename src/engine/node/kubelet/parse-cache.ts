const parseCacheMax = 32

/**
 * Caches a parser's results by input string, because all machines of one role are installed with
 * the same files. The cache is cleared at `parseCacheMax` entries.
 */
export function withParseCache<T>(parse: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>()
  return (text) => {
    const cached = cache.get(text)
    if (cached !== undefined) return cached
    if (cache.size >= parseCacheMax) cache.clear()
    const value = parse(text)
    cache.set(text, value)
    return value
  }
}
