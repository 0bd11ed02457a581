// The input and output of an addition: an entry of the editor's Add menu, which reads objects and returns edits.
import type { KubeObject } from '#engine/api/object'

export type PlanPath = readonly (string | number)[]

/** What the additions know of the user's app. No object has been validated or defaulted. */
export interface App {
  /** The objects of the file being edited, in order. `metadata.namespace` is filled in on the namespaced ones. */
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

/** The address of a field. `object` is an index into the file's objects, followed by the plan's new objects. */
export interface FieldPlace {
  readonly object: number
  readonly path: PlanPath
}

/** A value that the user may want to change. */
export interface TabStop {
  /** The fields that share this value and change together, such as a Deployment's name and its `app` label. */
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
  /** Short explanations that the editor shows with the new fields, such as `How many pods run`. */
  readonly notes: readonly (FieldPlace & { readonly text: string })[]
  /** The values that the user may edit, in the order in which Tab visits them. Placeholders come first. */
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
  /** Distinguishes several offers with one `id`. For a connection, it is the name of the workload to call. */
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

/** A starter object of one kind, which the editor's completion inserts without reading the rest of the app. */
export interface Skeleton extends Pick<Plan, 'objects' | 'tabStops'> {
  /** The kind, and then its short names. */
  readonly kindNames: readonly string[]
  /** What the kind is for, in a few words. */
  readonly detail: string
}
