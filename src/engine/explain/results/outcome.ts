import type { OutcomeType } from '../../lab/explanations/result'
import type { Finish } from '../statements/action-kinds'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { Period } from './phases'

/** The main statements of a result, to which those about pods, waits and requests are added later. */
export interface Summary {
  /** The sentence with which `lab result` begins. Undefined if it begins with the headline. */
  readonly opening?: Statement | undefined
  readonly statements: readonly MaybeStatement[]
  /** The ids of the workloads whose pods the statements count. Their added and ended pods need no extra sentence. */
  readonly counted?: readonly string[]
}

/** How an action ended, without the current problems and the statements about pods, waits and requests. */
export interface Outcome extends Summary {
  readonly type: OutcomeType
  /** The period whose length the opening gives, as in `Scaled after 3 s.` Undefined if it gives none. */
  readonly period?: Period
  /** The statements that no pod was affected, and why. They are shown only once the result is final. */
  readonly noEffect?: readonly Statement[] | undefined
  /** `good` is only a proposal: `toneOf` makes the result green only if nothing else is wrong. */
  readonly tone: 'good' | 'plain' | 'warn'
  /** Whether the result names something that a working app lacks, such as an external address. */
  readonly hasRemark?: boolean
  /** True if the statements only repeat what the user did, so the result must add why nothing happened. */
  readonly isUnexplained?: true
  /** True if the action isn't finished although no problem holds it up, as while pods are stopping or evicted. */
  readonly isPending?: boolean
}

/** Returns an opening with a duration, such as `Scaled after 3 s.` */
export function timed(
  verb: Finish,
  { from, to, rest }: Period,
): Pick<Outcome, 'opening' | 'period'> {
  return { opening: { kind: 'finished', verb, micros: to - from }, period: { from, to, rest } }
}
