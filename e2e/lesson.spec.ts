import { readFileSync } from 'node:fs'
import { expect, type Locator, test } from '@playwright/test'
import { normalizeCaptions } from '../src/testing/lessons/normalize-captions'
import { Playground, web } from './page'

const file = new URL('../src/testing/lessons/lessons.txt', import.meta.url)
/** The captions of the first lesson, as recorded without a browser, one per line. */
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
    .replace(/ (Its|Their) [^.]* will be replaced in [^.]*\./, '')
}

/** Returns the captions' texts, oldest first, with the parts that differ between runs masked. */
async function textsOf(captions: Locator): Promise<readonly string[]> {
  const texts = await captions.locator('.caption-text').allInnerTexts()
  return texts.map(maskCaption).reverse()
}

test.use({ viewport: { width: 1024, height: 768 } })

test('the captions of a lesson report what happened and why', async ({ page }) => {
  test.setTimeout(300_000)
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(6, 'nginx:1.27'))
  await playground.expectReady('web-', 6)
  await page.getByTestId('presenter-toggle').click()
  await playground.speed('60×')

  const captions = page.getByTestId('caption')
  const remaining = recorded.map(maskCaption)
  /** Waits until the page shows the next `count` expected captions, in order. */
  const expectCaptions = async (count: number) => {
    const next = remaining.splice(0, count)
    await expect
      .poll(async () => (await textsOf(captions)).filter((text) => next.includes(text)))
      .toEqual(next)
  }
  await expectCaptions(2)

  await playground.act(playground.machine('worker-2'), 'Power off')
  await expectCaptions(3)
  await playground.act(playground.machine('worker-2'), 'Power on')
  await expectCaptions(1)

  const leader = page.locator('[data-testid="machine"][data-etcd-role="leader"]')
  const name = (await leader.getAttribute('data-name')) ?? ''
  await playground.act(playground.machine(name), 'Power off')
  await expectCaptions(3)
  await playground.act(playground.machine(name), 'Power on')
  await expectCaptions(1)

  const deployment = page.getByTestId('deployment')
  await playground.act(deployment, 'Set image of web…')
  await page.getByRole('textbox', { name: /^Image/ }).fill('nginx:1.99')
  await page.keyboard.press('Enter')
  await expectCaptions(1)
  await playground.act(deployment, 'Roll back web')
  await expectCaptions(1)
  expect(remaining).toEqual([])
})
