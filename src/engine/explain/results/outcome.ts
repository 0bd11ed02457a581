import type { OutcomeType } from '../../lab/explanations/result'
import type { Finish } from '../statements/action-kinds'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { Period } from './phases'

/** What the result line says around its three accounts. */
export interface Summary {
  /** The first words of `lab result`. Undefined if those are the headline's. */
  readonly opening?: Statement | undefined
  readonly statements: readonly MaybeStatement[]
  /** The workloads whose pods the statements count, which implies the pods that they added or ended. */
  readonly counted?: readonly string[]
}

/** What came of an action, apart from the present problems and the accounts. */
export interface Outcome extends Summary {
  readonly type: OutcomeType
  /** The duration in the opening. Undefined if it has none. */
  readonly period?: Period
  /** Say that no pod was affected, once the group has settled. */
  readonly noEffect?: readonly Statement[] | undefined
  /** `good` still has to be earned: see `tone.ts`. */
  readonly tone: 'good' | 'plain' | 'warn'
  /** See `ActionReport`. */
  readonly hasRemark?: boolean
  /** True if the statements only name the inputs, so that the lack of an effect needs words. */
  readonly isUnexplained?: true
  /** True if pods are still stopping or being evicted, and the action isn't done before. */
  readonly isPending?: boolean
}

/** Returns an opening with a duration, such as `Scaled after 3 s.` */
export function timed(
  verb: Finish,
  { from, to, rest }: Period,
): Pick<Outcome, 'opening' | 'period'> {
  return { opening: { kind: 'finished', verb, micros: to - from }, period: { from, to, rest } }
}
