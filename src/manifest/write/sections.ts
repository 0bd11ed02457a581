// Splits a file into one section for each YAML document, so that only the edited document is parsed again.
import { type Document, isScalar } from 'yaml'
import { jsonEqual } from '#engine/std/json-equal'
import { parseManifest } from '../parse/parse-manifest'
import { lineCounterOf, yamlDocuments } from '../parse/syntax-trees'
import { endOf, lineStart, nextLine, type Splice, startOfRun } from './splice'

/** Whole lines of a file, with at most one document. */
export interface FileSection {
  /** The text that the offsets of `tree` refer to. The section is a part of it. */
  readonly source: string
  readonly start: number
  readonly end: number
  readonly tree?: Document.Parsed | undefined
  /** Undefined if the document is empty or has an error. */
  readonly value?: unknown
  /** The document's index in the parsed manifest. Undefined without a value, and after an edit. */
  readonly index?: number | undefined
  /** For each line, whether it is new or changed. */
  readonly written: readonly boolean[]
}

/** Matches a line above `---` that belongs to the next document. A commented-out field (`#  a: b`) doesn't match. */
const HEADING = /^(\s*$|#(?! {2})|%)/

/**
 * Returns what stands above the first document's `---`, and a section for each YAML document.
 * Undefined if the text exceeds a manifest's limits, or has an object that only kubectl can read.
 */
export function sectionsOf(
  text: string,
): { header: FileSection; documents: FileSection[] } | undefined {
  const { documents, errors } = parseManifest(text)
  if (errors.some(({ range }) => !range)) return undefined
  const trees = yamlDocuments(text)
  const lines = lineCounterOf(text)
  const byLine = new Map(documents.map((document) => [document.lines.first, document]))
  const parsed = trees.map(({ contents, errors }) =>
    contents && !errors[0] ? byLine.get(lines.linePos(contents.range[0]).line) : undefined,
  )
  if (parsed.filter(Boolean).length < documents.length) return undefined
  const starts = trees.map((tree, index) => {
    const [start] = tree.range
    const previous = trees[index - 1]
    if (!previous) return hasSeparator(tree) ? lineStart(text, start) : 0
    const contentEnd = nextLine(text, endOf(text, previous.contents))
    return Math.min(start, Math.max(contentEnd, startOfRun(text, start, HEADING)))
  })
  const cut = (start = 0, end = text.length): FileSection => {
    return { source: text, start, end, written: linesOf(text.slice(start, end)).map(() => false) }
  }
  return {
    header: cut(0, starts[0]),
    documents: trees.map((tree, index) => ({
      ...cut(starts[index], starts[index + 1]),
      tree,
      value: parsed[index]?.value,
      index: parsed[index]?.index,
    })),
  }
}

export function hasSeparator(tree: Document.Parsed): boolean {
  return tree.directives.docStart === true
}

/** Whether a document has nothing but its `---` and comments, so that an object can follow them. */
export function isVacant({ contents, directives }: Document.Parsed): boolean {
  return isScalar(contents) && contents.source === '' && !directives.docEnd
}

export function separator(lineBreak: string): FileSection {
  const source = `---${lineBreak}`
  return { source, start: 0, end: source.length, written: [false] }
}

/** Parses the text of a new or edited section. Undefined unless it is one document with that value. */
export function verified(
  source: string,
  value: unknown,
  written: readonly boolean[] = linesOf(source).map(() => true),
): FileSection | undefined {
  const trees = yamlDocuments(source)
  if (trees.length !== 1 || trees[0]!.errors.length > 0) return undefined
  if (!jsonEqual(parseManifest(source).documents[0]?.value, value)) return undefined
  return { source, start: 0, end: source.length, tree: trees[0], value, written }
}

/** Undefined unless the section's document has `value` after the splice. */
export function spliced(
  section: FileSection,
  splice: Splice,
  value: unknown,
): FileSection | undefined {
  const { source, start, end } = section
  const text = source.slice(start, splice.start) + splice.text + source.slice(splice.end, end)
  const [before, after] = [linesOf(textOf(section)), linesOf(text)]
  // Only the lines between the unchanged top and bottom count as newly written. The top ends where the edit does.
  const most = Math.min(before.length, after.length)
  const topMax = Math.min(most, linesOf(source.slice(start, splice.end)).length)
  let [top, bottom] = [0, 0]
  while (top < topMax && before[top] === after[top]) top += 1
  while (top + bottom < most && before.at(-1 - bottom) === after.at(-1 - bottom)) bottom += 1
  const added = after.slice(top, after.length - bottom).map(() => true)
  const written = section.written.toSpliced(top, before.length - top - bottom, ...added)
  return verified(text, value, written)
}

export function textOf({ source, start, end }: FileSection): string {
  return source.slice(start, end)
}

function linesOf(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? []
}
