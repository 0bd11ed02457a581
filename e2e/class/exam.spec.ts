import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '@playwright/test'
import { encodeLessonHash } from '../../src/ui/lessons/homework/lesson-link'
import { axeViolations } from '../support/axe'
import { Playground } from '../support/page'
import { translatePage } from '../support/translator'

const exam = path.join(import.meta.dirname, '../../src/teaching/lessons/exam/testdata/sample.md')
const kubarium = path.join(import.meta.dirname, '../../bin/kubarium.mjs')

test('an exam survives a reload and translation, is scored by replay, and ends with its time', async ({
  page,
}) => {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const skipMinutes = (minutes: number) =>
    page.evaluate((ms) => {
      const { now } = Date
      Date.now = () => now() + ms
    }, minutes * 60_000)
  const screen = page.getByTestId('terminal-screen')
  // `TypedShell` reads the cluster's clock, which an exam hides.
  const run = async (line: string, printed: string) => {
    await expect(screen).toContainText('root@controlplane:')
    await expect(screen.getByRole('textbox')).toBeFocused()
    await page.keyboard.type(`${line}\n`)
    await expect(screen).toContainText(printed)
  }
  const review = page.getByRole('region', { name: 'Exam review' })
  const lesson = { text: fs.readFileSync(exam, 'utf8') }
  const hash = await encodeLessonHash({ lesson, hidesSolutions: false })
  await new Playground(page).goto(`/${hash}`, { isFirstVisit: true })
  // The reload restores the clock, so the exam has then lasted for ten minutes.
  await skipMinutes(-10)
  await expect(page.getByLabel('Exam rules')).toHaveAccessibleDescription(/in any order/)
  await click('Start exam')
  await run('kubectl scale deploy web --replicas=2', 'scaled')
  await run('export app=web; mkdir work; cd work', '~/work#')
  await expect(page.getByLabel('Task', { exact: true })).toHaveAccessibleDescription(/web/)
  await click('Flag task')
  await click('2. Complete a ConfigMap 4 points')
  await expect(screen.getByRole('textbox')).toBeFocused()
  await expect(page.getByText('The ConfigMap exists')).toHaveCount(0)
  expect(await axeViolations(page, 'body')).toEqual([])

  await page.reload()
  await translatePage(page)
  await expect(page.getByRole('timer')).toHaveText(/^\d:\d\d left/)
  await expect(page.getByRole('heading', { name: '2. Complete a ConfigMap' })).toBeVisible()
  await run('echo $app in $PWD', 'web in /root/work')
  await run('kubectl apply -f ../settings.yaml', 'created')
  await click('Finish…')
  await expect(page.getByText('1 flagged task')).toBeVisible()
  await click('Finish exam')
  await expect(review).toContainText('6 of 10 points')
  await expect(review).toContainText('The file was applied unchanged')

  await click('Save result…')
  await page.getByRole('textbox', { name: /^Your name/ }).fill('Student')
  const downloaded = page.waitForEvent('download')
  await click('Save result')
  const args = [kubarium, 'lesson', 'check', exam, await (await downloaded).path()]
  const printed = execFileSync(process.execPath, args, { encoding: 'utf8' })
  expect(printed).toContain('6 of 10 points (60%)')
  expect(printed).toContain('Self-reported: attempt 1, no solutions shown before.')

  await click('Try again…')
  await click('Try again')
  await click('Start exam')
  await skipMinutes(20)
  await expect(review).toContainText('0 of 10 points')
})
