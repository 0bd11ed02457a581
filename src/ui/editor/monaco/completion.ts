import * as monaco from 'monaco-editor/editor'
import { SCHEMA_URI, type SchemaKind } from './json-schema'

type CompletionProvider = monaco.languages.CompletionItemProvider
type HoverProvider = monaco.languages.HoverProvider

const SCHEMA_NAME = SCHEMA_URI.slice(SCHEMA_URI.lastIndexOf('/') + 1)

interface TypeMetaLine {
  readonly field: string
  readonly value: string
}

/** Parses a top-level `apiVersion: …` or `kind: …` line. Undefined for any other line. */
function parseTypeMetaLine(
  model: monaco.editor.ITextModel,
  line: number,
): TypeMetaLine | undefined {
  if (line < 1 || line > model.getLineCount()) return undefined
  const found = /^(apiVersion|kind):\s*([^\s#]*)/.exec(model.getLineContent(line))
  return found ? { field: found[1]!, value: found[2]! } : undefined
}

/**
 * For an `apiVersion` line, returns the adjacent `kind` line, and vice versa. The two can be in
 * either order.
 */
function adjacentTypeMetaLine(
  model: monaco.editor.ITextModel,
  line: number,
): TypeMetaLine | undefined {
  const current = parseTypeMetaLine(model, line)
  return [line - 1, line + 1]
    .map((neighbor) => parseTypeMetaLine(model, neighbor))
    .find((other) => current && other && other.value !== '' && other.field !== current.field)
}

/**
 * Among several documents, the YAML worker finds none for the blank line after a key that ends its
 * document. Returns a model that has only that document, on the same lines. Undefined if none is needed.
 */
function documentAlone(
  model: monaco.editor.ITextModel,
  line: number,
): monaco.editor.ITextModel | undefined {
  if (model.getLineContent(line).trim() !== '') return undefined
  const lines = model.getLinesContent()
  const isSeparator = (text: string) => /^---(\s|$)/.test(text)
  const start = lines.findLastIndex((text, at) => at < line && isSeparator(text)) + 1
  const end = lines.findIndex((text, at) => at >= line && isSeparator(text))
  if (start === 0 && end < 0) return undefined
  const own = lines.slice(start, end < 0 ? undefined : end)
  return monaco.editor.createModel('\n'.repeat(start) + own.join('\n'))
}

/**
 * Wraps monaco-yaml's completions to drop duplicates and skeletons, and to list first the kinds
 * that match the document's `apiVersion`, and vice versa.
 */
export function withMatchingKindsFirst(
  provider: CompletionProvider,
  kindsOf: () => readonly SchemaKind[],
): CompletionProvider {
  return {
    ...provider,
    async provideCompletionItems(model, position, context, token) {
      const scratch = documentAlone(model, position.lineNumber)
      const asked = provider.provideCompletionItems(scratch ?? model, position, context, token)
      const list = await Promise.resolve(asked).finally(() => scratch?.dispose())
      // The tab may have closed meanwhile, as that of `kubectl edit` does when it is saved.
      if (!list || model.isDisposed()) return undefined
      const { Class, EnumMember, Module, Value } = monaco.languages.CompletionItemKind
      const kinds = kindsOf()
      const seen = new Set<string>()
      const counterpart = adjacentTypeMetaLine(model, position.lineNumber)
      const matchesCounterpart = (name: string) =>
        !counterpart ||
        kinds.some(({ apiVersion, kind }) =>
          counterpart.field === 'kind'
            ? kind === counterpart.value && apiVersion === name
            : apiVersion === counterpart.value && kind === name,
        )
      const suggestions = list.suggestions.filter(({ label, kind }) => {
        const name = nameOf(label)
        // monaco-yaml suggests a skeleton object for every kind, all with the same label.
        const isSkeleton = kind === Class || kind === Module
        if (seen.has(name) || name === SCHEMA_NAME || name === '""' || isSkeleton) return false
        seen.add(name)
        return true
      })
      const ordered = suggestions.map((item) => {
        const fits = matchesCounterpart(nameOf(item.label))
        // Enter completes the beginning of an enum member, but never replaces a typed `Value`.
        const isAllowedValue = fits && item.kind === Value && item.detail !== 'Default value'
        const kind = isAllowedValue ? EnumMember : item.kind
        return { ...simplifyItem(item), kind, sortText: `${fits ? 0 : 1}${item.sortText ?? ''}` }
      })
      return { ...list, suggestions: ordered }
    },
  }
}

function nameOf(label: string | monaco.languages.CompletionItemLabel): string {
  return typeof label === 'string' ? label : label.label
}

const CHOICE = /\$\{\d+\|.*?\|\}/g
/** The schema gives the name of a reference the default `""`, which is never what the user wants. */
const EMPTY_DEFAULT = /\$\{(\d+):""\}/g

export const SUGGEST_AGAIN = { id: 'editor.action.triggerSuggest', title: 'Suggest values' }

/**
 * Simplifies a completion's insert text. Snippet choices capture Enter, so they are replaced by the
 * normal suggestion list. Text without placeholders is not inserted as a snippet, so that Enter
 * starts a new line if the text is already typed.
 */
function simplifyItem(item: monaco.languages.CompletionItem): monaco.languages.CompletionItem {
  const insertText = item.insertText.replace(CHOICE, '').replace(EMPTY_DEFAULT, '$$$1')
  const isField = item.kind === monaco.languages.CompletionItemKind.Property
  const hasPlaceholders = /[$\\}]/.test(insertText)
  return {
    ...item,
    documentation: truncateDocumentation(item.documentation),
    insertText,
    insertTextRules: hasPlaceholders ? item.insertTextRules : undefined,
    command: isField || insertText !== item.insertText ? SUGGEST_AGAIN : item.command,
  }
}

/**
 * The maximum length of the description next to a suggestion. Hovering over the field shows the
 * full text.
 */
const DESCRIPTION_MAX = 320

type Documentation = monaco.languages.CompletionItem['documentation']

/**
 * Truncates a field's description to its first sentences, so that it doesn't cover the stage while
 * the user types.
 */
function truncateDocumentation(documentation: Documentation): Documentation {
  const text = typeof documentation === 'string' ? documentation : documentation?.value
  if (!text || text.length <= DESCRIPTION_MAX) return documentation
  const start = text.slice(0, DESCRIPTION_MAX)
  const sentences = start.slice(0, start.lastIndexOf('. ') + 1)
  const value = sentences || `${start.slice(0, start.lastIndexOf(' '))} …`
  return typeof documentation === 'string' ? value : { ...documentation, value }
}

/**
 * Wraps a hover provider to remove the "Source" link, because the schema's URI doesn't exist on the
 * web.
 */
export function withoutSource(provider: HoverProvider): HoverProvider {
  return {
    ...provider,
    async provideHover(model, position, token, context) {
      const hover = await provider.provideHover(model, position, token, context)
      if (!hover) return hover
      const contents = hover.contents.map((content) => ({
        ...content,
        value: content.value.replace(/\n*Source: \[[^\]]*\]\([^)]*\)\s*$/, ''),
      }))
      return { ...hover, contents }
    },
  }
}
