import { listItems } from '#engine/api/machinery/list-items'
import { composeAdvice, isComposeText } from '#engine/import-export/app/compose'
import type { ManifestDocument, ManifestError, TextRange } from '#manifest/parse/parse-manifest'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import type { LineSpan } from '../text/text-editor'
import type { EditorMessage } from './message'

/** One object of a manifest, with its position in the text. */
export interface LocatedObject {
  /** The path of an app's file. Undefined in a tab, and for the output of a kustomization. */
  readonly file?: string
  readonly document: number
  /** The object's path inside its YAML document: empty, or the path to an item of a List. */
  readonly itemPath: readonly (string | number)[]
  readonly value: { readonly [field: string]: unknown }
  readonly range: TextRange
  /** The lines of the object's YAML document. */
  readonly lines: LineSpan
}

export type ParseObjectsResult =
  | {
      readonly ok: true
      /** The manifest's objects, in the order in which kubectl processes them. */
      readonly objects: readonly LocatedObject[]
      /** The full line span of the selected documents. Undefined if the whole manifest is used. */
      readonly lines?: LineSpan
    }
  | { readonly ok: false; readonly messages: readonly EditorMessage[] }

/**
 * Parses a manifest and returns its objects, or only those in the documents that `span` overlaps. A
 * parse error anywhere fails the whole manifest.
 */
export async function parseManifestObjects(
  client: ManifestClient,
  text: string,
  span?: LineSpan,
): Promise<ParseObjectsResult> {
  if (isComposeText(text)) {
    return refuse([{ tone: 'bad', text: `This is a Docker Compose file. ${composeAdvice}` }])
  }
  const parsed = await client.parse(text)
  if (parsed.errors.length > 0) return refuse(await syntaxMessages(client, text, parsed.errors))
  const documents = parsed.documents.filter(
    ({ lines }) => !span || (lines.first <= span.last && lines.last >= span.first),
  )
  const objects = documents.flatMap(({ index, value, range, lines }) =>
    flattenLists(value, { document: index, itemPath: [], range, lines }),
  )
  const [first] = documents
  if (!first || objects.length === 0) {
    const where = span ? 'in the selected lines' : 'in the manifest'
    return { ok: false, messages: [{ tone: 'plain', text: `There are no objects ${where}.` }] }
  }
  if (!span) return { ok: true, objects }
  const { last } = documents.at(-1)?.lines ?? first.lines
  return { ok: true, objects, lines: { first: first.lines.first, last } }
}

/** Returns the messages of a text's syntax errors, each at its slip if that has a repair. */
export async function syntaxMessages(
  client: Pick<ManifestClient, 'review'>,
  text: string,
  errors: readonly ManifestError[],
): Promise<readonly EditorMessage[]> {
  if (errors.length === 0) return []
  return (await import('../repair/review-errors')).reviewSyntaxErrors(client, text, errors)
}

export function refuse(
  errors: readonly EditorMessage[],
): Extract<ParseObjectsResult, { ok: false }> {
  return { ok: false, messages: [...errors, { tone: 'plain', text: 'Nothing was applied.' }] }
}

/** Flattens a List into its items, as kubectl does. */
export function flattenLists(
  value: unknown,
  location: Omit<LocatedObject, 'value'>,
): readonly LocatedObject[] {
  const items = listItems(value)
  if (!items) return [{ ...location, value: (value ?? {}) as ManifestDocument['value'] }]
  return items.flatMap((item: unknown, number) =>
    flattenLists(item, { ...location, itemPath: [...location.itemPath, 'items', number] }),
  )
}
