import type { YAMLParseError } from 'yaml'
import type { StreamDocument } from '#engine/api/machinery/documents'
import { listItems } from '#engine/api/machinery/list-items'
import { findOddSpaces, oddSpaceAdvice } from '#engine/std/odd-spaces'

/** A YAML syntax error, with a message for the user and its offsets in the text. */
export interface YamlSyntaxError {
  readonly message: string
  readonly start: number
  readonly end: number
}

/** Advice for the user, by the parser's error code. Other codes don't reliably point at the line with the mistake. */
const MESSAGE_BY_CODE: { readonly [code in YAMLParseError['code']]?: string } = {
  TAB_AS_INDENT: 'Use spaces instead of tabs for indentation.',
  BAD_ALIAS: 'Put this value in quotes. Without them, * refers to an anchor.',
}

const UNREADABLE = "This isn't valid YAML. The mistake is on this line, or near it."

export const NOT_AN_OBJECT = 'A document must be an object with apiVersion and kind.'

export const HELM_TEMPLATE = 'This is a Helm template. Run “helm template” and use its output.'

/** Patterns in the failing line that reveal the mistake, whichever error the parser reports. */
const LINE_PATTERNS: readonly (readonly [pattern: RegExp, message: string])[] = [
  [/\{\{.*\}\}/, HELM_TEMPLATE],
  [/^\s*(```|~~~)/, 'This line is Markdown, not YAML. Remove it.'],
  [
    /<<-?\s*['"]?\w+|^\s*[$%]\s+\w|^\s*(kubectl|cat|helm|sudo)\s/,
    'This is a shell command, not YAML. Keep the manifest only.',
  ],
]

/**
 * Whether kubectl reads objects from a document. kubectl ignores everything from a line that is indented less than the
 * first line, so that mistake shows only as a missing `apiVersion` or `kind`.
 */
export function isAccepted({ value }: Pick<StreamDocument, 'value'>): boolean {
  const { apiVersion, kind } = Object(value)
  return Boolean(apiVersion && kind) || listItems(value) !== undefined
}

/** Locates kubectl's own error, for a document in which the `yaml` package finds none. */
export function explainRefusal(document: StreamDocument, text: string): YamlSyntaxError {
  const { start, end, error = '' } = document
  const [, number = 1, problem = ''] = /^(?:.*?JSON: )?(?:yaml: )?(?:line (\d+): )?(.*)/.exec(
    error,
  )!
  const lines = [
    ...text
      .slice(start, end)
      .trimEnd()
      .matchAll(/(?<![^\n]).*/g),
  ]
  // go-yaml's parser counts lines from 0, and its scanner from 1.
  const first = /^did not find expected (key|node|['<])/.test(problem) ? 0 : 1
  const isSeparator = problem.includes('document separator')
  const line = (isSeparator ? undefined : lines[Number(number) - first]) ?? lines.at(-1)
  const from = start + (line?.index ?? 0)
  const message = problem.includes('excessive aliasing')
    ? 'The document is too large once its aliases are expanded.'
    : `kubectl can't read this: ${problem}.`
  return { message, start: from, end: from + (line?.[0].length ?? 0) }
}

export function explainSyntaxError(
  { code, message, pos }: Pick<YAMLParseError, 'code' | 'message' | 'pos'>,
  text: string,
): YamlSyntaxError {
  const [start, end] = pos
  const lineStart = text.lastIndexOf('\n', start - 1) + 1
  const lineEnd = text.indexOf('\n', start)
  const line = text.slice(lineStart, lineEnd < 0 ? text.length : lineEnd)
  const match = LINE_PATTERNS.find(([pattern]) => pattern.test(line))
  if (match) return { message: match[1], start: lineStart, end: lineStart + line.length }
  // A character such as a non-breaking space joins its line to a neighbor, where the parser may report the error.
  const previousStart = text.lastIndexOf('\n', lineStart - 2) + 1
  const odd = oddSpaceError(text, previousStart, text.indexOf('\n', end) + 1 || text.length)
  if (odd) return odd
  const quote = /^Missing closing (.)quote/.exec(message)?.[1]
  if (quote) return unclosedQuote(text, quote, start)
  return { message: messageFor(code, message, line), start, end }
}

/** Finds the first misplaced special space, such as U+00A0, in the lines between the offsets `from` and `to`. */
export function oddSpaceError(text: string, from: number, to: number): YamlSyntaxError | undefined {
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length
  const [first, last] = [lineAt(from), lineAt(to)]
  const found = findOddSpaces(text).find(({ line }) => line >= first && line <= last)
  if (!found) return undefined
  const { character, line, offset } = found
  return { message: oddSpaceAdvice(character, `on line ${line}`), start: offset, end: offset + 1 }
}

function messageFor(code: YAMLParseError['code'], message: string, line: string): string {
  if (code === 'BAD_SCALAR_START') {
    return `Put this value in quotes. It can't start with ${message.slice(-1)} otherwise.`
  }
  if (code === 'BLOCK_AS_IMPLICIT_KEY' && /:\s.*:(\s|$)/.test(line)) {
    return 'Put this value in quotes because it contains “: ”.'
  }
  const [, closing] = /sufficiently indented and end with a (.)/.exec(message) ?? []
  if (closing) return `A list or map above this line isn't closed. Add the missing ${closing}.`
  return MESSAGE_BY_CODE[code] ?? UNREADABLE
}

/**
 * Locates an unclosed quote. The parser reports it at the end of the text, so this finds the last
 * line with an odd number of quotes.
 */
function unclosedQuote(text: string, quote: string, from: number): YamlSyntaxError {
  const lines = text.slice(0, from).split('\n')
  const index = lines.findLastIndex((line) => line.split(quote).length % 2 === 0)
  const start = lines.slice(0, index).reduce((sum, line) => sum + line.length + 1, 0)
  const column = Math.max(0, lines[index]?.lastIndexOf(quote) ?? 0)
  const end = start + (lines[index]?.length ?? 1)
  return { message: `Close this text with another ${quote}.`, start: start + column, end }
}
