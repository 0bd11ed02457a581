// Chooses what the editor offers of a text's review.
import type { TextRange } from '#manifest/parse/parse-manifest'
import type { LineEdit, ReviewedDocument } from '#manifest/protocol'
import type { OddLine } from '../../session/work/editor-link'
import type { LineOffer } from '../text/text-editor'

export interface TextReview {
  readonly text: string
  readonly documents: readonly ReviewedDocument[]
}

export const NO_REVIEW: TextReview = { text: '', documents: [] }

export const documentAt = (documents: readonly ReviewedDocument[], range: TextRange | undefined) =>
  range &&
  documents.find(({ lines }) => lines.first <= range.startLine && range.startLine <= lines.last + 1)

interface OfferOptions {
  /** A half-typed line is no slip yet. Undefined unless the user is typing. */
  readonly typedLine: number | undefined
  /** Whether explanations are hidden. Repairs are offered anyway. */
  readonly isHidden: boolean
  readonly oddLines?: readonly OddLine[]
}

/** Returns the repairs, and then the edits of odd lines and the suggested values. */
export function offersOf(
  { documents }: TextReview,
  { typedLine = 0, isHidden, oddLines = [] }: OfferOptions,
): LineOffer[] {
  const isTyped = ({ line, lines }: LineEdit) =>
    line <= typedLine && typedLine < line + lines.length
  const repairs = documents.map(({ lines, repairs }) => ({ isRepair: true, lines, edits: repairs }))
  const values = documents.flatMap(({ lines, suggestions }) =>
    suggestions.map((edit) => ({ isRepair: false, lines, edits: [edit] })),
  )
  const odd = oddLines.map(({ edit }) => {
    return { isRepair: false, lines: { first: edit.line, last: edit.line }, edits: [edit] }
  })
  return [...repairs, ...(isHidden ? [] : [...odd, ...values])].filter(
    ({ edits }) => edits.length > 0 && !edits.some(isTyped),
  )
}
