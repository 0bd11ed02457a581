// The state that the manifest editor shares with the views of the app's graph.

import type { KubeObject } from '#engine/api/object'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import type { LineEdit } from '#manifest/protocol'
import { perSession } from '../owners/stores'
import { derive } from '../sources/derive'
import { MutableSource } from '../sources/mutable-source'

/** An object in the editor's active tab or its app, whether it is applied or not. */
export interface Draft {
  /** Has a name, its namespace, and only fields of the correct types. */
  readonly object: KubeObject
  /** Undefined if the object is in another file, or while its text has a syntax error. */
  readonly lines?: { readonly first: number; readonly last: number } | undefined
  /** The index of its YAML document, and its path in a List. Undefined if `lines` is. */
  readonly place?: { readonly document: number; readonly path: readonly (string | number)[] }
  /** The lines of its fields, by their path joined with dots. */
  readonly fieldLines?: { readonly [path: string]: number | undefined }
  /** Where their keys are, or the items of a list. The end is exclusive. */
  readonly fieldRanges?: {
    readonly [path: string]: Record<'startLine' | 'startColumn' | 'endColumn', number> | undefined
  }
  /** The object as it is written, with its namespace, and the whole text. Undefined if `lines` is. */
  readonly manifest?: KubeObject
  readonly text?: string
  /** Set if the text names no namespace, so that the object goes to kubectl's current one. */
  readonly followsKubectl?: true
  /** The path of its file in an app. Undefined for a lone tab, and for generated objects. */
  readonly file?: string | undefined
}

/** Returns the line of a field, of its nearest parent, or else of the object. Undefined without lines. */
export function lineOf(
  draft: Draft | undefined,
  path: readonly (string | number)[],
): number | undefined {
  if (path.length === 0) return draft?.lines?.first
  const [lines = {}, key] = [draft?.fieldLines, path.join('.')]
  // The API server stores a Secret's `stringData` under `data`.
  return (
    lines[key.replace(/^data\./, 'stringData.')] ?? lines[key] ?? lineOf(draft, path.slice(0, -1))
  )
}

/** An edit of the active tab that replaces a misspelled word or selector. */
export interface Correction {
  /** The line of the problem. A selector's label is below that, on `changedLine`. */
  readonly line: number
  readonly changedLine: number
  readonly wrong: string
  readonly right: string
  run(): unknown
}

/** A line whose `value` differs from several fields that agree on `expected`. */
export interface OddLine {
  readonly edit: LineEdit
  readonly value: string
  readonly expected: string
  /** Its line. A label also has the lines of its map and its selector, which errors refer to. */
  readonly ownLines: readonly number[]
  /** The same lines for the fields that agree, if the text has them. */
  readonly correctLines: readonly number[]
}

/** The objects that the user is about to apply, which may be invalid, or else their YAML. */
export type Incoming = readonly object[] | string

export const editorLinkOf = perSession(() => ({
  drafts: new MutableSource<readonly Draft[]>([]),
  corrections: new MutableSource<readonly Correction[]>([]),
  oddLines: new MutableSource<readonly OddLine[]>([]),
  /** The objects that the editor is applying, which may be invalid. */
  applying: new MutableSource<readonly Partial<KubeObject>[]>([]),
  /** The editor waits for this before it applies. Undefined unless a demo may have to make way. */
  makeRoom: new MutableSource<((incoming: Incoming) => Promise<void>) | undefined>(undefined),
  /** Shows the picture of a line of the active tab. Undefined while the editor has no signs. */
  showPictureAt: new MutableSource<((line: number) => void) | undefined>(undefined),
  /** The open close-ups whose marked lines have been edited since they were applied. */
  editedCloseUps: new MutableSource<readonly CloseUp[]>([]),
  /** Undefined unless the editor has the focus. */
  cursorLine: new MutableSource<number | undefined>(undefined),
}))

/** The objects of the drafts that the editor is applying. */
export const incomingOf = perSession((session) => {
  const { drafts, applying } = editorLinkOf(session)
  const nameOf = ({ kind, metadata }: Partial<KubeObject>) => `${kind} ${metadata?.name}`
  return derive([drafts, applying], () => {
    const names = new Set(applying.get().map(nameOf))
    return drafts.get().flatMap(({ object }) => (names.has(nameOf(object)) ? object : []))
  })
})
