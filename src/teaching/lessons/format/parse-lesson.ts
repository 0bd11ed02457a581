import type { Root } from 'mdast'
import { parseTime, validateExam } from './exam-sections'
import { parseExample, validateExample } from './example-section'
import { withChangedFiles } from './file-changes'
import type { Lesson, ParsedLesson, Problem, Variant } from './lesson'
import {
  delimitersMax,
  lessonLengthMax,
  lessonLinesMax,
  lineLengthMax,
  nestingMax,
  stepsMax,
} from './limits'
import {
  descendants,
  languageOf,
  lineOf,
  normalizeSource,
  type ParseContext,
  parseMarkdown,
  toText,
} from './markdown'
import { repairMarkers, unspacedHeadings } from './markers'
import { filesOf } from './moves'
import { type Chapter, outlineOf, sectionNameOf } from './outline'
import { groupSections, parseStep } from './parse-step'
import { parseStart } from './sections'
import { withShownFiles } from './show-lines'
import { findUnclosedBlock } from './unclosed-block'
import { firstVariant } from './variant-number'
import { fillVariant } from './vary'
import { lessonFormatVersion, versionOf } from './version'

/** Matches a line that opens so many lists or quotes that the Markdown parser would be slow. */
const deepNesting = /^(?:[\s\u200b]*(?:>|(?:[-+*]|\d+[.)])[\s\u200b])){50}/
const nestingMessage = 'This text is nested too deeply. Use fewer levels of lists or quotes.'

/** Parses one variant of a lesson's Markdown. On failure, returns every problem that it found, by line. */
export function parseLesson(text: string, variant: number = firstVariant): ParsedLesson {
  const normalized = normalizeSource(text)
  const fatal = validateSource(normalized)
  if (fatal) return { ok: false, problems: [fatal] }
  const template = repairMarkers(normalized)
  const { source, lists, problems } = fillVariant(template, variant)
  if (problems.length > 0) return { ok: false, problems }
  if (lists.length === 0) return parseSource(source)
  const excess = validateSource(source)
  if (excess) return { ok: false, problems: [excess] }
  return parseSource(source, {
    number: variant,
    lists,
    parse: (other) => parseLesson(template, other),
  })
}

function parseSource(source: string, variant?: Variant): ParsedLesson {
  const root = parseMarkdown(source)
  const definitions = new Map<string, string>()
  for (const { node, depth } of descendants(root)) {
    if (node.type === 'definition') definitions.set(node.identifier, node.url)
    if (depth <= nestingMax) continue
    return { ok: false, problems: [{ line: lineOf(node), message: nestingMessage }] }
  }
  const file = { source, version: versionOf(source), language: languageOf(source) }
  const context: ParseContext = {
    ...file,
    definitions,
    patches: new Set(),
    problems: [],
    warnings: [],
  }
  const unclosed = findUnclosedBlock(source, root)
  if (unclosed) context.warnings.push(unclosed)
  const lesson = parseRoot(root, context, variant)
  if (lesson && context.problems.length === 0) return { ok: true, lesson }
  // The other problems may come from reading text as code, and code as text.
  if (unclosed) return { ok: false, problems: [unclosed] }
  const problems = [...unspacedHeadings(source, root), ...context.problems, ...context.warnings]
  return { ok: false, problems: problems.sort((a, b) => a.line - b.line) }
}

/** Returns a problem that makes parsing pointless. Undefined if there is none. */
function validateSource(source: string): Problem | undefined {
  if (source.length > lessonLengthMax) {
    const message = `The lesson is longer than ${lessonLengthMax} characters. Split it in two.`
    return { line: 1, message }
  }
  const version = versionOf(source)
  if (version > lessonFormatVersion) {
    const message = `The lesson has format version ${version}. Open it in a newer Kubarium.`
    return { line: 1, message }
  }
  const lines = source.split('\n')
  if (lines.length > lessonLinesMax) {
    return {
      line: 1,
      message: `The lesson has more than ${lessonLinesMax} lines. Split it in two.`,
    }
  }
  if (source.replace(/[^*_[\]]/g, '').length > delimitersMax) {
    const message = `The lesson has more than ${delimitersMax} asterisks, underscores and brackets.`
    return { line: 1, message: `${message} Split it in two.` }
  }
  for (const [index, text] of lines.entries()) {
    const line = index + 1
    if (text.length > lineLengthMax) {
      return { line, message: `This line is longer than ${lineLengthMax} characters. Wrap it.` }
    }
    if (deepNesting.test(text)) return { line, message: nestingMessage }
  }
  return undefined
}

/** Undefined if the file has no title or no Start, which is reported as a problem. */
function parseRoot(root: Root, context: ParseContext, variant?: Variant): Lesson | undefined {
  const report = (line: number, message: string): undefined =>
    void context.problems.push({ line, message })
  const [head, ...rest] = outlineOf(root.children, context)
  if (head?.heading.depth !== 1 || head.title === '') {
    return report(head?.line ?? 1, 'The lesson has no title. Begin the file with "# Title".')
  }
  const chapters = rest.filter((chapter) => isStep(chapter, context))
  if (chapters.length === 0) report(head.line, 'The lesson has no steps. Begin each with "##".')
  const excess = chapters[stepsMax]
  if (excess) report(excess.line, `The lesson has more than ${stepsMax} steps. Split it in two.`)

  const groups = groupSections(head.sections, context)
  for (const [name, [section]] of groups) {
    if (name === 'Vary' && section && !variant) {
      report(section.line, 'Vary has no names. Below "### Vary", write "- app: shop, blog".')
    }
    if (/Start|Vary|Time|Example/.test(name) || !section) continue
    report(section.line, `${name} must be inside a step. Add a "##" heading above it.`)
  }
  const [ownStart] = (groups.get('Start') ?? []).map((section) => parseStart(section, context))
  const [exam] = (groups.get('Time') ?? []).map((section) => parseTime(section, context))
  const [example] = (groups.get('Example') ?? []).map((section) => parseExample(section, context))
  const steps = chapters.map((chapter) => parseStep(chapter, context))
  validateExam(head, steps, context)
  const [first, ...later] = steps
  const start = first?.start ?? ownStart
  if (!start) {
    return report(head.line, 'The lesson has no Start. Add "### Start: default" below the title.')
  }
  const intro = toText(head.nodes, context)
  const lesson: Lesson = {
    title: head.title,
    language: context.language,
    isChallenge: !example && /^fix\sit\b/i.test(head.title),
    exam,
    example,
    variant,
    intro,
    start: { ...start, moves: [...filesOf(intro), ...start.moves] },
    steps: first ? [{ ...first, start: undefined }, ...later] : [],
    warnings: context.warnings,
  }
  const { problems, patches = new Set() } = context
  if (example) problems.push(...validateExample(lesson))
  return withShownFiles(withChangedFiles(lesson, patches, problems), problems)
}

/** Whether a heading after the title begins a step. Reports a heading of the wrong level. */
function isStep(chapter: Chapter, { problems }: ParseContext): boolean {
  const { line, heading, sections } = chapter
  const name = sectionNameOf(chapter)
  const names = sections.map(sectionNameOf)
  // A story's step has no `Do`, and may have a title such as "Time".
  const isStoryStep = names.includes('Show') && /Vary|Time|Points|Topic|Example/.test(name ?? '')
  if (name && !names.includes('Do') && !isStoryStep) {
    problems.push({ line, message: `${name} is a section. Write "###" before it.` })
    return false
  }
  if (heading.depth === 1) {
    problems.push({ line, message: 'The lesson already has a title. Begin a step with "##".' })
  }
  return true
}
