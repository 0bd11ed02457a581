import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { pageFiles } from '#hosts/command/page-files'
import { minimal, Playground, waitForSave } from '../support/page'

const command = path.resolve(import.meta.dirname, '../../bin/kubarium.mjs')
const commands = [
  'sed -i s/edition1/mine/ edited.yaml; kubectl create configmap work',
  "echo $(kubectl get configmap work -o name; grep -ho 'mine\\|edition.' *.yaml)",
]

/** Returns the folder. */
function writeCourse(edition: number): string {
  const folder = test.info().outputPath('course')
  const manifest = (name: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {a: edition${edition}}\n`
  const files = {
    '1.md': '# Welcome',
    '2.md': [
      '# Practice',
      `Edition ${edition}, and [the other file](untouched.yaml)`,
      '```sh',
      ...commands,
      '```',
    ].join('\n'),
    'edited.yaml': manifest('edited'),
    'untouched.yaml': manifest('untouched'),
  }
  mkdirSync(folder, { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text)
  return folder
}

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click()

async function run(page: Page, button: RegExp, output: string): Promise<void> {
  await press(page, button)
  const screen = page.getByTestId('terminal-screen').filter({ hasText: output })
  await new Playground(page).until(screen, { step: '500ms' })
}

async function work(page: Page): Promise<void> {
  await press(page, 'Next: Practice')
  await run(page, /^Run: sed/, 'configmap/work created')
  await waitForSave(page)
}

async function dropFolder(page: Page, folder: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  const data = { items: [], files: [folder], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: 640, y: 300, data })
}

test('a changed folder continues its workshop, also in a new tab', async ({ page, context }) => {
  await new Playground(page).open('/', minimal)
  await dropFolder(page, writeCourse(1))
  await press(page, 'Open instructions')
  await work(page)

  await dropFolder(page, writeCourse(2))
  await press(page, /^Continue$/)
  await expect(page.getByTestId('workshop')).toContainText('Edition 2')
  await press(page, 'Keep mine')
  await run(page, /^Run: echo/, 'configmap/work mine edition2')
  await waitForSave(page)
  await page.getByTestId('workshop').getByText('the other file').click()
  await expect(page.getByTestId('tab').filter({ hasText: 'untouched.yaml' })).toBeVisible()
  await new Playground(page).write('# mine')
  await page.close({ runBeforeUnload: true })

  const nextDay = await context.newPage()
  await nextDay.goto('/')
  await expect(nextDay.getByTestId('narrator')).toContainText('The cluster is ready')
  await dropFolder(nextDay, writeCourse(3))
  await press(nextDay, /^Continue$/)
  await press(nextDay, 'Keep mine: ~/course/untouched.yaml')
  await run(nextDay, /^Run: echo/, 'configmap/work mine mine')
  await expect(nextDay.getByTestId('tab').filter({ hasText: /my-|edited/ })).toHaveCount(0)
})

test.describe('with the offline cache', () => {
  test.use({ serviceWorkers: 'allow' })

  test('a site that is exported again continues its workshop @nightly', async ({
    page,
    context,
  }) => {
    const site = test.info().outputPath('site')
    const publish = (edition: number) =>
      execFileSync(process.execPath, [command, 'export', site, '--workshop', writeCourse(edition)])
    publish(1)
    const server = http.createServer(pageFiles(site))
    context.on('close', () => server.close().closeAllConnections())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as AddressInfo
    const link = `http://127.0.0.1:${port}/#workshop=workshops/course.zip`
    await new Playground(page).goto(link, minimal)
    await work(page)
    await page.close()

    publish(2)
    const nextDay = await context.newPage()
    await nextDay.goto(link)
    await expect(nextDay.getByTestId('workshop')).toContainText('Edition 2')
    await press(nextDay, 'Replace file')
    await expect(nextDay.getByRole('button', { name: 'Replace file' })).toHaveCount(0)
    await run(nextDay, /^Run: echo/, 'configmap/work edition2 edition2')
  })
})
