import { expect, type Page, test } from '@playwright/test'
import { holdRequests } from '../support/hold-requests'
import { Playground, small, web } from '../support/page'

const KEY_GAP_SECONDS = 0.15
const LINE_PAUSE_SECONDS = 3

/** Presses each key with a typist's timestamps, which don't depend on how fast the keys arrive. */
async function typeWithPauses(page: Page, text: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  let timestamp = Date.now() / 1000
  for (const character of text) {
    const isEnter = character === '\n'
    const code = isEnter ? 'Enter' : character === ' ' ? 'Space' : ''
    const key = { key: isEnter ? 'Enter' : character, code, timestamp }
    const typed = isEnter ? '\r' : character
    await Promise.all([
      devTools.send('Input.dispatchKeyEvent', { ...key, type: 'keyDown', text: typed }),
      devTools.send('Input.dispatchKeyEvent', { ...key, type: 'keyUp' }),
    ])
    timestamp += isEnter ? LINE_PAUSE_SECONDS : KEY_GAP_SECONDS
  }
}

/** The run's inputs, and the number of runs that the page has started. */
function runState(page: Page) {
  return page.evaluate(async () => {
    const { inputs } = await window.callLab('run')
    return { inputs, runCount: window.enginesStarted }
  })
}

async function expectTypingIsHarmless(page: Page, text: string): Promise<void> {
  const before = await runState(page)
  await typeWithPauses(page, text)
  // The hint expires, so each attempt types another key.
  const hintAfterKey = () =>
    page.keyboard.press('Enter').then(() => page.getByTestId('notice').allTextContents())
  await expect.poll(hintAfterKey).toContainEqual(expect.stringContaining('click in the editor'))
  // Esc runs any shortcut that is still delayed.
  await page.keyboard.press('Escape')
  expect(await runState(page)).toEqual(before)
  await expect(page.locator('[role="dialog"], [role="alertdialog"]')).toHaveCount(0)
}

test('a manifest typed outside of the editor changes nothing, and a click focuses the editor', async ({
  page,
}) => {
  const playground = new Playground(page)
  const editor = page.getByTestId('editor')
  const lesson = page.getByTestId('lesson')
  const releaseMonaco = await holdRequests(page, '**/manifest-editor-*.js')
  await playground.open('/', small)

  await test.step('in the playground, after a click on a power button', async () => {
    await page.getByRole('button', { name: 'Power off worker-2' }).click()
    await expect(page.getByRole('button', { name: 'Power on worker-2' })).toBeFocused()
    await expectTypingIsHarmless(page, web(3, 'nginx:1.27'))
  })

  await test.step('in a lesson, with the focus on the page', async () => {
    await page.setViewportSize({ width: 1366, height: 720 })
    await page.evaluate(() => location.assign('#lesson=first-manifest'))
    await expect(page.locator('[data-two-columns]')).toBeVisible()
    await lesson.getByText('This manifest created the pod').click()
    await expectTypingIsHarmless(page, web(3, 'nginx:1.27'))
    await expect(lesson).toHaveAttribute('data-step', '1')
  })

  await test.step('typing during the change to Monaco loses no key', async () => {
    await editor.click()
    await expect(editor.getByRole('textbox')).toBeFocused()
    let typed = '# my first '
    await page.keyboard.type(`${typed}pod`)
    for (const _ of 'pod') await page.keyboard.press('ArrowLeft')
    await expect(editor).toHaveAttribute('data-state', 'loading')
    releaseMonaco()
    for (let keysAfter = 0; keysAfter < 5;) {
      const key = String(typed.length % 10)
      await page.keyboard.press(key)
      typed += key
      if ((await editor.getAttribute('data-state')) === 'ready') keysAfter += 1
    }
    await expect(editor.locator('.monaco-editor.focused')).toBeVisible()
    await expect(editor.locator('.view-lines')).toHaveText(`${typed}pod`)
  })
})
