import { readFileSync } from 'node:fs'
import { expect, test } from '@playwright/test'
import { normalizeCaptions } from '../src/testing/captions/normalize-captions'
import { Playground, web } from './page'

const file = new URL('../src/testing/captions/captions.txt', import.meta.url)
/** The captions of the first demo, as recorded without a browser, one per line. */
const [, ...recorded] = readFileSync(file, 'utf8').split('\n\n')[0]!.split('\n')

/**
 * Masks the parts of a caption that differ between runs: machine numbers, how long a heartbeat was
 * missing, and forecasts, which disappear once they have come true.
 */
function maskCaption(sentence: string): string {
  const [text = ''] = normalizeCaptions([sentence])
  return text
    .replace(/\b(master|worker)-\d+/g, '$1')
    .replace(/\bheartbeat for [^,]+/, 'heartbeat for …')
    .replace(/ (Its|Their) [^.]* will be replaced[^.]*\./, '')
}

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('the captions of a demo report what happened and why', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await page.getByTestId('feed-toggle').click()
  const waitFor = (text: string | RegExp) =>
    expect(page.getByTestId('feed-line').filter({ hasText: text })).toHaveCount(1)
  await playground.apply(web(6, 'nginx:1.27'))
  await waitFor('web is ready')
  await playground.speed('60×')

  await playground.act(playground.machine('worker-2'), 'Power off')
  await waitFor('were replaced on')
  await playground.act(playground.machine('worker-2'), 'Power on')
  await waitFor('worker-2 is on again')

  const leader = page.locator('[data-testid="machine"][data-etcd-role="leader"]')
  const name = (await leader.getAttribute('data-name')) ?? ''
  await playground.act(playground.machine(name), 'Power off')
  await waitFor(`${name} has sent no heartbeat`)
  await playground.act(playground.machine(name), 'Power on')
  await waitFor(`${name} is on again`)

  const deployment = page.getByTestId('deployment')
  await playground.act(deployment, 'Set image of web…')
  await page.getByRole('textbox', { name: /^Image/ }).fill('nginx:1.99')
  await page.keyboard.press('Enter')
  await waitFor('the update of web is stuck')
  await playground.act(deployment, 'Roll back web')
  await waitFor('web was rolled back')

  await page.getByRole('button', { name: 'Copy transcript' }).click()
  await expect(page.getByTestId('notice')).toContainText(/Copied \d+ captions/)
  const transcript = await page.evaluate(() => navigator.clipboard.readText())
  const copied = transcript
    .trimEnd()
    .replace(/^\d\d:\d\d:\d\d {2}/gm, '')
    .split('\n')
  // At this speed, the rollout's deadline can pass before the test has rolled back.
  const expected = copied.filter((text) => !text.includes('has made no progress'))
  expect(normalizeCaptions(expected).map(maskCaption)).toEqual(recorded.map(maskCaption))
})
