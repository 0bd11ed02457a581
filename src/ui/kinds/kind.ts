import type { Pod, PodTemplateSpec } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { LabState } from '../../lab/state'
import type { Subject } from '../session/ui-state'
import type { ServiceEndpoint } from './service/endpoints'

/**
 * All that the page says of one kind: pure functions of an object and of what is around it. To
 * change what is said of a CronJob, open `cron-job.ts`. An absent member has nothing to say.
 */
export interface Kind<T extends KubeObject = KubeObject> {
  status(object: T, related: RelatedObjects): Status
  /**
   * What its controller does next, whatever the clock says; nothing while all is as desired. Kinds
   * without it have no controller that keeps them so.
   */
  next?(object: T, related: RelatedObjects): readonly string[]
  /** Desired beside observed. */
  comparison?(object: T, related: RelatedObjects): readonly Comparison[]
  /** How far its pods have come. */
  progress?(object: T): Progress
  /** The figures of its spec and status, in few words: `desired` 3, `ready` 2. */
  figures?(object: T): readonly Figure[]
  /** What its conditions mean, by type. */
  readonly conditions?: ConditionTexts
  readonly icon?: KindIcon
  /** What tells it from its siblings on a small card, where its images do not. */
  subtitle?(object: T): string
  /** What its pods are made from. */
  template?(object: T): PodTemplateSpec | undefined
  /** Facts that only this kind has. */
  details?(object: T, epochMs: number): Details
  /** When it goes, if nothing owns it and nobody deletes it. */
  readonly expires?: string
  /** Which pods it has to do with, where ownership does not say. */
  selects?(object: T): (pod: Pod) => boolean
  /** Its deadlines that lie ahead, or have just passed. */
  timers?(object: T, lab: LabState): readonly LabTimer[]
}

export type Tone = 'green' | 'blue' | 'amber' | 'red' | 'grey'

/** How an object stands: a word of Kubernetes' own where it has one, and a sentence. */
export interface Status {
  readonly tone: Tone
  readonly word: string
  readonly sentence: string
  /** The sentence for a small card: `rolling out, 1 of 3 updated`. The word does where it is absent. */
  readonly brief?: string
}

/** What is known beside the object itself. Times are virtual microseconds. */
export interface RelatedObjects {
  readonly now: number
  /** Milliseconds since 1970 of virtual time 0. */
  readonly epochMs: number
  /** Pods that are its own, directly or through what it owns, or that its selector finds. */
  readonly pods: readonly Pod[]
  /** Other objects that it owns. */
  readonly owned: readonly KubeObject[]
  /** Of a Service. */
  readonly endpoints: readonly ServiceEndpoint[]
  /** Status of each Node's Ready condition. */
  readonly nodeReady: { readonly [node: string]: string }
}

export interface Comparison {
  readonly what: string
  readonly wanted: string
  readonly seen: string
  /** Absent where the two need not be alike. */
  readonly agrees?: boolean
}

export interface Progress {
  readonly done: number
  readonly wanted: number
  readonly what: 'ready' | 'succeeded'
}

/** What the API, or other members of etcd, say of something, where it is not so. */
export interface Mismatch {
  readonly title?: string
  /** Whose word it is, when it is not the API's. */
  readonly who?: string
  readonly reported: string
  readonly actual: string
}

/** Its sign; `marks/kind-icon.tsx` draws it. */
export type KindIcon = 'calendar' | 'chip' | 'copies' | 'database' | 'layers' | 'list' | 'radar'

export type Figure = readonly [label: string, value: number]

export interface ConditionTexts {
  readonly [type: string]: {
    readonly yes: string
    readonly no: string
    readonly unknown?: string
    /** True is bad news. */
    readonly inverse?: boolean
  }
}

export interface Details {
  readonly title: string
  readonly facts: readonly Detail[]
}

export interface Detail {
  readonly label: string
  readonly text: string
  /** What the text leads to. */
  readonly subject?: Subject
  /** Behind the text, and no part of what leads on. */
  readonly more?: string
}

/** A deadline that matters. Times are virtual microseconds. */
export interface LabTimer {
  /** The same while the deadline is: whose, what for, and its end. */
  readonly id: string
  readonly subject: Subject
  /** What happens at its end: `web-1 is killed`. */
  readonly what: string
  readonly startMicros: number
  /** The earliest moment it can happen. */
  readonly endMicros: number
  /**
   * By when it has happened: objects carry whole seconds, and controllers look every few seconds.
   */
  readonly latestMicros: number
}
