// What an addition gets and returns. It reads objects and returns edits, and never sees text.
import type { KubeObject } from '#engine/api/object'

export type PlanPath = readonly (string | number)[]

/** What the additions know of the user's app. No object has been validated or defaulted. */
export interface App {
  /** The objects of the file that gets the lines, in its order. Each has its namespace, if it needs one. */
  readonly file: readonly KubeObject[]
  /** The objects of the other open files. */
  readonly otherFiles: readonly KubeObject[]
  /** The cluster's objects, of the kinds in `LIVE_KINDS`. */
  readonly live: readonly KubeObject[]
  /** Where kubectl puts an object that names no namespace. */
  readonly defaultNamespace: string
  /** Whether the page can offer a stand-in for the user's own image. A lesson can't. */
  readonly hasRemedies: boolean
}

export interface FieldEdit {
  /** May end with the length of a list, to add an item. Missing maps on the way are added. */
  readonly path: PlanPath
  /** Undefined removes the field. */
  readonly value: unknown
}

/** A field. `object` is an index into the file's objects, followed by the plan's new ones. */
export interface FieldPlace {
  readonly object: number
  readonly path: PlanPath
}

/** A value that the user may want to change. */
export interface TabStop {
  /** Scalars with one value, which have to agree. */
  readonly places: readonly FieldPlace[]
  /** Whether it is a placeholder for what only the user knows, such as the name of an image. */
  readonly isUnknown?: boolean
}

/** What an addition writes. */
export interface Plan {
  /** Edits of the file's objects, in order. */
  readonly fields: readonly (FieldEdit & FieldPlace)[]
  /** New objects, with their fields in the order in which they are written. */
  readonly objects: readonly KubeObject[]
  /** The index of the object that the new ones follow. Undefined for the end of the file, and -1 for its start. */
  readonly after?: number | undefined
  /** A few words on why a block is there. */
  readonly notes: readonly (FieldPlace & { readonly text: string })[]
  /** In the order in which Tab visits them. The unknown ones come first. */
  readonly tabStops: readonly TabStop[]
  /** What was added, for the notice: `a disk to db`. */
  readonly summary: string
  /** What the user must know before Apply, as whole sentences. */
  readonly warning?: string | undefined
}

/** One entry of the menu Add. */
export interface Offer {
  /** The addition's id, such as `disk`. Tools rely on it. */
  readonly id: string
  /** Tells the offers of one addition apart, such as the workload that a connection leads to. */
  readonly variant?: string | undefined
  /** The everyday words: `A disk`, `A connection to db`. */
  readonly label: string
  /** Kubernetes' own word: `PersistentVolumeClaim`. */
  readonly term: string
  /** The kinds that it creates, each with its short names: `['PersistentVolumeClaim', 'pvc']`. */
  readonly kindNames: readonly string[]
  /** The submenu that lists it, such as `A database` or `More`. Undefined for the top level. */
  readonly submenu?: string | undefined
  /** Why it can't work or is there already, in a few words. Undefined if it can be added. */
  readonly disabled?: string | undefined
  plan(): Plan
}

/** An object that stands alone, for where there is nothing to add it to, or no help is allowed. */
export interface Skeleton extends Pick<Plan, 'objects' | 'tabStops'> {
  /** The kind, and then its short names. */
  readonly kindNames: readonly string[]
  /** What the kind is for, in a few words. */
  readonly detail: string
}
