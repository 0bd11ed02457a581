import type { Pod, PodTemplateSpec } from '#engine/api/generated/core-v1'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import type { StorageObjects } from '#engine/explain/storage/storage-objects'
import type { LabState } from '#engine/lab/state'
import type { Subject } from '../session/subject'
import type { ServiceEndpoint } from './service/endpoints'

/**
 * Describes one Kubernetes kind to the user, through pure functions of an object and its related
 * objects. Each kind has its own file, such as `cron-job.ts`. A kind omits the members that don't
 * apply to it.
 */
export interface Kind<T extends KubeObject = KubeObject> {
  status(object: T, related: RelatedObjects): Status
  /**
   * Returns the controller's next steps, apart from timers, or an empty list if the object is in
   * its desired state. Kinds that no controller reconciles omit this method.
   */
  next?(object: T, related: RelatedObjects): readonly string[]
  /** Returns rows that compare the object's desired and observed state. */
  comparison?(object: T, related: RelatedObjects): readonly Comparison[]
  /** Returns how many of the object's pods are ready or have succeeded, and how many should be. */
  progress?(object: T): KindProgress
  /** The kinds other than Pod whose objects the kind's methods read from `related`. */
  readonly relatedKinds?: readonly ResourceRef[]
  /** Explanations of the kind's conditions, keyed by condition type. */
  readonly conditions?: ConditionTexts
  /** Returns the second line of the object's chip. Undefined if its status is enough. */
  summary?(object: T): string | undefined
  /** Returns the object's pod template. */
  template?(object: T): PodTemplateSpec | undefined
  /** Returns the kind-specific details that the inspector shows. */
  details?(object: T, epochMs: number): Details
  /**
   * A sentence on when an object without an owner is deleted automatically. Undefined if it never
   * is.
   */
  readonly expires?: string
  /**
   * Returns a predicate for the pods that relate to the object other than by ownership, such as
   * through a selector.
   */
  selects?(object: T): (pod: Pod) => boolean
  /** Returns the object's timers that are pending or have just expired. */
  timers?(object: T, lab: LabState): readonly LabTimer[]
}

export type Tone = 'green' | 'blue' | 'amber' | 'red' | 'grey'

/**
 * An object's status summary: a short label, in Kubernetes' own term where there is one, and a
 * sentence.
 */
export interface Status {
  readonly tone: Tone
  readonly word: string
  readonly sentence: string
  /**
   * A short status text for small cards, such as `rolling out, 1 of 3 updated`. Defaults to `word`.
   */
  readonly brief?: string
}

/**
 * The cluster state that a Kind needs besides the object itself. Times are virtual microseconds.
 */
export interface RelatedObjects {
  /** True for a real cluster, whose components' flags and add-ons are unknown. */
  readonly isInferred?: boolean | undefined
  /** Why `pods`, `owned` or `endpoints` may be incomplete. Undefined if they are complete. */
  readonly blindSpot?: string | undefined
  readonly now: number
  /** The date of virtual time 0, in milliseconds since 1970. */
  readonly epochMs: number
  /** The pods that the object owns, directly or transitively, or that its selector matches. */
  readonly pods: readonly Pod[]
  /** The object's dependents other than pods. */
  readonly owned: readonly KubeObject[]
  /** The endpoints of a Service. Empty for other kinds. */
  readonly endpoints: readonly ServiceEndpoint[]
  /** The status of each Node's Ready condition, keyed by node name. */
  readonly nodeReady: { readonly [node: string]: string }
  /**
   * The cluster's claims, volumes and attachments. Undefined if the caller needs only a word, or the
   * user may not list them all.
   */
  readonly storage?: StorageObjects | undefined
}

/** One row of the inspector's table of desired and observed state. */
export interface Comparison {
  readonly label: string
  readonly desired: string
  readonly observed: string
  /**
   * Whether the observed value meets the desired one. Undefined for rows that are only
   * informational.
   */
  readonly matches?: boolean
}

export interface KindProgress {
  readonly done: number
  readonly desired: number
  readonly label: 'ready' | 'succeeded'
}

/**
 * A difference between the state that the API, or other etcd members, report and the actual state.
 */
export interface Mismatch {
  readonly title?: string
  /**
   * The name of the source of the reported state, such as `Other members`. Undefined if the source
   * is the API.
   */
  readonly reportedBy?: string
  readonly reported: string
  readonly actual: string
}

export interface ConditionTexts {
  readonly [type: string]: {
    readonly yes: string
    readonly no: string
    readonly unknown?: string
    /** Whether the status True indicates a problem, as for MemoryPressure. */
    readonly inverse?: boolean
  }
}

export interface Details {
  readonly title: string
  readonly facts: readonly Detail[]
  /** A remark that the inspector shows below the facts. Undefined if there is none. */
  readonly note?: string | undefined
}

export interface Detail {
  readonly label: string
  readonly text: string
  /** The machine or object that `text` links to in the inspector. Undefined for plain text. */
  readonly subject?: Subject
  /** Text that the inspector shows after `text`, outside the link. */
  readonly suffix?: string
}

/** A deadline in the cluster that the page shows as a countdown. Times are virtual microseconds. */
export interface LabTimer {
  /**
   * An ID that is stable while the deadline is unchanged. It starts with the timer's type and a
   * space, followed by the subject and a time.
   */
  readonly id: string
  readonly subject: Subject
  /** Describes what happens when the timer expires, such as `web-1 is killed`. */
  readonly description: string
  readonly startMicros: number
  /** The earliest time at which the timer's event can happen. */
  readonly endMicros: number
  /**
   * The time by which the timer's event has certainly happened. It can be later than `endMicros`,
   * because timestamps have whole seconds and controllers poll.
   */
  readonly latestMicros: number
}
