// What the tables of causes share.

import { formatCount, formatList } from '../explanations/words'

/**
 * A few words for a card, and complete sentences. A cause of the control plane keeps `long` brief,
 * so that a line can leave out the `rest`.
 */
export type Words = readonly [short: string, long: string, rest?: string]

export type Names = readonly string[]

/** The most names that a sentence lists. */
export const namesMax = 3

export const names = (all: Names, noun: string) =>
  all.length > namesMax ? formatCount(all.length, noun) : formatList(all)

/** A longer list of names, in characters, becomes a count. */
const listLengthMax = 40

/** Lists up to three machines for a sentence, and counts more. */
export function machineNames(ids: Names): string {
  const isLong = ids.length > namesMax || (ids.length > 1 && ids.join().length > listLengthMax)
  return isLong ? formatCount(ids.length, 'machine') : formatList(ids)
}

export type On = { readonly machine: string }
/** `logLine` is undefined if the log is empty, or can't be read. */
export type Logged = { readonly logLine?: string | undefined }

export const quote = (message: string) => `“${message.replace(/\.\s*$/, '')}”`
export const logText = (line: string | undefined) => (line ? ` Its log has ${quote(line)}.` : '')

/** Matches a typographic quote, but not an apostrophe within a word. */
export const curlyWord = /[“”„«»]|(?<![\p{L}\d])[‘’‚‹]/u
