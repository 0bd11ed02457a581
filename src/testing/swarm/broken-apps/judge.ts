// Compares what the diagnosis says of a mutant with what its app does.
import type { KubeObject } from '#engine/api/object'
import { wordsOf } from '#engine/lab/diagnosis/causes'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { checkCause } from '../../checkers/statements/cause-checks'
import type { Evidence } from '../../checkers/statements/evidence'
import { leadsTo, type Slip } from './slips'

export const outcomes = ['harmless', 'found', 'misplaced', 'missed', 'false'] as const
export type AppOutcome = (typeof outcomes)[number]

/** What an app does at one instant, and what the diagnosis says of it. */
export interface AppObservation {
  /** Undefined if the app works. */
  readonly failure: string | undefined
  /** The result of `verdictsOf`. */
  readonly verdicts: readonly Entry[]
}

/** Returns the entries that have a cause, and each of their warnings as an entry. */
export const verdictsOf = (entries: readonly Entry[]): readonly Entry[] =>
  entries
    .flatMap((entry) => {
      const { id, type, object, warnings = [] } = entry
      return [entry, ...warnings.map((warning) => ({ id, type, object, ...warning }))]
    })
    .filter(({ state, cause }) => cause || state !== 'ok')

/** Says why one of the verdicts is false. Undefined if none is known to be. */
export function findFalsehood(
  verdicts: readonly Entry[],
  e: Evidence,
  mayBeStuck: boolean,
): string | undefined {
  const alarm = !mayBeStuck && verdicts.find(({ state }) => state === 'stuck')
  if (alarm) return `${alarm.id} is stuck, but the app works`
  const wrong = verdicts.find((entry) => !checkCause({ entry }, e))
  return wrong && `the check of ${JSON.stringify(wrong.cause)} fails`
}

/** Matches the words of a cause that only admits that the diagnosis has none. */
const admission = /\bcause is unknown|\bcause isn't known|\b(doesn't know|can't tell) why/

const namesCause = ({ state, cause }: Entry): boolean =>
  cause !== undefined && state !== 'unknown' && !admission.test(wordsOf(cause)[1])

const isSameRemark = (a: Entry, b: Entry): boolean =>
  a.object?.name === b.object?.name && a.state === b.state && a.cause?.type === b.cause?.type

interface Original {
  readonly objects: readonly KubeObject[]
  /** What the diagnosis says of the unchanged app, which therefore explains no mutant. */
  readonly remarks: readonly Entry[]
}

/** Grades a diagnosis that isn't false. After a change to a live object, any source counts. */
export function grade(
  seen: AppObservation,
  original: Original,
  slip: Slip | undefined,
): AppOutcome {
  if (!seen.failure) return 'harmless'
  const causes = seen.verdicts
    .filter(namesCause)
    .filter((one) => !original.remarks.some((remark) => isSameRemark(one, remark)))
  if (causes.length === 0) return 'missed'
  const isPlaced = !slip || causes.some(({ source }) => leadsTo(slip, original.objects, source))
  return isPlaced ? 'found' : 'misplaced'
}
