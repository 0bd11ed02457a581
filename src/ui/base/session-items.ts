/** The values that this page has read or written, by key. */
const known = new Map<string, string>()

/**
 * The page's way to `sessionStorage`, which a browser may empty with the site's other data (SW2).
 * Each method throws if storage is blocked or full.
 */
export const sessionItems = {
  getItem(key: string): string | null {
    const value = sessionStorage.getItem(key)
    if (value !== null) known.set(key, value)
    return value
  },
  setItem(key: string, value: string): void {
    sessionStorage.setItem(key, value)
    known.set(key, value)
  },
  removeItem(key: string): void {
    known.delete(key)
    sessionStorage.removeItem(key)
  },
  /** Stores the values that the browser has erased. */
  storeAgain(): void {
    for (const [key, value] of known)
      if (sessionStorage.getItem(key) === null) sessionStorage.setItem(key, value)
  },
}
