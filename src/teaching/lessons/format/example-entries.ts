// Reads the list of `### Example`. The build uses it too, so it imports nothing.

/** What an example's file says about itself. */
export interface ExampleFacts {
  /** Ways in which its question is asked, for the search. */
  readonly asked: readonly string[]
  /** The id of the built-in lesson that teaches its subject. Undefined if none does. */
  readonly lesson?: string | undefined
  /** The ids of earlier examples that it has absorbed. */
  readonly replaces: readonly string[]
  /** The rate at which visitors start after Open and apply. Undefined if it doesn't matter. */
  readonly visitorsPerSecond?: number | undefined
}

/** Reads a line such as `- lesson: probes`. Undefined if it has no key. */
export function exampleEntryOf(line: string): readonly [key: string, value: string] | undefined {
  const [, key, value = ''] = /^\s*[-+*]?\s*(\w+) ?:(.*)/.exec(line) ?? []
  return key === undefined ? undefined : [key.toLowerCase(), value.trim()]
}

export function exampleFactsOf(entries: readonly (readonly [string, string])[]): ExampleFacts {
  const valuesOf = (name: string) => entries.flatMap(([key, value]) => (key === name ? value : []))
  const [visitors] = valuesOf('visitors')
  return {
    asked: valuesOf('asked'),
    lesson: valuesOf('lesson')[0],
    replaces: valuesOf('replaces').flatMap((ids) => ids.split(/, */)),
    visitorsPerSecond: visitors === undefined ? undefined : Number(visitors),
  }
}
