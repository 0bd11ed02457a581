/**
 * The latest version of the file format. Version 2 adds `Show`, `Vary`, exams and several solutions.
 * Version 3 adds to `Show` the key `line`, two close-ups, and those of configuration and claims.
 * It also adds examples, a label for `Do`, and `diff` blocks.
 */
export const lessonFormatVersion = 3

/** The comment at the beginning of a file that states its version. GitHub hides it. */
const versionMarker = /^\s*<!--\s*kubarium-lesson:\s*(\d+)\s*-->/

/** Returns the version that a file's marker states, or 1 if it has none. */
export const declaredFormatVersion = (source: string): number =>
  Number(versionMarker.exec(source)?.[1] ?? 1)

/** A file with a `Show` or `Vary` section has version 2 even without a marker. */
export const versionOf = (source: string): number =>
  Math.max(declaredFormatVersion(source), /^ *###\s+(show|vary)[ :]*$/im.test(source) ? 2 : 1)
