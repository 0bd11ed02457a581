import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

it('keeps a paused cluster paused after an example, until the user acts', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const { time } = page
  void page.owner.features.playExample?.({ id: 'pod' })
  await page.shows(() => page.get('example-panel', { slide: 'intro' }))
  await page.press('{PageDown}{PageDown}{PageDown}')
  await page.shows(() => page.get('example-panel', { slide: 'answer' }))
  for (let presses = 0; presses < 3; presses++) await page.press('{PageDown}')
  expect(page.text('notice')).toContain('your own cluster again')
  expect(page.time).toBe(time)

  await page.command({ type: 'powerOff', machine: 'worker-1' })
  await page.press('{PageDown}')
  await page.shows(() => expect(page.machine('worker-1').dataset.ready).toBe('Unknown'))
})
