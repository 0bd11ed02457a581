import { expect, test } from '@playwright/test'
import { holdRequests } from '../support/hold-requests'
import { Playground, small } from '../support/page'

test('a panel that loads late leaves the focus with whoever types in the editor', async ({
  page,
}) => {
  const playground = new Playground(page)
  const releaseTerminal = await holdRequests(page, '**/terminal-panel-*.js')
  const releaseBrowser = await holdRequests(page, '**/browser-panel-*.js')
  await page.setViewportSize({ width: 1920, height: 1080 })
  await playground.open('/', small)
  const text = page.getByTestId('editor').locator('.view-lines')

  await test.step('the terminal, which still gets the keys that were meant for it', async () => {
    await page.getByTestId('terminal-toggle').click()
    await page.keyboard.type('echo $((6*7))nd\n')
    await playground.write('# before')
    releaseTerminal()
    const screen = page.getByTestId('terminal-screen')
    await expect(screen).toContainText('42nd')
    await expect(screen).toContainText('~ $ echo')
    await page.keyboard.type('1234')
    await expect(text).toContainText('before1234')
  })

  await test.step('the browser', async () => {
    await playground.deploy(1)
    await playground.act(playground.service('web'), 'Open in browser')
    await playground.write('# before')
    releaseBrowser()
    await playground.until(page.getByTestId('browser'))
    await page.keyboard.type('5678')
    await expect(text).toContainText('before5678')
  })
})
