// The first two lessons as a beginner plays them. The journeys don't depend on the lessons' text.
import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations } from '../support/axe'
import { Playground, small, waitForSave } from '../support/page'
import { translatePage } from '../support/translator'

/** Strings that occur only in lessons' text, in the Markdown parser and in the bot. */
const LAZY_MARKERS = ['### Predict', 'atxHeading', "didn't finish that step"]
const TAB_PRESSES_MAX = 80

/** A way to use the page: with the mouse alone, or with the keyboard alone. */
interface Learner {
  press(control: Locator): Promise<void>
}

const mouseLearner: Learner = { press: (control) => control.click() }

function keyboardLearner(page: Page): Learner {
  const hasFocus = (control: Locator) => control.evaluate((self) => self === document.activeElement)
  return {
    async press(control) {
      await expect(control).toBeVisible()
      for (let presses = 0; !(await hasFocus(control)); presses += 1) {
        expect(presses, 'presses of Tab').toBeLessThan(TAB_PRESSES_MAX)
        await page.keyboard.press('Tab')
      }
      await page.keyboard.press('Enter')
    },
  }
}

const panelOf = (page: Page): Locator => page.getByTestId('lesson')

async function expectStep(page: Page, step: number): Promise<void> {
  await expect(panelOf(page)).toHaveAttribute('data-step', String(step))
  await expect(panelOf(page).locator(':focus')).toHaveCount(1)
}

/** Predicts, if the step has a question, and presses each Run and "Do it for me". */
async function finishStep(page: Page, learner: Learner): Promise<void> {
  const panel = panelOf(page)
  const hasQuestion = (await panel.getAttribute('data-phase')) === 'question'
  if (hasQuestion) {
    await expect(page.getByTestId('clock')).toHaveAttribute('data-speed', '0')
    await expect(panel.getByTestId('lesson-run')).toHaveCount(0)
    await learner.press(panel.getByTestId('lesson-choice').first())
  }
  await expect(page.getByTestId('clock')).toHaveAttribute('data-speed', /^(1|auto)$/)
  for (const run of await panel.getByTestId('lesson-run').all()) await learner.press(run)
  await new Playground(page).untilStepDone()
  await expect(panel.locator('[data-testid="lesson-goal"][data-met="false"]')).toHaveCount(0)
  if (!hasQuestion) return
  await expect(panel.getByTestId('lesson-outcome')).toContainText('You predicted')
}

/** Plays from the open step to the end of lesson `count`, and opens the next lesson's menu. */
async function finishLessons(page: Page, learner: Learner, count: number): Promise<void> {
  const panel = panelOf(page)
  for (let lesson = 1, step = 1; lesson <= count;) {
    await expectStep(page, step)
    await finishStep(page, learner)
    const isLast = await panel.getByTestId('lesson-end').isVisible()
    ;[lesson, step] = isLast ? [lesson + 1, 1] : [lesson, step + 1]
    await learner.press(panel.getByTestId('lesson-next'))
  }
  await expect(panel).toContainText(`${count + 1} of`)
  await expectStep(page, 1)
  await learner.press(panel.getByTestId('lesson-menu'))
}

async function expectLessonsDone(page: Page, count: number): Promise<void> {
  await expect(page.locator('[data-testid="learn-lesson"][data-done="true"]')).toHaveCount(count)
}

test('by mouse: the first visit leads through two lessons, with a reload, translation and a retry', async ({
  page,
}) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => {
    if (/\.js$|\/lesson-.*\.json$/.test(response.url()))
      scripts.push(response.text().catch(() => ''))
  })
  const loadedMarkers = async () => {
    const code = (await Promise.all(scripts)).join()
    return LAZY_MARKERS.filter((marker) => code.includes(marker))
  }
  await new Playground(page).open('/', { isFirstVisit: true })
  await expect(page.getByTestId('editor')).toHaveAttribute('data-state', 'ready')
  expect(await loadedMarkers()).toEqual([])

  const panel = panelOf(page)
  await page.getByTestId('learn').click()
  await page.getByTestId('learn-suggestion').click()
  await expectStep(page, 1)
  expect(await loadedMarkers()).toEqual(LAZY_MARKERS)
  expect(await axeViolations(page, '#editor-panel')).toEqual([])
  const firstPhase = await panel.getAttribute('data-phase')
  await finishStep(page, mouseLearner)
  expect(await axeViolations(page, '#editor-panel')).toEqual([])

  const result = await panel.getByTestId('lesson-result').getByRole('paragraph').allTextContents()
  await waitForSave(page)
  await page.reload()
  await expect(panel.getByTestId('lesson-result').getByRole('paragraph')).toHaveText(result)

  await translatePage(page)
  await panel.getByRole('button', { name: 'Retry' }).click()
  await expect(panel).toHaveAttribute('data-phase', firstPhase ?? '')
  await finishLessons(page, mouseLearner, 2)
  await page.getByRole('menuitem', { name: 'All lessons' }).click()
  await expectLessonsDone(page, 2)
  expect(await axeViolations(page, '[role="dialog"]')).toEqual([])
})

test('by keyboard: Learn leads through the first lesson @nightly', async ({ page }) => {
  const learner = keyboardLearner(page)
  await new Playground(page).open('/', small)
  await learner.press(page.getByTestId('learn'))
  await expect(page.getByTestId('learn-suggestion')).toBeFocused()
  await page.keyboard.press('Enter')
  await finishLessons(page, learner, 1)
  await expect(page.getByRole('menuitem').first()).toBeVisible()
  await page.keyboard.type('All')
  await page.keyboard.press('Enter')
  await expectLessonsDone(page, 1)
})
