import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { normalizeCaptions } from '../../testing/captions/normalize-captions'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'

const file = new URL('../../testing/captions/captions.txt', import.meta.url)
/** The captions of the first demo, as recorded without a page, one per line. */
const [, ...recorded] = readFileSync(file, 'utf8').split('\n\n')[0]!.split('\n')

/**
 * Masks the parts of a caption that differ between runs: machine numbers, how long a heartbeat was
 * missing, and forecasts, which disappear once they have come true.
 */
function maskCaption(sentence: string): string {
  const [text = ''] = normalizeCaptions([sentence])
  return text
    .replace(/\b(master|worker)-\d+/g, '$1')
    .replace(/\bheartbeat [^,]+/, 'heartbeat …')
    .replace(/ (Its|Their) [^.]* will be replaced[^.]*\./, '')
}

it("lists and copies the recorded captions when the user plays a demo from the stage's menus", async () => {
  const page = await renderPage()
  await page.choose('page-menu-toggle', 'events')
  await page.apply(web(6, 'nginx:1.27'))
  await page.advance('1m')

  await page.act(page.machine('worker-2'), 'Power off')
  await page.advance('7m')
  expect(page.texts('feed-line').at(-1)).toContain('2 pods from worker-2 were replaced on')
  await page.act(page.machine('worker-2'), 'Power on')
  await page.advance('1m')

  const { name: leader = '' } = page.get('machine', { etcdRole: 'leader' }).dataset
  await page.act(page.machine(leader), 'Power off')
  await page.advance('2m')
  await page.act(page.machine(leader), 'Power on')
  await page.advance('2m')

  await page.act(page.get('deployment'), 'Set image of web…')
  await page.fill(page.role('textbox', /^Image/), 'nginx:1.99')
  await page.press('{Enter}')
  await page.advance('2m')
  await page.act(page.get('deployment'), 'Roll back web')
  await page.advance('1m')

  const writeText = vi.spyOn(navigator.clipboard, 'writeText')
  onTestFinished(() => writeText.mockRestore())
  await page.click(page.role('button', 'Copy transcript'))
  const [transcript] = writeText.mock.lastCall!
  const copied = transcript
    .trimEnd()
    .replace(/^\d\d:\d\d:\d\d {2}/gm, '')
    .split('\n')
  expect(page.text('notice')).toContain(`Copied ${copied.length} captions`)
  // Whether the etcd leader also holds a leader lease depends on the spec and the seed.
  const comparable = (captions: readonly string[]) =>
    captions.filter((text) => !text.includes('leader lease')).map(maskCaption)
  expect(comparable(copied)).toEqual(comparable(recorded))
})
