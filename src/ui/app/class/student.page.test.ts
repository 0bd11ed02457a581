// How the teacher's destinations and questions reach a student's lesson.
import { expect, it } from 'vitest'
import { StudentClient } from '../../../class/student-client'
import exam from '../../../lessons/exam/testdata/sample.md?raw'
import { renderPage } from '../../../testing/page/page'
import { loadBuiltInLesson, ownLesson } from '../../lessons/sources'
import { lessonStore } from '../../session/teaching/open-lesson'
import { openDestination, postponedStore } from './destination'
import { syncPredictions } from './prediction-vote'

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
