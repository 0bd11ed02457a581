import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

it('offers no Undo of the action before while a command is under way', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  await page.command({ type: 'slowLinks', machine: 'master-1', latency: '1s', lossPermille: 0 })
  await page.act(page.machine('worker-2'), 'Power off')
  expect(page.get('undo').ariaLabel).toBe('Undo: power worker-2 on')
  await page.act(page.machine('worker-2'), 'Cordon')
  expect(page.has('undo')).toBe(false)
  await page.until(() => expect(page.get('undo').ariaLabel).toBe('Undo: uncordon worker-2'))
})
