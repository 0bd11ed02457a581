// Writes a plan into a manifest's text. The YAML library's own writer would reformat the rest.
import { isScalar } from 'yaml'
import type { PlanPath } from '../additions/addition'
import type { TextWriteRequest, TextWriteResult, Written } from '../protocol'
import { editSection } from './edit-section'
import { entriesAlong, entryStart, nodeOf } from './entries'
import { lineBreakOf, styleOf } from './file-style'
import { documentText } from './new-text'
import { reformatAdvice } from './reformat-advice'
import {
  type FileSection,
  hasSeparator,
  isVacant,
  sectionsOf,
  separator,
  textOf,
  verified,
} from './sections'
import { endOf, isBlockScalar, nextLine, startOf, textBefore } from './splice'

export function writePlan(request: TextWriteRequest): TextWriteResult {
  return write(request) ?? reformatAdvice(request.text)
}

function write(request: TextWriteRequest): Written | undefined {
  const { plan } = request
  const { bom, text, missingBreak } = wholeLines(request.text)
  const file = sectionsOf(text)
  if (!file) return undefined
  const { header, documents } = file
  // kubectl and the `yaml` package count empty documents differently.
  const positions = new Map(documents.map(({ index }, position) => [index, position]))
  const locations = request.locations.map(({ document, path }) => ({
    document: positions.get(document) ?? -1,
    path,
  }))
  const roots = documents.map(({ tree }) => tree?.contents)
  const styleAt = (document: number) => styleOf(text, [roots[document], ...roots])
  for (const { object, path, value } of plan.fields) {
    const location = locations[object]
    const section = location && documents[location.document]
    if (!location || section?.value === undefined) return undefined
    const edit = { path: [...location.path, ...path], value }
    const edited = editSection(section, edit, styleAt(location.document))
    if (!edited) return undefined
    documents[location.document] = edited
  }
  const previous = plan.after === undefined ? undefined : locations[plan.after]?.document
  const isAtStart = plan.after === -1 && locations.length > 0
  const gap = isAtStart ? 0 : (previous ?? documents.length - 1) + 1
  const style = styleAt(Math.max(0, gap - 1))
  const added = plan.objects.map((object) =>
    verified(documentText(object, style).replaceAll('\n', style.lineBreak), object),
  )
  if (!added.every((section) => section !== undefined)) return undefined
  const [above, below] = [documents.slice(0, gap), documents.slice(gap)]
  const between = separated(added, { above, below }, style.lineBreak)
  const sections = [...(text.trim() === '' ? [] : [header]), ...above, ...between, ...below]
  const places = request.places.map(({ object, path }) => {
    const location = locations[object]
    const section = location ? documents[location.document] : added[object - locations.length]
    return section && locate(sections, section, [...(location?.path ?? []), ...path])
  })
  const joined = bom + sections.map(textOf).join('')
  return {
    text: missingBreak ? joined.replace(/\r?\n$/, '') : joined,
    lines: runsOf(sections.flatMap(({ written }) => written)),
    places,
  }
}

/** Takes the BOM off a text, and ends its last line. */
function wholeLines(original: string): { bom: string; text: string; missingBreak: boolean } {
  const bom = original.startsWith('\uFEFF') ? '\uFEFF' : ''
  const text = original.slice(bom.length)
  const missingBreak = text.trim() !== '' && !text.endsWith('\n')
  return { bom, text: missingBreak ? text + lineBreakOf(text) : text, missingBreak }
}

/** Returns new documents with the `---` that they need between those above and below them. */
function separated(
  added: readonly FileSection[],
  { above, below }: Record<'above' | 'below', readonly FileSection[]>,
  lineBreak: string,
): readonly FileSection[] {
  if (added.length === 0) return []
  const [previous, next] = [above.at(-1)?.tree, below[0]?.tree]
  const isFirstSeparated = previous ? !isVacant(previous) : next && hasSeparator(next)
  const sections = added.flatMap((section) => [separator(lineBreak), section])
  if (next && !hasSeparator(next)) sections.push(separator(lineBreak))
  return isFirstSeparated ? sections : sections.slice(1)
}

function locate(
  sections: readonly FileSection[],
  section: FileSection,
  path: PlanPath,
): Written['places'][number] {
  const { source, tree } = section
  const above = sections.slice(0, sections.indexOf(section))
  const linesAbove = above.reduce((count, { written }) => count + written.length, 0)
  const lineAt = (offset: number) =>
    linesAbove + source.slice(section.start, offset).split('\n').length
  if (path.length === 0) return { line: lineAt(startOf(tree?.contents)) }
  const entry = entriesAlong(tree?.contents, path)[path.length - 1]
  if (!entry) return undefined
  const line = lineAt(entryStart(source, entry))
  const node = nodeOf(entry)
  if (!isScalar(node)) return { line }
  const quote = node.type?.startsWith('QUOTE') ? 1 : 0
  const end = endOf(source, node) - quote
  const from = isBlockScalar(node) ? nextLine(source, startOf(node)) : startOf(node)
  const start = quote ? from + 1 : end - source.slice(from, end).trimStart().length
  const value = {
    startLine: lineAt(start),
    startColumn: textBefore(source, start).length + 1,
    endLine: lineAt(end),
    endColumn: textBefore(source, end).length + 1,
  }
  return { line, value }
}

function runsOf(written: readonly boolean[]): Written['lines'] {
  const runs: { first: number; last: number }[] = []
  for (const [index, isWritten] of written.entries()) {
    if (!isWritten) continue
    const run = runs.at(-1)
    if (run?.last === index) run.last += 1
    else runs.push({ first: index + 1, last: index + 1 })
  }
  return runs
}
