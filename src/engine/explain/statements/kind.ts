// What a kind of statement has, and the words that kinds share.
import { distinctName, indexNames } from '../../lab/explanations/distinct-names'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { StepObject } from '../../sim/causes'
import { namesOrCount } from '../captions/narrator'

/** An object that a statement is about. */
export type StatementSubject = StepObject
export type Subjects = readonly StatementSubject[]

/** What a statement is to its result. `select.ts` has the order of the ranks. */
export type Rank =
  /** Something of the user's is gone for good. */
  | 'loss'
  /** What the action came to, or the rule that acted. */
  | 'point'
  /** That objects are gone, or going. */
  | 'removal'
  | 'progress'
  /** What Kubernetes did to pods, beyond what the action asked for. */
  | 'effect'
  /** What works again. */
  | 'state'
  /** What the action's workloads have now. */
  | 'count'
  /** What a newcomer doesn't expect. Unlike an `aside`, it can be the headline. */
  | 'note'
  | 'aside'
  | 'warning'
  /** The workloads that work, beside those that don't. */
  | 'contrast'
  /** The settings or the figures behind the point. */
  | 'reason'
  | 'wait'
  | 'placement'
  /** Requests that have failed. */
  | 'failures'
  | 'detail'
  /** That nothing happened, or that no request failed. */
  | 'nothing'
  /** What a new pod shares with the old one. */
  | 'background'
  /** What only the whole account has. */
  | 'more'
  /** The first words of `lab result`. */
  | 'opening'
  /** What the user did. */
  | 'input'

/** One sentence, or several. */
export type Sentences = string | readonly string[]

export interface KindDefinition<Figures> {
  readonly rank: Rank
  readonly words: (figures: Figures) => Sentences
}

/** Infers a kind's subjects and figures from the parameter of `words`. */
export const kind = <Figures = object>(
  rank: Rank,
  words: (figures: Figures) => Sentences,
): KindDefinition<NoInfer<Figures>> => ({ rank, words })

/** Adds the namespace where two subjects would read the same, and the kind where they still would. */
function labelsOf(subjects: Subjects, hasKinds: boolean): readonly string[] {
  const index = indexNames(subjects)
  const all = subjects.map((one) => distinctName(one, index))
  return all.map((name, at) => {
    const isShared = all.indexOf(name) !== all.lastIndexOf(name)
    return hasKinds || isShared ? `${subjects[at]!.kind} ${name}` : name
  })
}

/** Returns `web and db`, or `5 workloads`. */
export const names = (subjects: Subjects, noun = 'workload'): string =>
  namesOrCount(labelsOf(subjects, false), noun)

/** Returns `Deployment web and Service web`, or `5 objects`. */
export const titles = (subjects: Subjects): string =>
  namesOrCount(labelsOf(subjects, true), 'object')

export const title = (subject: StatementSubject): string => titles([subject])

/** The most objects that a deletion names. */
const deletedMax = 3

/** It gives no total, because kubectl also lists objects that were already Terminating. */
export const deletedTitles = (subjects: Subjects): string =>
  subjects.length <= deletedMax
    ? titles(subjects)
    : formatList([...labelsOf(subjects.slice(0, deletedMax - 1), true), 'other objects'])

export const pods = (count: number): string => formatCount(count, 'pod')

/** Returns a verb in the present tense, to agree with its subjects. */
export const agree = (subjects: readonly unknown[], verb: string): string =>
  subjects.length === 1 ? `${verb}s` : verb

export const paceText = (count: number): string =>
  count === 1 ? 'one at a time' : `up to ${count} at a time`
