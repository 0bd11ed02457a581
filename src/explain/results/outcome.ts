import type { ActionReport, OutcomeType } from '../../lab/explanations/result'
import { durationText } from '../../lab/explanations/words'
import { type Micros, seconds } from '../../sim/time'

export type Statements = readonly (string | false | undefined)[]

/** What came of an action, apart from the present problems and the visits. */
export interface Outcome {
  readonly type: OutcomeType
  readonly headline: string
  /** The effects that the headline doesn't imply. They come before the visits. */
  readonly effects?: Statements
  /** What Kubernetes didn't do, which comes before the details. */
  readonly notes?: Statements
  readonly details: Statements
  /** Says that no pod was affected. Like the asides, it waits until the group has settled. */
  readonly noEffect?: string | undefined
  /** What the line adds if it has room, and otherwise drops. */
  readonly asides?: Statements
  readonly tone: 'good' | 'plain' | 'warn'
  /** What avoids a time without a ready pod. Undefined if nothing does. */
  readonly gapRemedy?: string | undefined
  /** See `ActionReport`. */
  readonly hasRemark?: boolean
  /** True if the headline only names the inputs, so that the lack of an effect needs words. */
  readonly isUnexplained?: true
  /** True if pods are still stopping or being evicted, and the action isn't done before. */
  readonly isPending?: boolean
}

export const after = (micros: Micros): string =>
  `after ${micros < seconds(1) / 2 ? 'less than 1 s' : durationText(micros)}`

/** The parts of a report that depend on what its line says. */
export type ReportLine = Omit<
  ActionReport,
  'action' | 'step' | 'actedAt' | 'waits' | 'effects' | 'source'
>
