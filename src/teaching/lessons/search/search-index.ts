// The format of the search's two indexes, and how text becomes their keywords. The build uses it too.
import type { Term } from '../terms/term.ts'

export interface Answer {
  readonly kind: 'example' | 'step' | 'manual'
  /** An example's id, a lesson's id with `&step=N`, or a section's URL in the manual. */
  readonly id: string
  readonly title: string
  /** One line on what it will show. */
  readonly summary: string
}

/** What a query can match: an answer, an entry of the menu Add, or a question that has no answer. */
export type SearchItem =
  Answer | { readonly kind: 'addition'; readonly id: string } | { readonly kind: 'unanswered' }

export interface IndexEntry {
  readonly subject: SearchItem
  /** The ways in which people ask for it, each as keywords between spaces. Sorted words compress better. */
  readonly phrasings: readonly string[]
}

export interface SearchIndexFile {
  readonly entries: readonly IndexEntry[]
  readonly terms?: readonly Term[]
  /** The API's short names, such as `svc`, each with its kind. */
  readonly shortNames?: { readonly [name: string]: string }
}

const smallWords = new Set(
  `a about an and any are as at be but by can did do does for from get has have how i if im in into is it
  its just k8s kubernetes me my of on or should so that the their them there they this to use we what
  whats when where which why will with would you your`.split(/\s+/),
)

/** Splits at everything but letters and digits, in lower case. An apostrophe joins. */
export const wordsIn = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replace(/['’]/g, '')
    .match(/[\p{L}\p{N}]+/gu) ?? []

/** Returns the words that say something about the subject. */
export const keywordsIn = (text: string): readonly string[] =>
  wordsIn(text).filter((word) => !smallWords.has(word))

export const entryOf = (subject: SearchItem, phrasings: readonly string[]): IndexEntry => ({
  subject,
  phrasings: phrasings.map((text) => keywordsIn(text).toSorted().join(' ')).filter(Boolean),
})
