import { expect, it } from 'vitest'
import {
  byUrgency,
  commonMistakeIn,
  conditionOf,
  emptyRoom,
  labelOf,
  lessonsIn,
  STUCK_SECONDS,
  stepsOf,
} from './room'
import type { Student, StudentPlace } from './state'

function student(
  id: string,
  changes: Partial<StudentPlace>,
  { needsHelp = false, isOnline = true } = {},
) {
  const place: StudentPlace = {
    lesson: { id: 'quorum', title: 'Quorum' },
    step: 0,
    stepCount: 3,
    phase: 'doing',
    goalsMet: 0,
    goalCount: 2,
    hints: 0,
    isSolutionShown: false,
    seconds: 0,
    ...changes,
  }
  const state = { name: id, needsHelp, hasCluster: true, finished: [], place }
  return { id, isOnline, state } satisfies Student
}

const seconds = STUCK_SECONDS
const students = [
  student('gone', { seconds }, { needsHelp: true, isOnline: false }),
  student('listening', { phase: 'question', seconds }),
  student('in an exam', { goalCount: 0, seconds, step: 1 }),
  student('corrected', { mistake: { index: 1, text: 'Delete web.', holds: false } }),
  student('mistaken', { mistake: { index: 1, text: 'Delete store.', holds: true } }),
  student('slow', { seconds, mistake: { index: 0, text: 'Other.', holds: false } }),
  student('asking', { phase: 'done' }, { needsHelp: true }),
]
const room = { ...emptyRoom, students }

it('lists those who ask for help first, and then those who are stuck', () => {
  expect(byUrgency(room).map((one) => `${one.id}: ${conditionOf(one)}`)).toEqual([
    'asking: needsHelp',
    'mistaken: stuck',
    'slow: stuck',
    'listening: fine',
    'in an exam: fine',
    'corrected: fine',
    'gone: offline',
  ])
})

it('counts connected students by step, and one mistake across its variants', () => {
  expect(stepsOf(lessonsIn(room)[0]!.items)).toEqual([
    { step: 0, count: 5 },
    { step: 1, count: 1 },
  ])
  expect(commonMistakeIn(room)?.items).toMatchObject([
    { mistake: { index: 1 } },
    { mistake: { index: 1 } },
  ])
})

it('adds the alias to a name that two students have', () => {
  const all = [student('Ada', {}), student('Bo', {}), { ...student('Ada', {}), id: 'other' }]
  const labels = all.map((one) => labelOf({ ...emptyRoom, students: all }, one, true))
  expect(labels).toEqual(['Student 1: Ada', 'Bo', 'Student 3: Ada'])
})
