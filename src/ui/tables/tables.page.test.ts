import { beforeEach, expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'

let page: TestPage

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1 } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.settle()
})

it("sorts by column, and opens the stage's context menu on a right click", async () => {
  await page.choose('page-menu-toggle', 'tables')
  await page.click(page.role('tab', /^Pods/))
  expect(page.get('table').dataset.rows).toBe('3')
  const table = page.within('table')
  const nodeHeader = () => table.role('columnheader', /^Node/)
  const firstRow = () => table.select('[role="row"][aria-rowindex="2"]')
  await page.click(nodeHeader())
  expect(nodeHeader().ariaSort).toBe('ascending')
  expect(textOf(firstRow())).toContain('worker-1')
  await page.click(nodeHeader())
  expect(textOf(firstRow())).toContain('worker-3')

  const name = textOf(page.within(firstRow()).role('rowheader'))
  await page.user.pointer({ keys: '[MouseRight]', target: firstRow() })
  await page.wait()
  await page.click(page.role('menuitem', 'More'))
  await page.click(page.role('menuitem', /^Force delete/))
  await page.shows(() => expect(page.text('table')).not.toContain(name))
  await page.until(() => expect(page.get('table').dataset.rows).toBe('3'))
  await page.click('tables-toggle')
  expect(page.has('graph')).toBe(true)
})

it("shows the stage's contents as text, and works by keyboard alone", async () => {
  await page.press('t')
  const treeGrid = page.role('treegrid', 'The cluster as a tree')
  const tree = page.within(treeGrid)
  expect(tree.roles('row', /web, all 3 available/)).toHaveLength(1)

  await page.moveFocus('{Tab}', treeGrid)
  await page.moveFocus('{ArrowDown}', tree.role('row', /^Zone b/))
  await page.press('{ArrowRight}')
  await page.moveFocus('{ArrowDown}', tree.role('row', /^worker-2/))
  expect(page.get('inspector').dataset.key).toBe('worker-2')
  await page.press('{Enter}')
  await page.moveFocus('{ArrowDown}', page.role('menuitem', /^Power off/))
  await page.press('{Enter}')
  expect(tree.roles('row', /^worker-2, off/)).toHaveLength(1)
  await page.advance('1m')
  expect(tree.roles('row', /^worker-2, off, NotReady/)).toHaveLength(1)

  await page.moveFocus('{Shift>}{Tab}{/Shift}', page.role('tablist', 'Tree or table'))
  await page.press('{ArrowRight}{ArrowRight}')
  expect(page.within(page.role('grid', 'Pods')).roles('row', /^web-/)).toHaveLength(3)
  await page.press('t')
  expect(page.has('graph')).toBe(true)
})
