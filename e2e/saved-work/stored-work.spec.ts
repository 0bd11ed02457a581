import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, type Page, test } from '@playwright/test'
import { choose, minimal, Playground, small } from '../support/page'

const lesson = new URL('../../src/testing/stored/testdata/run-2.json', import.meta.url)

async function drop(page: Page, name: string, text: string): Promise<void> {
  await expect(page.locator('[data-testid="editor"][data-state="ready"]')).toBeVisible()
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([file.text], file.name))
      return transfer
    },
    { name, text },
  )
  for (const type of ['dragover', 'drop']) {
    await page.dispatchEvent('[data-testid="manifest"]', type, { dataTransfer })
  }
}

test('a run that is too long for a link opens from its file, with task and tabs', async ({
  page,
  browser,
}) => {
  await new Playground(page).open('/', small)
  const comments = randomBytes(600_000)
    .toString('hex')
    .replace(/.{100}/g, '# $&\n')
  await drop(page, 'large.yaml', comments)
  await drop(page, 'exercise.yaml', '# Your turn\n')
  // The first terminal command saves the editor's tabs as files in the home directory, which adds
  // them to the run's journal.
  await page.getByTestId('terminal-toggle').click()
  const screen = page.getByTestId('terminal-screen')
  await expect(screen).toContainText('$')
  await screen.getByRole('textbox').pressSequentially('ls\n')
  await expect(screen).toContainText('large.yaml')

  await choose(page, 'share-menu', 'share')
  await page.getByRole('textbox', { name: /^A task or note/ }).fill('Finish the exercise.')
  const download = page.waitForEvent('download')
  await page.keyboard.press('Enter')
  const saved = readFileSync(await (await download).path(), 'utf8')
  expect(saved.length).toBeGreaterThan(2 * 1024 * 1024)
  await page.close()

  const other = await browser.newPage()
  await new Playground(other).open('/', small)
  await drop(other, 'run.json', saved)
  await expect(other.getByTestId('task')).toHaveText('Finish the exercise.')
  await expect(other.getByRole('tab', { name: 'exercise.yaml' })).toBeVisible()
  await expect(other.getByRole('tab', { name: 'large.yaml' })).toBeVisible()
  await other.close()
})

test('opening and naming stored runs @nightly', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => false
  })
  const playground = new Playground(page)
  await playground.open('/', small)

  await test.step('naming a run requests persistent storage from the browser', async () => {
    await choose(page, 'page-menu-toggle', 'runs')
    await page.getByRole('button', { name: /^Name the run/ }).click()
    await page.keyboard.type('Lesson 3\n')
    await expect(page.getByTestId('not-persistent')).toContainText('Save a file')
    await page.keyboard.press('Escape')
  })

  await test.step('a run from another version opens, and lists the commands that this version rejects', async () => {
    const text = readFileSync(lesson, 'utf8').replace('"crashContainer"', '"teleport"')
    await drop(page, 'run.json', text)
    const problems = await restoreProblems(page)
    await expect(problems).toContainText('unknown command type "teleport"')
    await expect(problems.getByRole('listitem')).toHaveCount(1)
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
    await expect(playground.machine('worker-4')).toHaveAttribute('data-ready', 'Unknown')
    await page.getByRole('button', { name: /^Hide: 1 / }).click()
    await expect(problems).toHaveCount(0)
  })

  await test.step('the history of a long run can be skipped', async () => {
    const days = 24 * 3_600_000_000
    const run = { ...JSON.parse(readFileSync(lesson, 'utf8')), time: 40 * days }
    await drop(page, 'run.json', JSON.stringify(run))
    await page.getByRole('button', { name: 'Skip history' }).click()
    await expect((await restoreProblems(page)).getByRole('listitem')).toHaveText(/^History/)
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
    await expect(playground.machine('worker-4')).toBeVisible()
  })

  await test.step('skipping the history of a format 1 run lists its faults as lost', async () => {
    const old = readFileSync(new URL('run-1.json', lesson), 'utf8')
    await drop(page, 'run.json', JSON.stringify({ ...JSON.parse(old), time: 3e12 }))
    await page.getByRole('button', { name: 'Skip history' }).click()
    await expect(await restoreProblems(page)).toContainText('History: faults, files')
  })
})

test('a run moves to a file and to another tab @nightly', async ({ page, context }) => {
  const playground = new Playground(page)
  await playground.open('/', minimal)
  await playground.deploy(2)
  await playground.expectReady('web-', 2)
  await playground.act(playground.machine('worker-2'), 'Power off')
  const pods = await playground.podNames()

  await test.step('a run is saved to a file, and opened from it', async () => {
    await choose(page, 'page-menu-toggle', 'runs')
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save this run…' }).click()
    const file = await (await download).path()
    await page.keyboard.press('Escape')
    await expect(page.getByTestId('runs')).toHaveCount(0)
    await page.keyboard.press('r')
    await expect(page.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'on')

    await choose(page, 'page-menu-toggle', 'runs')
    const damaged = Buffer.from(readFileSync(file, 'utf8').slice(0, 900))
    const picker = page.getByTestId('run-file')
    await picker.setInputFiles({ name: 'half.json', mimeType: 'application/json', buffer: damaged })
    await expect(page.getByTestId('runs').getByRole('alert')).toContainText(
      "half.json isn't a run that can be opened",
    )
    await picker.setInputFiles(file)
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
    await expect.poll(() => playground.podNames()).toEqual(pods)

    await choose(page, 'page-menu-toggle', 'runs')
    await expect(page.getByTestId('kept-run')).not.toHaveCount(0)
  })

  await test.step("a run keeps its name, and can't be opened while another tab has it open", async () => {
    await page
      .getByRole('region', { name: 'This run' })
      .getByRole('button', { name: /^Name the run/ })
      .press('Enter')
    await page.getByRole('textbox', { name: 'Name of the run' }).fill('Lesson 3')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('button', { name: 'Rename the run Lesson 3' })).toBeFocused()

    const other = await context.newPage()
    await new Playground(other).open('/', minimal)
    await choose(other, 'page-menu-toggle', 'runs')
    const lesson = other.getByTestId('kept-run').filter({ hasText: 'Lesson 3' })
    await expect(lesson).toContainText('Open in another tab')
    await expect(lesson.getByRole('button')).toHaveCount(1)
    await page.close()
    await lesson.getByRole('button', { name: 'Open the run Lesson 3' }).click()
    await choose(other, 'page-menu-toggle', 'runs')
    await expect(other.getByRole('region', { name: 'This run' })).toContainText('Lesson 3')
  })
})

/** Opens the list of what couldn't be restored. */
async function restoreProblems(page: Page) {
  await expect(page.getByTestId('restore-problems')).toBeVisible()
  const list = page.getByTestId('restore-list')
  if (!(await list.isVisible())) await page.getByTestId('more-messages').click()
  return list
}
