// Finds the line of a file that a lesson's `line` names.

/** A `Show` list is read without Markdown's marks, so a file's lines are compared without them too. */
const normalize = (text: string) => text.replace(/[`*[\]\\]/g, '').replace(/\s+/g, ' ')

/**
 * Returns the number, from 1, of the first line that has the last of `search`. Each text is searched
 * from the line of the one before it. Undefined if one is missing.
 */
export function findLine(fileText: string, search: readonly string[]): number | undefined {
  const lines = fileText.split('\n').map(normalize)
  let from = 0
  for (const text of search) {
    from = lines.findIndex((line, at) => at >= from && line.includes(normalize(text)))
    if (from < 0) return undefined
  }
  return from + 1
}
