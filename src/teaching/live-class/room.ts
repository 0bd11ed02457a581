// The teacher's record of the students, and what the page derives from it.
import { boolean, fields, optional } from '#engine/lab/commands/checks'
import { ROSTER_MAX } from './limits'
import type { ClassPolicy } from './messages'
import { identifier, list, type Poll, type Student, type StudentPlace, student } from './state'

/** A student who has worked on one step for this long counts as stuck. */
export const STUCK_SECONDS = 180

export interface Room {
  /** In the order of joining. A student who disconnects stays, with the last state. */
  readonly students: readonly Student[]
  /** All ids in the order of joining, also removed ones. Undefined means those of `students`. */
  readonly joined?: readonly string[]
  readonly removed: readonly string[]
  readonly isClosed: boolean
}

export const emptyRoom: Room = { students: [], removed: [], isClosed: false }

const validateRoom = fields({
  students: list(ROSTER_MAX, student),
  joined: optional(list(ROSTER_MAX, identifier)),
  removed: list(ROSTER_MAX, identifier),
  isClosed: boolean,
})

/** Undefined unless `value` is a stored room. */
export const parseRoom = (value: unknown): Room | undefined =>
  validateRoom(value) ? undefined : (value as Room)

const joinedIn = ({ joined, students }: Room) => joined ?? students.map(({ id }) => id)

/** What the projector shows instead of a name. A student whom the room lacks gets a code. */
export const aliasOf = (room: Room, id: string): string =>
  `Student ${joinedIn(room).indexOf(id) + 1 || id.slice(0, 5).toUpperCase()}`

/** How the teacher's page names a student. Two students of one name also get their aliases. */
export function labelOf(room: Room, { id, state: { name } }: Student, showsNames = false): string {
  if (!showsNames) return aliasOf(room, id)
  const isShared = room.students.some((other) => other.state.name === name && other.id !== id)
  return isShared ? `${aliasOf(room, id)}: ${name}` : name
}

/** Applies changes of students. Leaves out the removed ones, and newcomers to a closed class. */
export function withStudents(room: Room, changed: readonly Student[]): Room {
  const byId = new Map(room.students.map((known) => [known.id, known]))
  for (const next of changed) if (!room.isClosed || byId.has(next.id)) byId.set(next.id, next)
  const joined = [...new Set([...joinedIn(room), ...byId.keys()])].slice(0, ROSTER_MAX)
  for (const id of room.removed) byId.delete(id)
  for (const { id, isOnline } of byId.values()) {
    if (byId.size <= ROSTER_MAX) break
    if (!isOnline) byId.delete(id)
  }
  return { ...room, joined, students: [...byId.values()], removed: room.removed.slice(-ROSTER_MAX) }
}

export function policyOf({ students, removed, isClosed }: Room): ClassPolicy {
  return { removed, members: isClosed ? students.map(({ id }) => id) : undefined }
}

export const onlineIn = ({ students }: Room): readonly Student[] =>
  students.filter(({ isOnline }) => isOnline)

/** The number of votes for each choice. A vote stays when its student disconnects. */
export function countVotes({ students }: Room, poll: Poll): readonly number[] {
  const all = students.flatMap(({ state: { vote } }) => (vote?.poll === poll.id ? vote : []))
  all.sort((a, b) => (a.from?.atMs ?? 0) - (b.from?.atMs ?? 0))
  const votes = [...new Map(all.map((vote, index) => [vote.from?.browser ?? index, vote])).values()]
  return poll.choices.map((_, choice) => votes.filter((vote) => vote.choice === choice).length)
}

/** In the order in which the room lists them. */
const conditions = ['needsHelp', 'stuck', 'fine', 'offline'] as const

export type RoomCondition = (typeof conditions)[number]

export function conditionOf({ isOnline, state: { needsHelp, place } }: Student): RoomCondition {
  if (!isOnline) return 'offline'
  if (needsHelp) return 'needsHelp'
  // An exam reports no goals, and takes long by design.
  const isWorking = place?.phase === 'doing' && place.goalCount > 0
  return isWorking && (place.mistake?.holds || place.seconds >= STUCK_SECONDS) ? 'stuck' : 'fine'
}

export function byUrgency({ students }: Room): readonly Student[] {
  const rankOf = (one: Student) => conditions.indexOf(conditionOf(one))
  return students.toSorted((a, b) => rankOf(a) - rankOf(b))
}

interface Group<T> {
  readonly key: string
  readonly items: readonly [T, ...T[]]
}

/** Groups items by key, largest group first. */
function groupsOf<T>(items: readonly T[], keyOf: (item: T) => string): readonly Group<T>[] {
  const groups = new Map<string, [T, ...T[]]>()
  for (const item of items) {
    const key = keyOf(item)
    if (groups.has(key)) groups.get(key)?.push(item)
    else groups.set(key, [item])
  }
  const all = Array.from(groups, ([key, members]) => ({ key, items: members }))
  return all.sort((a, b) => b.items.length - a.items.length)
}

const placesIn = (room: Room) => onlineIn(room).flatMap(({ state }) => state.place ?? [])

/** The places of the connected students, by lesson. */
export const lessonsIn = (room: Room): readonly Group<StudentPlace>[] =>
  groupsOf(placesIn(room), ({ lesson }) => lesson.id)

/** How many of the places are at each step, in the order of the steps. */
export const stepsOf = (places: readonly StudentPlace[]) =>
  groupsOf(places, ({ step }) => String(step))
    .map(({ items }) => ({ step: items[0].step, count: items.length }))
    .sort((a, b) => a.step - b.step)

/** Undefined if no connected student has made a mistake in their open step. */
export function commonMistakeIn(room: Room): Group<StudentPlace> | undefined {
  const mistaken = placesIn(room).filter(({ mistake }) => mistake)
  return groupsOf(
    mistaken,
    ({ lesson, step, mistake }) => `${lesson.id} ${step} ${mistake?.index}`,
  )[0]
}
