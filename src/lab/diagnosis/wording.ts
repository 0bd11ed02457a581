// What the tables of causes share.

import { formatCount, formatList } from '../explanations/words'

/** A few words for a card, and complete sentences. */
export type Words = readonly [short: string, long: string]

/** Words a cause. `when` is ` in 4:10` if the wait has a deadline, and otherwise empty. */
type Wording = (figures: never, when: string) => Words
export type Table = { readonly [type: string]: Wording }
export type Names = readonly string[]

/** The most names that a sentence lists. */
export const namesMax = 3

export const names = (all: Names, noun: string) =>
  all.length > namesMax ? formatCount(all.length, noun) : formatList(all)
