import { shareStructure } from './structural-sharing'

/** An observable data source. `version` increases with every change. */
export interface DataSource {
  subscribe(listener: () => void): () => void
  readonly version: number
}

export interface Derived<T> extends DataSource {
  /** Returns the derived value, which keeps its identity until a part of it changes. */
  get(): T
}

/**
 * Derives a value from sources. It is computed lazily, at most once per change of a source.
 * Unchanged parts of plain data keep their identity.
 */
export function derive<T>(
  sources: readonly DataSource[],
  compute: (previous: T | undefined) => T,
): Derived<T> {
  return deriveWith(sources, compute, shareStructure)
}

/**
 * Like `derive`, but without the deep comparison. For long lists whose items already keep their
 * identity.
 */
export function deriveAsIs<T>(
  sources: readonly DataSource[],
  compute: (previous: T | undefined) => T,
): Derived<T> {
  return deriveWith(sources, compute, (_, next) => next)
}

function deriveWith<T>(
  sources: readonly DataSource[],
  compute: (previous: T | undefined) => T,
  share: (previous: T | undefined, next: T) => T,
): Derived<T> {
  let computedAtSum = -1
  let version = 0
  let value: T | undefined
  const get = (): T => {
    let sum = 0
    for (const source of sources) sum += source.version
    if (sum !== computedAtSum) {
      computedAtSum = sum
      const next = share(value, compute(value))
      if (next !== value) version += 1
      value = next
    }
    return value as T
  }
  return {
    get,
    get version() {
      get()
      return version
    },
    subscribe(listener) {
      const unsubscribers = sources.map((source) => source.subscribe(listener))
      return () => {
        for (const unsubscribe of unsubscribers) unsubscribe()
      }
    },
  }
}
