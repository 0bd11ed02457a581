import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'
import { latestUndoable, undoHistoryStore } from '../undo-history'

const spec = { masters: 1, workers: 2 }

it('ends a drain with Undo, so that it evicts no more pods', async () => {
  const page = await renderPage({ spec })
  const type = (line: string) => page.command({ type: 'typeLine', session: 'test', line })
  await page.apply(web(2, 'nginx:1.27'))
  await page.untilReady('web-', 2)
  await type('kubectl create pdb web --selector=app=web --min-available=2; sleep 5')
  await page.act(page.machine('worker-1'), 'Drain')
  await page.advance('10s')
  expect(page.get('undo').ariaLabel).toBe('Undo: cancel the drain and uncordon worker-1')
  await page.click('undo')
  expect(page.text('notice')).toContain('node/worker-1 uncordoned')
  await type('kubectl delete pdb web; sleep 30')
  expect(page.pods({ node: 'worker-1' })).toHaveLength(1)
  expect(page.text('announcements')).not.toContain('is drained')
  expect(latestUndoable(page.session)?.undoes).toBe('undo the last Apply')
})

it.each([[['Drain']], [['Cordon', 'Drain']]])('leaves one Undo after %j', async (entries) => {
  const page = await renderPage({ spec })
  for (const entry of entries) await page.act(page.machine('worker-1'), entry)
  await page.advance('1m')
  expect(page.get('undo').ariaLabel).toBe('Undo: uncordon worker-1')
  expect(undoHistoryStore(page.session).getState().actions).toHaveLength(1)
})
