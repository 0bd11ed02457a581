// What a student reports to the teacher, and what the teacher shows to every student.

import {
  boolean,
  type Check,
  count,
  fields,
  listOf,
  oneOf,
  optional,
  time,
} from '#engine/lab/commands/checks'
import { shortenEnd } from '#engine/std/shorten'
import {
  CHOICES_MAX,
  FINISHED_LESSONS_MAX,
  NAME_LENGTH_MAX,
  SENTENCE_LENGTH_MAX,
  TITLE_LENGTH_MAX,
} from './limits'

/** A validator for each field of `T`. */
export type FieldChecks<T> = { readonly [Field in keyof T]-?: Check }

export const shape = <T>(checks: FieldChecks<T>): Check => fields(checks)

export const text =
  (lengthMax: number): Check =>
  (value) =>
    typeof value === 'string' && value.length <= lengthMax
      ? undefined
      : `must be a string of at most ${lengthMax} characters`

export const list =
  (itemsMax: number, item: Check): Check =>
  (value) =>
    Array.isArray(value) && value.length > itemsMax
      ? `must have at most ${itemsMax} items`
      : listOf(item)(value)

export const identifier = text(100)
const title = text(TITLE_LENGTH_MAX)
const sentence = text(SENTENCE_LENGTH_MAX)

/** Shortens text to a limit of the protocol. */
export const clip = (value: string, lengthMax: number): string =>
  value.length > lengthMax ? shortenEnd(value, lengthMax - 1) : value

export interface LessonName {
  readonly id: string
  readonly title: string
}

export const lessonName = shape<LessonName>({ id: identifier, title })

/** The latest `Mistake` of a step that a student has made. */
interface MadeMistake {
  /** Its position among the step's mistakes. Its text may differ between variants. */
  readonly index: number
  readonly text: string
  readonly holds: boolean
}

/** The step that a student has open. */
export interface StudentPlace {
  readonly lesson: LessonName
  /** From 0. */
  readonly step: number
  readonly stepCount: number
  /** `rules` is an exam that the student hasn't started. */
  readonly phase: 'rules' | 'question' | 'doing' | 'done'
  readonly goalsMet: number
  readonly goalCount: number
  readonly hints: number
  readonly isSolutionShown: boolean
  /** The wall time since the student opened the step. */
  readonly seconds: number
  readonly mistake?: MadeMistake | undefined
}

export interface Vote {
  readonly poll: string
  readonly choice: number
  /** Of the votes from one browser, only the latest counts. */
  readonly from?: { readonly browser: string; readonly atMs: number } | undefined
}

/** A student's whole state. Each message replaces the last, so a repeated vote counts once. */
export interface StudentState {
  readonly name: string
  readonly needsHelp: boolean
  /** False on the light page. */
  readonly hasCluster: boolean
  /** The id of the oldest result that the teacher's page hasn't acknowledged. */
  readonly result?: string | undefined
  /** Only in the rooms that protocol version 1 stored. */
  readonly finished?: readonly LessonName[]
  readonly vote?: Vote | undefined
  /** Undefined if no lesson is open. */
  readonly place?: StudentPlace | undefined
}

const place = shape<StudentPlace>({
  lesson: lessonName,
  step: count,
  stepCount: count,
  phase: oneOf('rules', 'question', 'doing', 'done'),
  goalsMet: count,
  goalCount: count,
  hints: count,
  isSolutionShown: boolean,
  seconds: count,
  mistake: optional(shape<MadeMistake>({ index: count, text: sentence, holds: boolean })),
})

export const vote = shape<Vote>({
  poll: identifier,
  choice: count,
  from: optional(shape<NonNullable<Vote['from']>>({ browser: identifier, atMs: time })),
})

export const studentState = shape<StudentState>({
  name: text(NAME_LENGTH_MAX),
  needsHelp: boolean,
  hasCluster: boolean,
  result: optional(identifier),
  finished: optional(list(FINISHED_LESSONS_MAX, lessonName)),
  vote: optional(vote),
  place: optional(place),
})

export interface Student {
  readonly id: string
  readonly isOnline: boolean
  readonly state: StudentState
}

export const student = shape<Student>({ id: identifier, isOnline: boolean, state: studentState })

/** One round of votes on a question. */
export interface Poll {
  readonly id: string
  /** Identifies the lesson and the step that have the question. Empty if no lesson has it. */
  readonly step: string
  readonly question: string
  readonly choices: readonly string[]
  readonly isSecondRound: boolean
  readonly isClosed?: boolean | undefined
  /** The votes for each choice. Undefined until the projector shows them. */
  readonly counts?: readonly number[] | undefined
  /** What happened in the teacher's cluster. */
  readonly outcome?: string | undefined
}

/** Where the teacher has last brought the class. A student's page fetches the file of that id. */
export interface ClassDestination {
  readonly id: string
  readonly title: string
}

/** What every student's page shows. A missing field isn't on offer. */
export interface Board {
  readonly poll?: Poll | undefined
  readonly destination?: ClassDestination | undefined
}

const poll = shape<Poll>({
  id: identifier,
  step: identifier,
  question: sentence,
  choices: list(CHOICES_MAX, sentence),
  isSecondRound: boolean,
  isClosed: optional(boolean),
  counts: optional(list(CHOICES_MAX, count)),
  outcome: optional(sentence),
})

export const board = shape<Board>({
  poll: optional(poll),
  destination: optional(shape<ClassDestination>({ id: identifier, title })),
})

/** What the teacher's page sends to one student. */
export interface TeacherNote {
  readonly alias: string
  /** Set when the teacher clears the student's request for help. */
  readonly endsHelp: boolean
}

export const note = shape<TeacherNote>({ alias: identifier, endsHelp: boolean })
