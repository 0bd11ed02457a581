// The messages between `ManifestClient` and its worker.
import type { App, FieldPlace, Plan } from './additions/addition'
import type { Note } from './notes/find-notes'
import type { SchemaData } from './parse/kubernetes-schema'
import type { ManifestDocument, ParsedManifest, TextRange } from './parse/parse-manifest'
import type { FormatResult } from './write/format-manifest'

export interface FieldRef {
  readonly document: number
  readonly path: readonly (string | number)[]
}

export interface TextWriteRequest {
  readonly text: string
  /** Where each of the file's objects is: its YAML document's index, and its path in a List. */
  readonly locations: readonly FieldRef[]
  readonly plan: Pick<Plan, 'fields' | 'objects' | 'after'>
  /** The fields whose ranges the caller needs. */
  readonly places: readonly FieldPlace[]
}

export interface Written {
  readonly text: string
  /** The new and the changed lines of `text`, sorted, without the `---` between documents. */
  readonly lines: readonly { readonly first: number; readonly last: number }[]
  /**
   * For each place: the line on which its key or item begins, and for a scalar the range of its
   * value, inside any quotes.
   */
  readonly places: readonly ({ readonly line: number; readonly value?: TextRange } | undefined)[]
}

/**
 * `advice` says how to reformat a line that prevents the edit. Undefined if an edit would change
 * another value too, as behind an anchor, an alias or a merge key.
 */
export type TextWriteResult = Written | { readonly advice: string } | undefined

/** A plan as the cluster would accept it, or else the API server's reason for refusing it. */
export type TriedPlan = { readonly plan: Plan } | { readonly refusal: string }

/** Replaces `lines.length` lines of the text, from the 1-based `line` on. A new line may contain a line break. */
export interface LineEdit {
  readonly line: number
  readonly lines: readonly string[]
  /** Says what is wrong, and what to do. Names and values are between backticks. */
  readonly sentence: string
  /** The text of its button. */
  readonly label: string
}

/** A YAML document that is broken, or has repairs or suggestions. */
export interface ReviewedDocument {
  readonly lines: { readonly first: number; readonly last: number }
  /** Whether the document has a syntax error or misplaced fields, so that the object that it defines is unknown. */
  readonly isBroken: boolean
  /** Alternative fixes for the document's first mistake, each with a different meaning. The likeliest is first. */
  readonly repairs: readonly LineEdit[]
  /** Whether the API server would refuse the document, and the first of `repairs` leaves no other mistake in it. */
  readonly explainsRefusal: boolean
  readonly suggestions: readonly LineEdit[]
}

/** A query for the manifest worker. `locate` refers to the text of the latest `parse`. */
export type ManifestQuery =
  | { readonly type: 'parse' | 'format'; readonly text: string }
  | { readonly type: 'notes'; readonly text: string; readonly hasProvider: boolean }
  /** `schema` is sent only with the first `review` query to each worker. */
  | { readonly type: 'review'; readonly text: string; readonly schema: SchemaData | undefined }
  | { readonly type: 'locate'; readonly fields: readonly FieldRef[] }
  | { readonly type: 'try'; readonly app: App; readonly plan: Plan }
  | { readonly type: 'write'; readonly request: TextWriteRequest }
  | { readonly type: 'yaml'; readonly values: readonly unknown[] }

/** The notes and objects of a manifest, computed while the user types. */
export interface AnnotatedManifest {
  readonly notes: readonly Note[]
  readonly objects: readonly ManifestDocument['value'][]
}

export interface ManifestResults {
  readonly parse: ParsedManifest
  readonly locate: readonly (TextRange | undefined)[]
  readonly format: FormatResult
  readonly notes: AnnotatedManifest
  readonly review: readonly ReviewedDocument[]
  readonly write: TextWriteResult
  readonly try: TriedPlan
  readonly yaml: readonly string[]
}

export interface ManifestRequest {
  readonly id: number
  readonly query: ManifestQuery
}

export interface ManifestReply {
  readonly id: number
  readonly result: ManifestResults[ManifestQuery['type']]
}
