// The drawing of what one field of a manifest does, as a close-up shows it.
import type { Tone } from './kind'

export interface FieldFigure {
  /** The field's own name. */
  readonly field: string
  readonly value: string
  readonly steps?: readonly FigureStep[]
  readonly meters?: readonly FigureMeter[]
  /** The objects that the field is about, such as a CronJob's Jobs. */
  readonly tags?: readonly { readonly text: string; readonly tone: Tone }[]
  /** The rule or the cause. It is left out while the page hides explanations. */
  readonly sentence?: string | undefined
}

/** A box in a row. */
export interface FigureStep {
  readonly label: string
  readonly text?: string | undefined
  readonly results?: readonly FigureResult[] | undefined
  readonly note?: string | undefined
  readonly tone?: Tone | undefined
  /** Whether it isn't set, or has no effect. */
  readonly isAbsent?: boolean | undefined
  /** Whether an arrow leads to it from the step before. */
  readonly follows?: boolean
  /** Whether it foretells an outcome, so that it is left out while the page hides explanations. */
  readonly isForecast?: boolean
}

/** One result of a probe. */
export interface FigureResult {
  readonly number: number
  readonly isSuccess: boolean
}

/** A count or an amount against its bound. */
export interface FigureMeter {
  readonly label: string
  readonly text: string
  readonly value: number
  readonly max: number
  /** A second bound, such as a minimum or a target. */
  readonly tick?: number | undefined
  readonly tone: Tone
  /** Whether it is drawn as a bar even if it is small. A count has a cell for each unit. */
  readonly isAmount?: boolean
}
