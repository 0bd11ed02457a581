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

export type On = { readonly machine: string }
/** `logLine` is undefined if the log is empty, or can't be read. */
export type Logged = { readonly logLine?: string | undefined }

export const quote = (message: string) => `“${message.replace(/\.\s*$/, '')}”`
export const logText = (line: string | undefined) => (line ? ` Its log has ${quote(line)}.` : '')
