// Handles headings and list items that were typed with an odd space, or with none.
import type { Root } from 'mdast'
import type { Problem } from './lesson'
import { descendants, lineOf, parseMarkdown } from './markdown'
import { sectionNames } from './outline'

/** A line's indentation, its heading or list marker, and the spaces after that. */
const marker = /^[\s\u200b]*(?:#{1,6}|[-+*]|\d+[.)])[\s\u200b]+/
const unspacedSection = new RegExp(`^###(?=(${sectionNames.join('|')})\\s*(:|$))`, 'i')

function repairLine(line: string): string {
  return line
    .replace(marker, (text) => text.replace(/[\u200b\ufeff]/g, '').replace(/[^\S\t]/g, ' '))
    .replace(unspacedSection, '### ')
}

/** Returns the numbers of the lines that Markdown reads as part of a paragraph. */
function paragraphLines(root: Root): ReadonlySet<number> {
  const lines = new Set<number>()
  for (const { node } of descendants(root)) {
    if (node.type !== 'paragraph') continue
    for (let line = lineOf(node); line <= (node.position?.end.line ?? 0); line++) lines.add(line)
  }
  return lines
}

/**
 * Gives markers the plain space without which Markdown reads them as text. Word processors and
 * Option+Space insert no-break spaces. Code blocks and line numbers stay the same.
 */
export function repairMarkers(source: string): string {
  const lines = source.split('\n')
  if (lines.every((line) => repairLine(line) === line)) return source
  const prose = paragraphLines(parseMarkdown(source))
  return lines.map((line, index) => (prose.has(index + 1) ? repairLine(line) : line)).join('\n')
}

/** Finds lines like `##Title`. They can be prose, so they only explain a lesson's other problems. */
export function unspacedHeadings(source: string, root: Root): Problem[] {
  const lines = source.split('\n')
  return [...paragraphLines(root)].flatMap((line) => {
    const hashes = /^#{1,3}(?=[^#\s])/.exec(lines[line - 1] ?? '')?.[0]
    return hashes ? { line, message: `This isn't a heading. Add a space after "${hashes}".` } : []
  })
}
