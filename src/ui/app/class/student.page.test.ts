// How the teacher's destinations and questions reach a student's lesson.
import { expect, it } from 'vitest'
import { openRules } from '#teaching/lessons/exam/class-rules'
import { StudentClient } from '#teaching/live-class/student-client'
import exam from '../../../teaching/lessons/exam/testdata/sample.md?raw'
import { renderPage } from '../../../testing/page/page'
import { openLesson } from '../../lessons/opening'
import { progressIn } from '../../lessons/progress'
import { loadBuiltInLesson, ownLesson } from '../../lessons/sources'
import { lessonStore } from '../../session/teaching/open-lesson'
import { openDestination, postponedStore } from './destination'
import { syncPredictions } from './prediction-vote'

it('CL24 lets a running practice end, without solutions, and then offers the one attempt', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const click = async (name: string) =>
    page.click(await page.shows(() => page.role('button', name)))
  const lesson = ownLesson(exam)
  const rules = { ...openRules, round: 1, allowsOneAttempt: true, hidesSolutions: true }
  void openLesson(page.owner, lesson)
  await click('Start exam')
  void openDestination(page.owner, JSON.stringify({ lesson, rules }))
  await click('Finish…')
  await click('Finish exam')
  const review = await page.shows(() => page.role('region', 'Exam review'))
  expect(review.textContent).not.toMatch(/kubectl scale|A Deployment follows/)
  postponedStore(page.owner).getState().follow!()
  await click('Start exam')
  expect(progressIn(page.owner, lesson.id).sitting?.attempt).toMatchObject({ number: 2, round: 1 })
})

it('waits only for a begun exam and its review, and takes a vote as the prediction', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const click = async (name: string) =>
    page.click(await page.shows(() => page.role('button', name)))
  const bring = (lesson: unknown) => void openDestination(page.owner, JSON.stringify({ lesson }))
  const open = () => lessonStore(page.owner).getState().open
  for (const source of [ownLesson(exam), { id: 'other', text: exam }]) {
    bring(source)
    await page.shows(() => expect(open()?.source.id).toBe(source.id))
  }
  await click('Start exam')
  bring(await loadBuiltInLesson('desired-state'))
  await click('Finish…')
  await click('Finish exam')
  await page.shows(() => page.role('region', 'Exam review'))
  expect(lessonStore(page.owner).getState().opening).toBeUndefined()

  const membership = { code: 'c', key: 'k', name: 'Ada' }
  const client = new StudentClient({ openSocket: () => expect.fail(), membership, save() {} })
  const poll = {
    id: 'p',
    step: 'desired-state 0',
    question: '?',
    choices: [],
    isSecondRound: false,
  }
  syncPredictions(page.owner, client)
  client.store.setState({ board: { poll } })
  client.vote(1)
  postponedStore(page.owner).getState().follow!()
  await page.shows(() => expect(open()?.answer).toBe(1))
})
