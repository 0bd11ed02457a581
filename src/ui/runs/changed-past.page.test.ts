import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { goBackStep } from '../commands/go-back'

const warnsOnReload = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }))

it('SW1 warns before a reload drops a change in the past, and not after a look at it', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const goBack = async () => {
    const before = page.owner.shown
    goBackStep(before)
    await page.shows(() => expect(page.owner.shown).not.toBe(before))
  }
  await page.click(page.role('button', 'Power off worker-2'))
  await page.advance('2m')
  expect(warnsOnReload()).toBe(false)
  await goBack()
  await page.command({ type: 'typeLine', session: 'test', line: 'kubectl get nodes' })
  await page.advance('10s')
  expect(warnsOnReload()).toBe(false)

  await page.click(page.role('button', 'Power off worker-1'))
  expect(warnsOnReload()).toBe(true)
  await page.advance('40s')
  await goBack()
  expect(warnsOnReload()).toBe(true)
  await goBack()
  expect(warnsOnReload()).toBe(false)

  await page.command({ type: 'typeLine', session: 'test', line: 'kubectl create configmap a' })
  expect(warnsOnReload()).toBe(true)
  await page.click(page.role('button', 'Continue from here'))
  await page.shows(() => expect(page.has('rewind')).toBe(false))
  expect(warnsOnReload()).toBe(false)
})
