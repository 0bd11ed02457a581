// Auto, the speed at which events pace the clock: it holds each decision, and skips each wait.

import type { StepId, StepObject } from '../../sim/causes'
import type { Wait } from '../diagnosis/diagnosis'
import type { Place } from './story'

/** One decision, or several like ones, for which Auto holds the clock. */
export interface AutoPause {
  /** The auto-pause's first step in the cause record. */
  readonly step: StepId
  /** The component that decided, such as `kube-scheduler`. For any other actor, its own name. */
  readonly component: string
  /** The label's subject: `ReplicaSet controller`. */
  readonly actor: string
  /** The rest of the label: `wanted 3 pods and saw 2: created 1 pod`. */
  readonly text: string
  /** What lights up. Several kubelets can share an auto-pause. */
  readonly actors: readonly Place[]
  /** What the decision changed. */
  readonly targets: readonly Place[]
  /** The ways of the tokens, each a list of stops. A write passes through an API server. */
  readonly routes: readonly (readonly Place[])[]
  /** The pods, as `namespace/name`, that the scheduler has bound meanwhile, and whose auto-pause comes later. */
  readonly unplaced?: readonly string[]
  /** The field of a manifest from which the decision follows. Undefined if there is none. */
  readonly source?: AutoPauseSource | undefined
}

/** A field of `object`, or of the workload that owns it. `kind` stands for the whole object. */
export type AutoPauseSource = { readonly object: StepObject } & (
  | { readonly field: 'kind' | 'replicas' | 'template' | 'selector' }
  | { readonly field: 'image'; readonly image: string }
)

/** `goal` is the wait for a lesson's step while no timer is pending, so its end is only a limit. */
export type SkippedWaitType = Wait['type'] | 'goal'

export interface AutoState {
  /** Undefined unless the clock is held for an auto-pause, or was paused during one. */
  readonly autoPause?: AutoPause | undefined
  /** True if the clock is held for an auto-pause or for the narrator's line, or was paused then. */
  readonly isHeld?: true
  /** The next wait that is worth skipping. Undefined if there is none. */
  readonly wait?:
    | {
        readonly type: SkippedWaitType
        /** When the wait ends. Undefined if that is unknown, as in a lesson, whose goals end a skip. */
        readonly until: number | undefined
        /** `offered` means that Auto skips the wait only if the user asks for it. */
        readonly state: 'offered' | 'planned' | 'skipping'
        /** True if it is offered only because the class may want to talk about it. */
        readonly awaitsTeacher?: true | undefined
        /** The virtual time at which the skip began. Undefined unless the state is `skipping`. */
        readonly from?: number
      }
    | undefined
}

export interface AutoOptions {
  readonly holdsAutoPauses: boolean
  /** If true, auto-pauses only gather. They are held once it is false again. */
  readonly defersAutoPauses?: boolean
  /** With `onRequest`, waits are only offered. With `never`, only `skipToGoal` skips them. */
  readonly skipsWaits: 'always' | 'onRequest' | 'never'
  /** If true, a wait of a minute or more is only offered. */
  readonly awaitsTeacher?: boolean
  /** True while a lesson is open. Its steps stay in the run after it has closed. */
  readonly isInLesson?: boolean
  /** True if time alone can't finish the lesson's step. */
  readonly awaitsLearner?: boolean
  /** If true, the clock stands still, although it isn't paused. */
  readonly isAsleep?: boolean
  /** Like `isAsleep`, but at every speed: an example plays in front of the cluster. */
  readonly isSetAside?: boolean
}

/** Auto applies while the clock's speed is 1. None of these requests is an input of the run. */
export type AutoRequest =
  | ({ readonly type: 'configure' } & AutoOptions)
  /** The user did something, which ends a hold and stops a skip. */
  | { readonly type: 'interrupt' }
  /** Skips the offered wait. */
  | { readonly type: 'skip' }
  /** Skips every wait until the goals of the lesson's open step hold. */
  | { readonly type: 'skipToGoal' }
  /** Lets the waits run in real time, until the user's next action. */
  | { readonly type: 'watch' }
