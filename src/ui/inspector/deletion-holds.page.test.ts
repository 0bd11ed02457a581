import { expect, it } from 'vitest'
import { octopus } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'

it('shows a custom resource, and removes the finalizer that blocks its deletion', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const chip = () => page.get('workload', { kind: 'Octopus' })
  await page.apply(octopus)
  await page.until(() => expect(textOf(chip())).toContain('Arms 8'))
  await page.click(chip())
  await page.press('t')
  await page.click(page.role('tab', 'Custom resources'))
  expect(page.text('table')).toMatch(/Arms.*otto.*8/)
  await page.press('t')

  await page.act(chip(), 'Delete Octopus otto')
  expect(page.text('deletion-hold')).toContain('example.com/feed')
  await page.click(page.within('deletion-hold').role('button'))
  await page.click(page.within('action-dialog').role('button', 'Remove finalizer'))
  expect(page.has('workload', { kind: 'Octopus' })).toBe(false)
})
