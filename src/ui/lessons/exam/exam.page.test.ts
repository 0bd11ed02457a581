// An exam's desk and review, and the link that withholds the review.
import { expect, it, vi } from 'vitest'
import text from '../../../teaching/lessons/exam/testdata/sample.md?raw'
import { renderPage } from '../../../testing/page/page'
import { isSimulatedUrl } from '../../commands/browser/simulated-url'
import { lessonStore } from '../../session/teaching/open-lesson'
import { decodeLessonHash } from '../homework/lesson-link'
import { openLesson } from '../opening'
import { ownLesson } from '../sources'
import { OpeningTask } from '../switch-run'
import { passMarksStore } from './pass-marks'
import { pauseExamWhileOpening } from './restoring'

it('keeps the keyboard in the terminal and the exam during a replay, and shows the pass mark', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const click = async (name: string | RegExp) =>
    page.click(await page.shows(() => page.role('button', name)))
  const source = ownLesson(text)
  void openLesson(page.owner, source)
  await click('Start exam')
  const shell = await page.shows(() => page.within('terminal-screen').select('textarea'))
  expect(isSimulatedUrl(page.session, 'http://localhost:8080')).toBe(false)
  await click('Next task')
  await click('Flag task')
  expect(page.role('region', 'Task').textContent).toContain('Task 2 of 3 · 4 points')
  expect(page.text('announcements')).toMatch(
    /Task 2, flagged: Complete a ConfigMap. \d+ minutes left/,
  )
  await click('3. Label a node 2 points')
  await page.click(page.role('heading', '3. Label a node'))
  expect(document.activeElement).toBe(shell)
  await page.press('k', page.role('button', '2. Complete a ConfigMap 4 points, flagged'))
  expect(document.activeElement).toBe(shell)
  await click('First task')
  page.role('heading', '1. Scale a Deployment')

  // A replay that lasts until the test ends it.
  const replay = new OpeningTask(page.owner, 'Exam')
  pauseExamWhileOpening(replay, lessonStore(page.owner).getState().open!)
  await page.wait()
  expect(page.text('exam-restoring')).toMatch(/The timer is paused, with 19:\d\d left/)
  expect(page.roles('button', /./)).toEqual([])
  replay.finish()

  passMarksStore(page.owner).setState({ [source.id]: 50 })
  await click('Finish…')
  await click('Finish exam')
  const review = await page.shows(() => page.role('region', 'Exam review'))
  expect(isSimulatedUrl(page.session, 'http://localhost:8080')).toBe(true)
  expect(review.textContent).toContain('You are below the pass mark of 50%.')
  expect(review.textContent).toContain('This is attempt 1. Your best score is 0%.')
  for (const [allowsOneAttempt, count] of [
    [true, 0],
    [undefined, 0],
    [false, 1],
  ] as const) {
    await openLesson(page.owner, { ...source, allowsOneAttempt })
    await page.wait()
    expect(page.roles('button', /Try again/)).toHaveLength(count)
  }

  const writeText = vi.spyOn(navigator.clipboard, 'writeText')
  await page.choose('lesson-menu', 'copy-link')
  await page.click(page.role('switch', /Leave out the review/))
  await click('Copy link')
  const decoded = await page.shows(() =>
    decodeLessonHash(new URL(writeText.mock.lastCall![0]).hash),
  )
  expect(JSON.stringify(decoded)).toContain('Two replicas are ready')
  expect(JSON.stringify(decoded)).not.toMatch(/kubectl scale|A Deployment follows/)
})

it('counts an added worker in the top bar', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.command({ type: 'addWorker' })
  expect(page.get('cluster-chip').textContent).toMatch(/1.master.+2.workers/)
})
