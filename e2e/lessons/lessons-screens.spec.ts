// Lessons on a projector and on a phone.
import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations } from '../support/axe'
import { choose, minimal, Playground } from '../support/page'

const QUESTION_PIXELS_MIN = 28

/** Checks that `upper` ends above `lower`, so that neither covers the other. */
async function expectAbove(upper: Locator, lower: Locator): Promise<void> {
  const [first, second] = [await upper.boundingBox(), await lower.boundingBox()]
  expect(first!.y + first!.height).toBeLessThanOrEqual(second!.y + 1)
}

async function expectLegibleQuestion(page: Page): Promise<void> {
  const choices = page.getByTestId('slide-choice')
  for (const text of [page.getByTestId('slide-question'), choices.getByRole('button').first()]) {
    const size = await text.evaluate((element) => getComputedStyle(element).fontSize)
    expect(Number.parseFloat(size)).toBeGreaterThanOrEqual(QUESTION_PIXELS_MIN)
  }
  const tops = await choices.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().y))
  expect(new Set(tops).size).toBe(1)
  await expect(choices.last()).toBeInViewport({ ratio: 1 })
  await expectAbove(page.locator('main'), page.getByTestId('slide'))
}

test('a teacher presents the quorum lesson with Page Down alone', async ({ page }) => {
  await new Playground(page).goto('/#lesson=quorum', minimal)
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-phase', 'question')
  await page.getByRole('button', { name: 'Present' }).click()
  const slide = page.getByTestId('slide')
  const pageDownTo = async (name: string) => {
    await page.keyboard.press('PageDown')
    await expect(slide).toHaveAttribute('data-slide', name)
  }
  const stepCount = Number(/Step 1 of (\d+)/.exec((await slide.textContent()) ?? '')?.[1])
  expect(stepCount).toBeGreaterThan(2)

  for (let step = 1; step <= stepCount; step += 1) {
    if (step > 1) await pageDownTo('task')
    await expect(slide).toContainText(`Step ${step} of`)
    await expect(page.getByTestId('clock')).toHaveAttribute('data-speed', '0')
    await expect(page.getByTestId('status')).toHaveText('The clock waits for your prediction.')
    await expectLegibleQuestion(page)

    await pageDownTo('run')
    const commands = slide.getByRole('log', { name: 'Commands' })
    await expect(commands).toContainText(step === 1 ? 'You cut the power' : /lab |kubectl /)
    await expect(page.getByTestId('narrator')).not.toContainText('your prediction')
    // This press also skips the wait.
    await pageDownTo('answer')
    await expect(slide.locator('[data-right="true"]')).toHaveCount(1)
    if (step === 1)
      await expect(slide.locator('[data-right="true"]')).toContainText('Pages for all')
  }
  await expect(slide).toContainText('End of the lesson')
  await expect(page.getByTestId('clock')).toHaveAttribute('data-speed', '1')

  expect(await axeViolations(page, '[data-testid="slide"]')).toEqual([])

  await page.keyboard.press('PageUp')
  await expect(slide).toHaveAttribute('data-slide', 'run')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a learner finds the cause of a challenge in the terminal, and fixes it @nightly', async ({
    page,
  }) => {
    const playground = new Playground(page)
    await playground.goto('/', { isFirstVisit: true })
    await page.getByTestId('learn').tap()
    await page.getByTestId('learn-course').filter({ hasText: 'Fix it' }).tap()
    await page.getByTestId('learn-lesson').filter({ hasText: 'pods are healthy' }).tap()
    const sheet = page.getByTestId('lesson-sheet')
    const handle = page.getByTestId('lesson-sheet-handle')
    await expect(page.getByTestId('lesson')).toHaveAttribute('data-phase', 'doing')
    // The app's name differs between learners.
    const app = /three pods of (\w+)/.exec((await sheet.textContent()) ?? '')?.[1]
    expect((await sheet.boundingBox())?.height).toBe(844 / 2)
    expect(await axeViolations(page, '[data-testid="lesson-sheet"]')).toEqual([])

    await expect(page.getByTestId('visitors')).toContainText('All fail')
    await handle.press('Enter')
    await expect(handle).toContainText('Goal 1 of')
    await choose(page, 'page-menu-toggle', 'events')
    const timeline = page.getByTestId('bottom-bar')
    await expect(timeline.getByRole('combobox')).toHaveValue('caption')
    await expect(timeline).not.toContainText(/select|Why\?/)
    await timeline.getByRole('combobox').selectOption('Captions and Events')
    await expect(timeline).toContainText(`Pod ${app}-`)
    await choose(page, 'page-menu-toggle', 'events')

    await page.getByTestId('terminal-toggle').tap()
    const screen = page.getByTestId('terminal-screen')
    await expect(screen).toContainText('~ $')
    await page.keyboard.type(`kubectl get service ${app} -o jsonpath='{.spec.selector}'\n`)
    await expect(screen).toContainText('{"app":')
    const stage = page.locator('.stage-panel')
    await expectAbove(stage, page.getByTestId('terminal'))
    expect((await stage.boundingBox())?.height).toBeGreaterThan(250)
    await page.keyboard.type(`kubectl set selector service ${app} app=${app}\n`)

    await playground.until(page.getByTestId('lesson-end').filter({ hasText: 'solved' }))
    await expect(handle).toHaveAttribute('aria-expanded', 'true')
    await expectAbove(stage, sheet)
  })
})
