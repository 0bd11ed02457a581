import { isCollection, Lexer, visit } from 'yaml'
import { type ManifestError, parseManifest } from '../parse/parse-manifest'
import { yamlDocuments } from '../parse/syntax-trees'
import { reformatAdvice } from './reformat-advice'

export type FormatResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly errors: readonly ManifestError[] }

/**
 * Formats a manifest with two spaces per level, indented lists, at most one blank line in a row,
 * and its comments in place. Formatting is idempotent. Fails if the YAML is invalid or its meaning
 * would change.
 */
export function formatManifest(original: string): FormatResult {
  const text = original.replace(/^\uFEFF/, '')
  const parsed = parseManifest(text)
  if (parsed.errors.length > 0) return { ok: false, errors: parsed.errors }
  const documents = yamlDocuments(text)
  if (documents.some(({ errors }) => errors.length > 0)) return refuse(text)
  if (documents.length === 0)
    return { ok: true, text: text.trim() === '' ? '' : `${text.trim()}\n` }
  const parts = documents.map((document) => {
    document.directives.docStart = null
    document.directives.docEnd = false
    visit(document, (_key, node) => {
      // A flow collection on one line stays as it is; one that spans lines becomes block style.
      if (isCollection(node) && node.flow && spansLines(text, node.range)) node.flow = false
    })
    const yaml = document
      .toString({ lineWidth: 0, indentSeq: true, indent: 2, flowCollectionPadding: false })
      .trim()
    return yaml === 'null' && document.contents?.range?.[0] === document.contents?.range?.[1]
      ? ''
      : yaml
  })
  const formatted =
    `${parts.filter((part, index) => part !== '' || index === 0).join('\n---\n')}\n`.replace(
      /^\n?---\n/,
      '',
    )
  const same =
    valuesAsJson(formatted) === JSON.stringify(parsed.documents.map(({ value }) => value)) &&
    countComments(formatted) === countComments(text)
  return same ? { ok: true, text: formatted } : refuse(text)
}

function refuse(text: string): FormatResult {
  const message =
    reformatAdvice(text)?.advice ??
    "Formatting would change the meaning of this text, so it wasn't formatted."
  return { ok: false, errors: [{ message }] }
}

function valuesAsJson(text: string): string {
  return JSON.stringify(parseManifest(text).documents.map(({ value }) => value))
}

/** Counts the comments in YAML, to check that formatting loses none. */
function countComments(text: string): number {
  return [...new Lexer().lex(text)].filter((token) => token.startsWith('#')).length
}

function spansLines(text: string, range: readonly number[] | null | undefined): boolean {
  const [start = 0, end = 0] = range ?? []
  return text.slice(start, end).includes('\n')
}
