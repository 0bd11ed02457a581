import { expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { allRuns, putRun, setRunName } from '../../session/runs/storage'
import { openDialog } from '../../session/view/ui-state'
import { closedTabs } from './closed-tabs'
import { tabsStore } from './tabs'

/** jsdom has no layout, so the caller names the button that has moved under the pointer. */
async function doubleClick(page: TestPage, first: string, second: string): Promise<void> {
  await page.click(await page.shows(() => page.role('button', first)))
  const button = await page.shows(() => page.role('button', second))
  button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))
  await page.wait()
}

it('asks before it deletes a closed tab or a stored run, and ignores a second click', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const tabs = tabsStore(page.owner)
  for (const name of ['a', 'b']) {
    tabs.getState().open(name, 'text')
    tabs.getState().close(tabs.getState().active)
    const run = { engine: '', spec: page.session.spec, time: 0, pieces: 0, inputs: 0 }
    await putRun({ ...run, id: name, savedAtMs: 1 }, { inputs: [] })
    await setRunName(name, name)
  }
  const closedNames = () => closedTabs(page.owner).map(({ tab }) => tab.name)
  const runNames = async () => (await allRuns()).flatMap(({ name }) => name ?? []).sort()

  await page.choose('tab-menu', 'closed-tabs')
  await doubleClick(page, 'Delete b…', 'Delete b for good')
  expect(closedNames()).toEqual(['b', 'a'])
  expect(document.activeElement?.textContent).toBe('Cancel')
  await doubleClick(page, 'Delete b for good', 'Reopen a')
  expect(closedNames()).toEqual(['a'])

  openDialog(page.owner, 'runs')
  await doubleClick(page, 'Delete the run b…', 'Delete the run b for good')
  expect(await runNames()).toEqual(['a', 'b'])
  await doubleClick(page, 'Delete the run b for good', 'Delete the run a…')
  expect(await runNames()).toEqual(['a'])
  await page.shows(() => expect(page.text('runs')).not.toContain('Cancel'))
})
