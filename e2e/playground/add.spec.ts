import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations } from '../support/axe'
import { Playground } from '../support/page'
import { TypedShell } from '../support/typed-shell'

const cluster = { spec: { masters: 1, workers: 2, storage: true } }

const expectAdded = (page: Page, summary: string) =>
  expect(page.getByTestId('notice')).toContainText(`Added ${summary}`)

/** Presses Add, opens the submenus, and chooses the addition. */
async function add(page: Page, id: string, ...submenus: readonly string[]): Promise<void> {
  await page.getByTestId('add').click()
  for (const name of submenus) await page.getByRole('menuitem', { name, exact: true }).click()
  await page.locator(`[data-add="${id}"]`).last().click()
}

test('an empty tab becomes WordPress, whose database keeps its rows', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', cluster)
  await page.getByTestId('new-tab').click()
  await expect(page.getByTestId('empty-tab')).toBeVisible()
  expect(await axeViolations(page, '[data-testid="empty-tab"]')).toEqual([])

  await test.step('the blocks are added', async () => {
    await page.locator('[data-add="wordpress"]').click()
    await expectAdded(page, 'the web app wordpress')
    await add(page, 'mysql', 'A database')
    await expectAdded(page, 'the database mysql')
    await add(page, 'disk')
    await expectAdded(page, 'a disk to mysql')
    await add(page, 'connection', 'Deployment wordpress')
    await expectAdded(page, 'a connection from wordpress to mysql')
    await playground.act(page.locator('[data-object="Deployment/wordpress"]'), /^Add/)
    await page.locator('[data-add="service"]').click()
    await expectAdded(page, 'an address to wordpress')
    // The Secret, which begins with the same line, has moved down with its note.
    await expect(page.locator('.added-latest', { hasText: 'One name and address' })).toBeVisible()
    const note = page.locator('.added-note', { hasText: 'The password that the database needs' })
    const topOf = async (target: Locator) => (await target.boundingBox())?.y ?? Infinity
    expect(await topOf(note)).toBeGreaterThan(await topOf(page.getByText('- port: 80')))
    await add(page, 'ingress')
    await expectAdded(page, 'an Ingress to wordpress')
  })

  const browser = page.getByTestId('browser')
  await test.step('the page opens', async () => {
    await page.getByTestId('apply').click()
    await expect(page.locator('.added-line')).toHaveCount(0)
    const fixAll = page.getByRole('button', { name: 'Fix all' })
    await playground.until(fixAll)
    await fixAll.click()
    const gate = page.locator('[data-testid="gate"][data-state="open"]')
    await playground.until(gate)
    await playground.settle()
    await playground.act(gate, 'Open in browser')
    await expect(browser).toHaveAttribute('data-status', '200')
  })

  await test.step('a row survives its pod', async () => {
    const shell = new TypedShell(page)
    const sql = (text: string) =>
      `kubectl exec deploy/mysql -- mysql -pchange-me app -e "${text}" 2>/dev/null`
    await playground.run(sql('create table notes (n int); insert into notes values (4711)'))
    await playground.run('kubectl delete pod -l app=mysql')
    await playground.settle()
    await page.getByTestId('terminal-toggle').click()
    await shell.run(sql('select n + 1 from notes'), '4712')
  })
})

test('the keyboard alone builds a homework with an own image @nightly', async ({ page }) => {
  const playground = new Playground(page)
  const { keyboard } = page
  const ask = async (query: string, first: string) => {
    await keyboard.press('ControlOrMeta+K')
    await expect(page.getByTestId('palette').getByRole('combobox')).toBeFocused()
    await keyboard.type(query)
    await expect(page.getByRole('option', { selected: true })).toContainText(first)
    await keyboard.press('Enter')
  }
  const addTo = async (query: string, first: string, summary: string) => {
    await ask(`add ${query}`, first)
    await expectAdded(page, summary)
    await expect(page.getByTestId('editor').getByRole('textbox')).toBeFocused()
  }
  await playground.open('/', cluster)
  await page.getByTestId('new-tab').press('Enter')

  await addTo('own image', 'Your own image', 'the web app my-app')
  for (const value of ['student/guestbook:1.0', '5000']) {
    await keyboard.type(value)
    await keyboard.press('Tab')
  }
  await keyboard.type('flask')
  await addTo('background worker', 'A background worker', 'the Deployment worker')
  await keyboard.press('Tab')
  await keyboard.type('3')
  await addTo('redis', 'app.yaml: Redis', 'the database redis')
  await addTo('disk redis', 'A disk', 'a disk to redis')
  await addTo('connection flask redis', 'flask: A connection to redis', 'a connection from flask')
  await addTo('address flask', 'An address', 'an address to flask')

  await test.step('a kind completes, and Undo takes it back after a change', async () => {
    await keyboard.press('ControlOrMeta+End')
    await keyboard.type('pdb')
    await expect(page.locator('.suggest-widget.visible')).toContainText('Add a disruption budget')
    await keyboard.press('Enter')
    await expectAdded(page, 'a disruption budget')
    await keyboard.type('renamed')
    await expect(page.getByTestId('editor')).toContainText('renamed')
    await page.getByTestId('undo').press('Enter')
    await expect(page.getByTestId('notice')).toContainText('Removed those lines')
    await expect(page.getByTestId('editor')).not.toContainText('renamed')
  })

  await page.getByTestId('apply').press('Enter')
  await expect(page.locator('.added-line')).toHaveCount(0)
  await test.step('an input method ends the notes without an error', async () => {
    await page.getByTestId('editor').getByRole('textbox').press('ControlOrMeta+End')
    await keyboard.insertText('# several characters at once')
    await expect(page.getByTestId('editor')).toContainText(/at\sonce/)
    await expect(page.locator('.added-note')).toHaveCount(0)
    expect(await page.pageErrors()).toEqual([])
  })
  await playground.settle()
  await playground.expectReady('worker-', 3)
  await page.getByTestId('visitors-toggle').press('Enter')
  const visitors = page.getByTestId('visitors')
  await playground.until(visitors.getByText('All succeed'))
  await expect(page.locator('[data-testid="wire"][data-kind="call"]').first()).toBeAttached()
  await playground.run('kubectl scale deploy redis --replicas=0')
  await playground.until(visitors.getByText('All succeed'), { count: 0 })
})
