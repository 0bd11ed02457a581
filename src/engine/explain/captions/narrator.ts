// The interface of a narrator, and what narrators share.
import type { KubeObject } from '../../api/object'
import type { LabCommand } from '../../lab/commands/commands'
import type { Caption, CaptionSubject } from '../../lab/explanations/caption'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import type { IndexedKind } from './object-index'

/** A write to an object of a kind that narrators read. */
export interface ObjectChange<T extends KubeObject = KubeObject> {
  readonly kind: IndexedKind
  /** The object after the write, or before it if the write removed it. */
  readonly object: T
  readonly before: T | undefined
  readonly after: T | undefined
  readonly step: CauseStep
  /** True if the object comes from a real cluster's list. It may then be of any age. */
  readonly isListed?: boolean
  /** The field manager that made the write. Undefined if it is unknown, and in the simulator. */
  readonly manager?: string | undefined
}

/** The actor of a write to a real cluster that no built-in component is known to have made. */
export const unknownActor = ''

/** Returns the caption text for an action on one object. `effect` continues the sentence: `, so its pods stop`. */
export function reportAction(object: string, verb: string, effect = ''): ActionCaption {
  return { text: `${object} ${verb}${effect}.`, action: { verb, objects: [object] } }
}

export type ActionCaption = Pick<Caption, 'text' | 'action'>

/** Writes the captions for one part of the cluster. It receives every step once, in order. */
export interface Narrator {
  /** Called after the cluster has performed a lab command. */
  onCommand?(command: LabCommand, step: CauseStep): void
  /** Called after the index has applied a write. */
  onWrite?(change: ObjectChange): void
  /** Called for a step that is neither a lab command nor a write. */
  onAction?(step: CauseStep): void
}

/** The most subjects that a caption lists. */
export const subjectsMax = 20

export function subjectOf({ apiVersion = '', kind = '', metadata }: KubeObject): CaptionSubject {
  return { apiVersion, kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

/** Returns the fields of a caption about one object. */
export function about(object: KubeObject): Pick<Caption, 'subjects' | 'namespace'> {
  return { subjects: [subjectOf(object)], namespace: object.metadata.namespace }
}

export function machineSubjects(names: readonly string[]): readonly CaptionSubject[] {
  const subject = (name: string) => ({ apiVersion: 'v1', kind: 'Node', namespace: '', name })
  return names.slice(0, subjectsMax).map(subject)
}

/** Whether a write began an object's deletion, by marking it or by removing it at once. */
export function beginsDeletion({ step, before }: ObjectChange): boolean {
  return (step.verb === 'delete' || step.verb === 'evict') && !before?.metadata.deletionTimestamp
}

/** The most names that a caption's text lists. */
export const namesMax = 3

/** Lists up to three names (`worker-1 and worker-2`), or else counts them (`5 machines`). */
export function namesOrCount(names: readonly string[], noun: string): string {
  return names.length > namesMax ? formatCount(names.length, noun) : formatList(names)
}

/** Returns `its pod`, `its 2 pods` or, for several owners, `their 2 pods`. */
export function itsPods(pods: number, owners = 1): string {
  return `${owners === 1 ? 'its' : 'their'} ${pods === 1 ? 'pod' : `${pods} pods`}`
}
