// Every cause of the diagnosis. The type `Cause` follows from these tables, so no cause can lack its row.

import { callCauses } from './call-causes'
import type { CauseRow, CauseTraits, CauseWait, CauseWording } from './cause-row'
import { containerCauses } from './container-causes'
import { controlPlaneCauses } from './control-plane-causes'
import { machineCauses } from './machine-causes'
import { referenceCauses } from './reference-causes'
import { schedulingCauses } from './scheduling-causes'
import { slownessCauses } from './slowness'
import { standInCauses } from './stand-in-causes'
import { storageCauses } from './storage-causes'
import { curlyWord } from './wording'
import { workloadCauses } from './workload-causes'

const causes = {
  ...controlPlaneCauses,
  ...machineCauses,
  ...slownessCauses,
  ...workloadCauses,
  ...schedulingCauses,
  ...containerCauses,
  ...referenceCauses,
  ...callCauses,
  ...standInCauses,
  ...storageCauses,
}

type Causes = typeof causes
type WordingOf<Row> = Row extends { readonly words: infer Words } ? Words : Row
type FiguresOf<Row> = WordingOf<Row> extends CauseWording<infer Figures> ? Figures : never

export type Cause = {
  [Type in keyof Causes]: Readonly<{ type: Type } & FiguresOf<Causes[Type]>>
}[keyof Causes]

function rowOf({ type }: Cause): CauseRow<Cause> {
  const found = causes[type] as CauseWording<Cause> | CauseRow<Cause>
  return typeof found === 'function' ? { words: found } : found
}

/** The figures that repeat a user's value. In a message, such a value follows a quote or a slash. */
const valueFigures = ['image', 'program', 'name', 'value', 'host', 'detail', 'condition']
const curlyInMessage = /['"‘/][“„]|['"/]‘/

export function wordsOf(
  cause: Cause,
  when = '',
  it = 'It',
): readonly [short: string, long: string] {
  const [short, long, rest] = rowOf(cause).words(cause, when, it)
  const isCurly = Object.entries(cause).some(
    ([key, text]) =>
      typeof text === 'string' &&
      (valueFigures.includes(key) ? curlyWord : curlyInMessage).test(text),
  )
  // Those quotes would read as the sentence's own.
  const notice = isCurly ? ' The curly quotes are part of the value. Use straight quotes.' : ''
  return [short, (rest ? `${long} ${rest}` : long) + notice]
}

/** Returns a cause's words without their `rest`. Empty if there is no cause. */
export const briefOf = (cause: Cause | undefined): string =>
  cause ? rowOf(cause).words(cause, '', 'It')[1] : ''

/** Empty if there is no cause. */
export const traitsOf = (cause: Cause | undefined): CauseTraits => (cause ? rowOf(cause) : {})

/** Undefined if there is no cause, or if its row names no wait. */
export const causeWaitOf = (cause: Cause | undefined): CauseWait | undefined =>
  cause && rowOf(cause).waitsFor?.(cause)

/** Undefined if there is no cause, or if each machine with it needs its own sentence. */
export const pluralOf = (cause: Cause | undefined): string | undefined =>
  cause && rowOf(cause).plural?.(cause)
