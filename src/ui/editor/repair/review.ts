// Chooses what the editor offers of a text's review.
import type { LineEdit, ReviewedDocument } from '../../../manifest/protocol'
import type { Offer } from '../text/text-editor'

export interface Review {
  readonly text: string
  readonly documents: readonly ReviewedDocument[]
}

export const NO_REVIEW: Review = { text: '', documents: [] }

interface OfferOptions {
  /** A half-typed line is no slip yet. Undefined unless the user is typing. */
  readonly typedLine: number | undefined
  /** Whether explanations are hidden. Repairs are offered anyway. */
  readonly isHidden: boolean
}

/** Returns the repairs, and then the suggested values. */
export function offersOf(
  { documents }: Review,
  { typedLine = 0, isHidden }: OfferOptions,
): Offer[] {
  const isTyped = ({ line, lines }: LineEdit) =>
    line <= typedLine && typedLine < line + lines.length
  const repairs = documents.map(({ lines, repairs }) => ({ isRepair: true, lines, edits: repairs }))
  const values = documents.flatMap(({ lines, suggestions }) =>
    suggestions.map((edit) => ({ isRepair: false, lines, edits: [edit] })),
  )
  return [...repairs, ...(isHidden ? [] : values)].filter(
    ({ edits }) => edits.length > 0 && !edits.some(isTyped),
  )
}
