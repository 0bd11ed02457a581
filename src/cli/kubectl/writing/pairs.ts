// Parses `key=value` and `key-` arguments: kubectl's `GetResourcesAndPairs` and `ParsePairs`.
import { Failure } from '../failure'

/**
 * The arguments of `label`, `annotate` or `set image`, split into the leading resource arguments
 * and the `key=value` and `key-` arguments after them.
 */
export interface Pairs {
  readonly resources: readonly string[]
  readonly words: readonly string[]
}

const isPair = (word: string) => /^[^=]+=/.test(word) || (word.endsWith('-') && word !== '-')

export function splitPairs(args: readonly string[], what: string): Pairs {
  const first = args.findIndex(isPair)
  if (first < 0) return { resources: args, words: [] }
  const words = args.slice(first)
  const late = words.find((word) => !isPair(word))
  if (late === undefined) return { resources: args.slice(0, first), words }
  throw new Failure(`all resources must be specified before ${what} changes: ${late}`)
}

export interface Changes {
  readonly set: ReadonlyMap<string, string>
  readonly removed: readonly string[]
}

export function readPairs(words: readonly string[], what: string, mayRemove = true): Changes {
  const set = new Map<string, string>()
  const removed: string[] = []
  const wrong: string[] = []
  for (const word of words) {
    const at = word.indexOf('=')
    if (at > 0) set.set(word.slice(0, at), word.slice(at + 1))
    else if (mayRemove && word.endsWith('-')) removed.push(word.slice(0, -1))
    else wrong.push(word)
  }
  if (wrong.length > 0) throw new Failure(`invalid ${what} format: ${wrong.join(', ')}`)
  return { set, removed }
}

/** Returns a copy of a map with the changes applied. Removed keys are omitted, not set to null. */
export function changedMap(
  before: { readonly [key: string]: string } | undefined,
  { set, removed }: Changes,
): { readonly [key: string]: string } {
  const entries = new Map(Object.entries(before ?? {}))
  for (const [key, value] of set) entries.set(key, value)
  for (const key of removed) entries.delete(key)
  return Object.fromEntries(entries)
}
