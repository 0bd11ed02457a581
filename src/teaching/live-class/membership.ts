import { boolean, fields, optional, time } from '#engine/lab/commands/checks'
import { FINISHED_LESSONS_MAX, NAME_LENGTH_MAX } from './limits'
import {
  identifier,
  type LessonName,
  lessonName,
  list,
  shape,
  text,
  type Vote,
  vote,
} from './state'

/** What a browser keeps about one student of a class. */
export interface StudentMembership {
  readonly code: string
  readonly key: string
  readonly name: string
  /** Names the student's stored work in this browser. Versions up to 0.21 used the class's id. */
  readonly scope?: string | undefined
  /** From the relay's welcome. Undefined until the student has joined. */
  readonly seat?: { readonly classId: string; readonly id: string; readonly token: string }
  readonly needsHelp?: boolean
  readonly vote?: Vote
  /** Only from protocol version 1. It has the titles of a teacher's own lessons. */
  readonly finished?: readonly LessonName[]
  /** The id of the latest destination that the student's page has opened. */
  readonly visited?: string
  /** The same for an example, after which the class returns to the destination before it. */
  readonly visitedExample?: string
  /** The lesson and step that were open last, and the wall time at which they opened. */
  readonly opened?: { readonly step: string; readonly atMs: number }
}

const validateMembership = shape<StudentMembership>({
  code: identifier,
  key: identifier,
  name: text(NAME_LENGTH_MAX),
  scope: optional(identifier),
  seat: optional(fields({ classId: identifier, id: identifier, token: identifier })),
  needsHelp: optional(boolean),
  vote: optional(vote),
  finished: optional(list(FINISHED_LESSONS_MAX, lessonName)),
  visited: optional(identifier),
  visitedExample: optional(identifier),
  opened: optional(fields({ step: identifier, atMs: time })),
})

/** Undefined unless `value` is a stored membership. */
export const parseMembership = (value: unknown): StudentMembership | undefined =>
  validateMembership(value) ? undefined : (value as StudentMembership)
