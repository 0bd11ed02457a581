// Parses `key=value` and `key-` arguments: kubectl's `GetResourcesAndPairs` and `ParsePairs`.
import { CliFailure } from '../../cobra/failure'

/**
 * The arguments of `label`, `annotate` or `set image`, split into the leading resource arguments
 * and the `key=value` and `key-` arguments after them.
 */
export interface ResourcesAndPairs {
  readonly resources: readonly string[]
  readonly pairArgs: readonly string[]
}

const isPair = (arg: string) => /^[^=]+=/.test(arg) || (arg.endsWith('-') && arg !== '-')

export function splitPairs(args: readonly string[], what: string): ResourcesAndPairs {
  const first = args.findIndex(isPair)
  if (first < 0) return { resources: args, pairArgs: [] }
  const pairArgs = args.slice(first)
  const misplaced = pairArgs.find((arg) => !isPair(arg))
  if (misplaced === undefined) return { resources: args.slice(0, first), pairArgs }
  throw new CliFailure(`all resources must be specified before ${what} changes: ${misplaced}`)
}

export interface PairChanges {
  readonly set: ReadonlyMap<string, string>
  readonly removed: readonly string[]
}

export function parsePairArgs(
  pairArgs: readonly string[],
  what: string,
  mayRemove = true,
): PairChanges {
  const set = new Map<string, string>()
  const removed: string[] = []
  const invalid: string[] = []
  for (const arg of pairArgs) {
    const index = arg.indexOf('=')
    if (index > 0) set.set(arg.slice(0, index), arg.slice(index + 1))
    else if (mayRemove && arg.endsWith('-')) removed.push(arg.slice(0, -1))
    else invalid.push(arg)
  }
  if (invalid.length > 0) throw new CliFailure(`invalid ${what} format: ${invalid.join(', ')}`)
  return { set, removed }
}

/** Returns a copy of a map with the changes applied. Removed keys are omitted, not set to null. */
export function applyPairChanges(
  before: { readonly [key: string]: string } | undefined,
  { set, removed }: PairChanges,
): { readonly [key: string]: string } {
  const entries = new Map(Object.entries(before ?? {}))
  for (const [key, value] of set) entries.set(key, value)
  for (const key of removed) entries.delete(key)
  return Object.fromEntries(entries)
}
