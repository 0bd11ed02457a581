// `npm run pictures`: takes the screenshots for the README and the docs from the built playground.
import path from 'node:path'
import { type Browser, type Page, test } from '@playwright/test'
import { choose, Playground, web } from './page'

const directory = path.join(import.meta.dirname, 'pictures')
const viewport = { width: 1280, height: 720 }

async function open(browser: Browser, colorScheme: 'light' | 'dark'): Promise<Playground> {
  const page = await browser.newPage({ viewport, colorScheme })
  const playground = new Playground(page)
  await playground.open()
  // The pictures show the page as a visitor finds it, with a running clock.
  await playground.speed('1×')
  return playground
}

async function settle({ page }: Playground): Promise<void> {
  await choose(page, 'clock-menu', 'settle')
  await page.locator('[data-testid="clock"][data-settled="true"]').waitFor()
}

async function deployNinePods(playground: Playground): Promise<void> {
  await playground.apply(web(9, 'nginx:1.27'))
  await playground.expectReady('web-', 9)
  await settle(playground)
}

async function powerOffLeader(playground: Playground): Promise<void> {
  const leaderSelector = '[data-testid="machine"][data-etcd-role="leader"]'
  const leader = playground.page.locator(leaderSelector)
  const name = await leader.getAttribute('data-name')
  await playground.act(leader, 'Power off')
  await playground.page.locator(`${leaderSelector}:not([data-name="${name}"])`).waitFor()
}

async function saveScreenshot(page: Page, name: string): Promise<void> {
  const text = page.locator('.view-lines')
  if (await text.isVisible()) {
    await text.click()
    await page.keyboard.press('ControlOrMeta+Home')
  }
  await page.mouse.move(0, 0)
  await page.screenshot({ path: path.join(directory, `${name}.png`), animations: 'disabled' })
  await page.close()
}

test('Follow, in light', async ({ browser }) => {
  const { page } = await open(browser, 'light')
  await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
  await page.getByTestId('apply-and-follow').click()
  for (let position = 0; position <= 4; position++) {
    if (position > 0) await page.getByTestId('follow-next').click()
    await page
      .locator(`[data-testid="follow"][data-position="${position}"][data-busy="false"]`)
      .waitFor()
  }
  await page.getByTestId('story-actor').waitFor()
  await saveScreenshot(page, 'follow-light')
})

test('the stage, in light', async ({ browser }) => {
  const playground = await open(browser, 'light')
  await deployNinePods(playground)
  await saveScreenshot(playground.page, 'stage-light')
})

test('presenter mode, in dark', async ({ browser }) => {
  const playground = await open(browser, 'dark')
  const { page } = playground
  await playground.apply(web(6, 'nginx:1.27'))
  await playground.expectReady('web-', 6)
  await settle(playground)
  await page.getByTestId('presenter-toggle').click()
  await playground.speed('10×')
  await powerOffLeader(playground)
  await page.getByTestId('captions').getByText('leads etcd').waitFor()
  await saveScreenshot(page, 'presenter-dark')
})

test('the tree, in light', async ({ browser }) => {
  const playground = await open(browser, 'light')
  await deployNinePods(playground)
  const { page } = playground
  await choose(page, 'page-menu-toggle', 'tables')
  await page
    .getByRole('row', { name: /^Zone a/ })
    .getByRole('button')
    .click()
  await page.getByRole('row', { name: /^worker-1/ }).click()
  await page.getByTestId('inspector').waitFor()
  await saveScreenshot(page, 'tree-light')
})
