// How a kind of narrator statement is defined (a rank and a function for its text), and helpers for that text.
import { distinctName, indexNames } from '../../lab/explanations/distinct-names'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { StepObject } from '../../sim/causes'
import { namesOrCount } from '../captions/narrator'

/** An object that a statement is about. */
export type StatementSubject = StepObject
export type Subjects = readonly StatementSubject[]

/** The role of a statement in a result, which decides how prominently it is shown. `select.ts` has the order. */
export type Rank =
  /** A pod or a claim of the user's is gone for good. */
  | 'loss'
  /** The main message: how the action ended, or which rule of Kubernetes decided that. */
  | 'point'
  /** Objects were deleted, or are Terminating. */
  | 'removal'
  | 'progress'
  /** What Kubernetes did to pods, beyond what the action asked for. */
  | 'effect'
  /** What works again. */
  | 'state'
  /** The numbers of pods that the action's workloads have now. */
  | 'count'
  /** What a newcomer doesn't expect. Unlike an `aside`, it can be the headline. */
  | 'note'
  | 'aside'
  | 'warning'
  /** Names the workloads that work, when others of the same action don't. */
  | 'contrast'
  /** The settings or the numbers that explain the main message, such as maxSurge. */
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
  /** Never in the result line: it is shown only under "More" and by `lab result`. */
  | 'more'
  /** The sentence with which `lab result` begins, such as `Scaled after 3 s.` */
  | 'opening'
  /** What the user did. */
  | 'input'

/** One sentence, or several. */
export type Sentences = string | readonly string[]

export interface KindDefinition<Figures> {
  readonly rank: Rank
  readonly words: (figures: Figures) => Sentences
}

/** Defines a kind of statement. The type of its data is inferred from the parameter of `words`. */
export const kind = <Figures = object>(
  rank: Rank,
  words: (figures: Figures) => Sentences,
): KindDefinition<NoInfer<Figures>> => ({ rank, words })

/** Returns the objects' names, with the namespace where two are equal, and with the kind if they still are. */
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

/** The most objects that a sentence about a deletion names. */
const deletedMax = 3

/** Lists deleted objects. It gives no total, as kubectl's own list also has those that were already Terminating. */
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
