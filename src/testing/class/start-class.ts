import { expect } from 'vitest'
import { countVotes, onlineIn } from '#teaching/live-class/room'
import type { Poll } from '#teaching/live-class/state'
import type { TeacherClient } from '#teaching/live-class/teacher-client'
import { eventually, TestRelay } from './test-relay'

export const poll: Poll = {
  id: 'p',
  step: 's',
  question: '?',
  choices: ['a', 'b'],
  isSecondRound: false,
}
export const roomOf = (teacher: TeacherClient) => teacher.store.getState().room
export const namesIn = (teacher: TeacherClient) =>
  onlineIn(roomOf(teacher)).map((one) => one.state.name)

/** Starts a class with the student Ada. */
export async function startClass() {
  const relay = await TestRelay.start()
  const teacher = relay.loadTeacher()
  const ada = relay.loadStudent('Ada')
  await eventually(() => namesIn(teacher)).toEqual(['Ada'])
  const statuses: string[] = []
  for (const { store } of [teacher, ada]) store.subscribe(({ status }) => statuses.push(status))
  /** Expects that a vote still goes round, and that neither page has lost its connection. */
  const expectUndisturbed = async () => {
    teacher.setBoard({ poll })
    await eventually(() => ada.store.getState().board.poll).toEqual(poll)
    ada.vote(1)
    await eventually(() => countVotes(roomOf(teacher), poll)).toEqual([0, 1])
    expect(new Set(statuses)).toEqual(new Set(['connected']))
  }
  return { relay, teacher, ada, expectUndisturbed }
}
