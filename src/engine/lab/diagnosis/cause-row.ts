// What a cause's row can state. A reader of the diagnosis asks the row, and keeps no list of causes.

import type { PhaseName } from './phases'
import { machineNames, type Names, type Words } from './wording'

/** What the cluster waits for while a cause holds. */
export interface CauseWait {
  /** Undefined if the wait is part of its workload's start or update. */
  readonly phase?: PhaseName
  /** Continues “waited 5 s”: `for a quorum`. */
  readonly purpose: string
  /** The component that waits. Undefined for Kubernetes as a whole. */
  readonly owner?: string
  /** What follows the phase's name in its label. */
  readonly subjects?: readonly string[]
  /** The flag or field that sets the wait's length. */
  readonly setting?: string | undefined
}

export interface CauseTraits {
  /**
   * Makes a remark a warning, whose words must name their subject. A result states it when it is new,
   * also when the action has touched its entry, or for as long as it holds. Any other remark
   * appears only in the result of a change to its object.
   */
  readonly warns?: 'whenNew' | 'whenTouched' | 'always'
  /** The editor marks this remark's field with a warning. */
  readonly marksField?: true
  /** The status line has this remark, although nothing fails. */
  readonly isInStatus?: true
  /**
   * The mark on the entry's card. `podTraffic`: a machine's pods lose packets while it stays Ready.
   * `component`: a workload lacks a component of the control plane.
   */
  readonly mark?: 'podTraffic' | 'component'
  /** The control plane is down, and these words name the machines that it waits for. */
  readonly isOutage?: true
  /** Only one caller's requests fail. */
  readonly sparesOtherCallers?: true
  /** It passes too quickly, or changes too often, for a line of progress to name it. */
  readonly isBrief?: true
  /** A later request can end it, although the cause record has no step for a request. */
  readonly endsByRequest?: true
  /** Another object of the same Apply can remove it. */
  readonly isMendable?: true
  /** The source may be a field that must agree with another, which may be the wrong one instead. */
  readonly isDisagreement?: true
  /** A slow machine can cause it in the control plane. */
  readonly followsSlowness?: true
  /** A pod's spec and status explain this crash, so it would recur on any machine. */
  readonly followsPod?: true
}

/**
 * `when` is ` in 4:10` if the wait has a deadline, and otherwise empty. `it` begins a sentence about the
 * entry's object: `It` beside that object, and its name elsewhere.
 */
export type CauseWording<Figures> = (figures: Figures, when: string, it: string) => Words

export interface CauseRow<Figures> extends CauseTraits {
  readonly words: CauseWording<Figures>
  /** What follows the names of several machines with this cause, such as `are off`. */
  readonly plural?: (figures: NoInfer<Figures>) => string
  /** Undefined if the entry's type and wait say enough. */
  readonly waitsFor?: (figures: NoInfer<Figures>) => CauseWait
}

/** Infers a cause's fields from the parameter of `words`. */
export const row = <Figures>(definition: CauseRow<Figures>): CauseRow<NoInfer<Figures>> =>
  definition

/** A row that has nothing but words is written as that function alone. */
export type CauseTable = { readonly [type: string]: CauseWording<never> | CauseRow<never> }

/** A wait for what the timeline names, such as `a volume`. */
export const waitingFor = (subject: string): CauseWait => ({
  phase: 'waiting for',
  purpose: `for ${subject}`,
  subjects: [subject],
})

export const waitingForMachines = (machines: Names): CauseWait => ({
  ...waitingFor(machineNames(machines)),
  subjects: machines,
})
