// Completes a half-typed line. A marker takes the place of the word at the cursor, so that the
// document parses, and the marker's path says which field is being typed.
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { loadSchema } from '#manifest/parse/kubernetes-schema'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { idOf } from '../../kinds/graph/node-id'
import { decodeObject } from '../drafts/read-drafts'
import type { Complete, Position } from './surface'
import { valuesFor } from './values'

interface CompletionContext {
  /** The texts of the other manifest tabs. */
  readonly otherTexts: readonly string[]
  readonly live: readonly KubeObject[]
  readonly defaultNamespace: string
}

/** A number, because the schema accepts one both for a string and for an integer. */
const MARKER = '918273645'
const VALUE_BEFORE = /[\w"']:\s+(["']?)([\w./:@-]*)$/
const KEY_BEFORE = /(?:^|[{,])\s*()([\w./-]*)$/
const SEPARATOR = /^---(?=\s|$)/m

/** Returns a completer that parses a document again only after it has changed. */
export function valueCompleter(
  client: Pick<ManifestClient, 'parse'>,
  readContext: () => CompletionContext,
): Complete {
  /** The objects by their document's text. It holds the documents of the latest request. */
  let objectsCache = new Map<string, Promise<readonly KubeObject[]>>()
  const read = async (document: string): Promise<readonly KubeObject[]> => {
    const [schema, { documents }] = await Promise.all([loadSchema(), client.parse(document)])
    return documents
      .flatMap(({ value }) => (Array.isArray(value.items) ? value.items : [value]))
      .flatMap((value) => decodeObject(value ?? {}, schema) ?? [])
  }
  return async (text, position) => {
    const marked = markWord(text, position)
    if (!marked) return undefined
    const { otherTexts, live, defaultNamespace } = readContext()
    const documents = [marked.text, ...otherTexts].flatMap((one) => one.split(SEPARATOR))
    objectsCache = new Map(documents.map((one) => [one, objectsCache.get(one) ?? read(one)]))
    const written = (await Promise.all(objectsCache.values())).flat().map((object) => {
      const namespace = object.metadata.namespace || defaultNamespace
      return { ...object, metadata: { ...object.metadata, namespace } }
    })
    const object = written.find(markerPath)
    if (!object) return undefined
    // A workload stands for its pods, and a manifest for its live object.
    const ids = new Set(written.map(idOf))
    const others = live.filter(
      (one) => !ids.has(idOf(one)) && !(one.metadata.ownerReferences && templateOf(one)),
    )
    const { word, typed, isKey, isQuoted } = marked
    const values = valuesFor({ object, path: markerPath(object)!, isKey }, [...written, ...others])
      .map((value) => (isQuoted ? { ...value, text: value.text.replaceAll('"', '') } : value))
      .filter(({ text }) => !text.includes(MARKER) && beginsWith(text, typed))
    return { word, values }
  }
}

/** A looser match would list unrelated values while the user types a new name. */
function beginsWith(text: string, typed: string): boolean {
  return `/${text.replace(/^"/, '')}`.toLowerCase().includes(`/${typed.toLowerCase()}`)
}

function markWord(text: string, { line, column }: Position) {
  const lines = text.split('\n')
  const content = lines[line - 1] ?? ''
  const before = content.slice(0, column - 1)
  const after = content.slice(column - 1).replace(/^[\w./:@-]*/, '')
  const value = VALUE_BEFORE.exec(before)
  const key = /^\s*($|[,}])/.test(content.slice(column - 1)) ? KEY_BEFORE.exec(before) : null
  const [match, quote = '', typed = ''] = value ?? key ?? []
  if (match === undefined) return undefined
  const start = before.length - typed.length
  const marker = value ? MARKER + (after.startsWith(quote) ? '' : quote) : `k${MARKER}: ${MARKER}`
  return {
    text: lines.with(line - 1, content.slice(0, start) + marker + after).join('\n'),
    word: { line, start: start + 1, end: content.length - after.length + 1 },
    typed,
    isKey: !value,
    isQuoted: quote !== '',
  }
}

function markerPath(value: unknown): FieldPath | undefined {
  if (typeof value !== 'object' || value === null) return String(value) === MARKER ? [] : undefined
  for (const [step, child] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
    const path = markerPath(child)
    if (path) return [step, ...path]
  }
  return undefined
}
