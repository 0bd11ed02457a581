// The messages between `ManifestClient` and its worker.
import type { Note } from './find-notes'
import type { FormatResult } from './format-manifest'
import type { ManifestDocument, ParsedManifest, TextRange } from './parse-manifest'

export interface FieldRef {
  readonly document: number
  readonly path: readonly (string | number)[]
}

/** A query for the manifest worker. `locate` refers to the text of the latest `parse`. */
export type ManifestQuery =
  | { readonly type: 'parse' | 'format'; readonly text: string }
  | { readonly type: 'notes'; readonly text: string; readonly hasProvider: boolean }
  | { readonly type: 'locate'; readonly fields: readonly FieldRef[] }
  | {
      readonly type: 'setField'
      readonly text: string
      readonly field: FieldRef
      readonly value: unknown
    }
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
  readonly setField: string | undefined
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
