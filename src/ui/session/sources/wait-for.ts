import type { DataSource } from './derive'

/**
 * Resolves to the first truthy value of `read`, which runs now and after each change of a source.
 * Resolves to undefined if `signal` aborts first.
 */
export function waitFor<T>(
  sources: readonly Pick<DataSource, 'subscribe'>[],
  read: () => T | false | undefined,
  signal?: AbortSignal,
): Promise<T | undefined> {
  return new Promise((resolve) => {
    const check = () => {
      const value = read() || undefined
      if (!value && !signal?.aborted) return
      for (const unsubscribe of subscriptions) unsubscribe()
      signal?.removeEventListener('abort', check)
      resolve(value)
    }
    const subscriptions = sources.map((source) => source.subscribe(check))
    signal?.addEventListener('abort', check)
    check()
  })
}
