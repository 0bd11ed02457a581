// The messages between the relay and the pages. Each is one WebSocket message of JSON.

import type { Checks } from '#engine/lab/commands/checks'
import { boolean, count, oneOf, optional, validateFields } from '#engine/lab/commands/checks'
import { isPlainObject } from '#engine/std/plain-object'
import { PART_LENGTH, ROSTER_MAX, STUDENTS_MAX } from './limits'
import {
  type Board,
  board,
  type FieldChecks,
  identifier,
  list,
  note,
  type Student,
  type StudentState,
  student,
  studentState,
  type TeacherNote,
  text,
} from './state'

/** Raise it with every change of a message. A page of another version is asked to reload. */
export const PROTOCOL_VERSION = 3

/** The relay's WebSocket and the light page, relative to the playground's URL. */
export const RELAY_PATH = 'class'
export const JOIN_PATH = 'join'

/** The first message of a connection. */
export type Hello = { readonly version: number } & (
  | { readonly type: 'teach'; readonly secret: string }
  /** The page draws `key`, and the student's id follows from it. So a repeated join has the same id. */
  | { readonly type: 'join'; readonly code: string; readonly key: string }
  | { readonly type: 'resume'; readonly token: string }
)

/** A piece of a run, a result or a destination. An empty file means that the page has none. */
export interface MessagePart {
  readonly file: string
  readonly text: string
  readonly isLast: boolean
}

export interface ClassPolicy {
  readonly removed: readonly string[]
  /** The only students who may connect. Undefined while the class is open to newcomers. */
  readonly members?: readonly string[] | undefined
}

/** Asks for the result with the id `result`, or else for the student's run. */
export interface FileRequest {
  readonly file: string
  readonly result?: string | undefined
}

export interface ClassInfo {
  /** Names the class in browser storage and in URLs. It gives no access. */
  readonly classId: string
  readonly code: string
  /** The relay's URLs: on its own computer, and for other computers. */
  readonly localUrl: string
  readonly networkUrls: readonly string[]
}

const refusals = [
  'version',
  'credentials',
  'guessing',
  'closed',
  'removed',
  'full',
  'replaced',
  'malformed',
  'flood',
] as const

/** Why the relay closes a connection. */
export type CloseReason = (typeof refusals)[number]

export type ToPage =
  { readonly type: 'refused'; readonly reason: CloseReason } | { readonly type: 'tick' }

export type FromStudent =
  | { readonly type: 'state'; readonly state: StudentState }
  | { readonly type: 'fetch'; readonly file: string }
  | ({ readonly type: 'part' } & MessagePart)

export type ToStudent =
  | ToPage
  | {
      readonly type: 'welcome'
      readonly classId: string
      readonly id: string
      readonly token: string
    }
  | { readonly type: 'board'; readonly board: Board }
  | { readonly type: 'note'; readonly note: TeacherNote }
  | { readonly type: 'stored'; readonly result: string }
  | ({ readonly type: 'request' } & FileRequest)
  | ({ readonly type: 'part' } & MessagePart)

export type FromTeacher =
  | ({ readonly type: 'policy' } & ClassPolicy)
  | { readonly type: 'note'; readonly student: string; readonly note: TeacherNote }
  | { readonly type: 'board'; readonly board: Board }
  | { readonly type: 'stored'; readonly student: string; readonly result: string }
  | ({ readonly type: 'request'; readonly student: string } & FileRequest)
  | ({ readonly type: 'part' } & MessagePart)

export type ToTeacher =
  | ToPage
  | ({ readonly type: 'welcome' } & ClassInfo)
  /** The students that changed. After `welcome`, the first such message has all that the relay has. */
  | { readonly type: 'students'; readonly students: readonly Student[] }
  | ({ readonly type: 'part' } & MessagePart)

type Validators<Message extends { readonly type: string }> = {
  readonly [Type in Message['type']]: FieldChecks<Omit<Extract<Message, { type: Type }>, 'type'>>
}

/** Returns a function that validates parsed JSON. Its result is undefined for an invalid message. */
function validator<Message extends { readonly type: string }>(validators: Validators<Message>) {
  const byType = new Map<unknown, Checks>(Object.entries(validators))
  return (value: unknown): Message | undefined => {
    if (!isPlainObject(value)) return undefined
    const checks = byType.get(value.type)
    return checks && !validateFields('', value, checks, 'type') ? (value as Message) : undefined
  }
}

const url = text(300)
const ids = list(ROSTER_MAX, identifier)
const part = { file: identifier, text: text(PART_LENGTH), isLast: boolean }
const request = { file: identifier, result: optional(identifier) }
const toPage = { refused: { reason: oneOf(...refusals) }, tick: {} }

export const asHello = validator<Hello>({
  teach: { version: count, secret: identifier },
  join: { version: count, code: identifier, key: identifier },
  resume: { version: count, token: identifier },
})

export const asFromStudent = validator<FromStudent>({
  state: { state: studentState },
  fetch: { file: identifier },
  part,
})

export const asToStudent = validator<ToStudent>({
  ...toPage,
  welcome: { classId: identifier, id: identifier, token: identifier },
  board: { board },
  note: { note },
  stored: { result: identifier },
  request,
  part,
})

export const asFromTeacher = validator<FromTeacher>({
  policy: { removed: ids, members: optional(ids) },
  note: { student: identifier, note },
  board: { board },
  stored: { student: identifier, result: identifier },
  request: { ...request, student: identifier },
  part,
})

export const asToTeacher = validator<ToTeacher>({
  ...toPage,
  welcome: { classId: identifier, code: identifier, localUrl: url, networkUrls: list(100, url) },
  students: { students: list(STUDENTS_MAX, student) },
  part,
})

/** Undefined if the text isn't JSON. */
export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return undefined
  }
}
