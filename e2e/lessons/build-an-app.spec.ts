// The lesson that teaches Add, as homework, with a name of the learner's own.
import { expect, test } from '@playwright/test'
import { Playground } from '../support/page'

const rule = `    - host: news.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: diary
                port:
                  number: 80
`

test.use({ viewport: { width: 1366, height: 657 } })

test('a beginner builds an app with Add, and writes its last block', async ({ page }) => {
  const playground = new Playground(page)
  const lesson = page.getByTestId('lesson')
  const browser = page.getByTestId('browser')
  const site = browser.frameLocator('iframe')
  const card = (object: string) => page.locator(`[data-object="${object}"]`)
  const predict = (choice: string) =>
    lesson.getByTestId('lesson-choice').filter({ hasText: choice }).click()
  const add = async (id: string, submenu?: string) => {
    await page.getByTestId('add').click()
    if (submenu) await page.getByRole('menuitem', { name: submenu }).click()
    await page.locator(`[data-add="${id}"]`).last().click()
    await expect(page.locator('.added-line').first()).toBeAttached()
  }
  const apply = async () => {
    await page.getByTestId('apply').click()
    await expect(page.locator('.added-line')).toHaveCount(0)
  }
  const finishStep = async () => {
    await playground.untilStepDone()
    await expect(lesson.getByTestId('lesson-outcome')).toContainText('You predicted')
    await lesson.getByTestId('lesson-next').click()
    await expect(lesson).not.toHaveAttribute('data-phase', 'done')
  }
  await playground.goto('/#lesson=build-an-app&solutions=off')

  await test.step('WordPress', async () => {
    await predict('Neither')
    await add('wordpress', 'A web app')
    await expect(page.getByTestId('notice')).toContainText('Added the web app')
    await expect(page.getByTestId('editor').getByRole('textbox')).toBeFocused()
    await page.keyboard.type('diary')
    await apply()
    await finishStep()
  })

  await test.step('an address, a database and its password', async () => {
    await predict('Any pod')
    await add('service')
    await apply()
    await playground.untilStepDone()
    // The browser and the terminal leave one column for the lesson and the editor.
    await playground.act(card('Service/diary'), 'Open in browser')
    await playground.until(site.getByText('needs a database'), { step: '1s' })
    await lesson.getByRole('button', { name: 'Show result' }).click()
    await finishStep()
    await lesson.getByRole('button', { name: 'Show choices' }).click()
    await expect(lesson.getByTestId('lesson-choice').first()).toBeInViewport()
    await predict('No, nothing')
    await browser.getByRole('button', { name: /^Close/ }).click()
    await add('mysql', 'A database')
    await apply()
    await finishStep()
    await predict('A new pod')
    await add('connection', 'Deployment diary')
    await apply()
    await finishStep()
  })

  await test.step('the blog is lost with its pod', async () => {
    await predict('The form')
    await playground.advance('30s')
    await playground.act(card('Service/diary'), 'Open in browser')
    await playground.until(site.getByLabel('Site Title'), { step: '1s' })
    await expect(lesson.getByRole('group', { name: 'Instructions' })).toBeInViewport({
      ratio: 0.95,
    })
    await site.getByLabel('Site Title').fill('Tea')
    await site.getByRole('button', { name: 'Install WordPress' }).click()
    await playground.until(lesson.locator('[data-testid="lesson-goal"][data-met="true"]'))
    await playground.run('kubectl delete pod -l app=mysql')
    await playground.advance('30s')
    await playground.act(card('Service/diary'), 'Open in browser')
    await playground.until(site.getByLabel('Site Title'), { step: '1s' })
    await browser.getByRole('button', { name: /^Close/ }).click()
    await finishStep()
  })

  await test.step('a disk and a way in', async () => {
    await predict('a new disk')
    await playground.act(card('Deployment/mysql'), /^Add/)
    await page.locator('[data-add="disk"]').click()
    await expect(page.getByTestId('notice')).toContainText('Added a disk')
    await apply()
    await finishStep()
    await predict('a proxy')
    await playground.act(card('Service/diary'), /^Add/)
    await page.locator('[data-add="ingress"]').click()
    await expect(page.getByTestId('notice')).toContainText('Added an Ingress')
    await apply()
    await finishStep()
  })

  await test.step('her own rule', async () => {
    const editor = page.getByTestId('editor')
    await editor.getByText('rules', { exact: true }).click()
    await page.keyboard.press('End')
    await playground.paste(`\n${rule.trimEnd()}`)
    await apply()
    await playground.untilStepDone()
    await expect(lesson.getByTestId('lesson-end')).toBeVisible()
    await expect(page.getByTestId('tab')).toHaveCount(1)
  })

  await test.step('both hosts are whole on a wide screen too', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 })
    // The wide layout puts the Ingress beside its Service, instead of above it.
    const leftOf = async (object: string) => (await card(object).boundingBox())?.x
    await expect
      .poll(async () => (await leftOf('Ingress/diary')) === (await leftOf('Service/diary')))
      .toBe(false)
    const hosts = card('Ingress/diary').getByText('news.example.com, diary.test')
    const isWhole = (text: Element) =>
      text.scrollWidth <= text.clientWidth && text.scrollHeight <= text.clientHeight
    await expect.poll(() => hosts.evaluate(isWhole)).toBe(true)
  })
})
