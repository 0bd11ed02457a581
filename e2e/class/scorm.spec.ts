// An exported package in a learning platform, which scorm-again plays.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { unzipSync } from 'fflate'
import { FaultyHost } from '../support/faulty-host'

const inRepository = (file: string) => path.resolve(import.meta.dirname, '../..', file)
const step = (name: string) => `## Create ${name}
### Do
~~~sh
kubectl create configmap ${name}
~~~
- It exists \`get('configmaps').items.exists(c, c.metadata.name == '${name}')\`
`
const lesson = `# Two maps\n### Start: minikube\n${step('one')}${step('two')}`
const isPackagePage = ({ pathname }: URL) => pathname === '/index.html'

function exportAndUnzip(directory: string, text: string): void {
  fs.writeFileSync(path.join(directory, 'maps.md'), text)
  const args = [inRepository('bin/kubarium.mjs'), 'export', '.', '--scorm', 'maps.md']
  execFileSync(process.execPath, args, { cwd: directory })
  const files = unzipSync(fs.readFileSync(path.join(directory, 'maps-scorm.zip')))
  for (const [name, content] of Object.entries({ ...files, 'lms.html': '<!doctype html>' })) {
    fs.mkdirSync(path.dirname(path.join(directory, name)), { recursive: true })
    fs.writeFileSync(path.join(directory, name), content)
  }
}

async function servePackage(text: string) {
  exportAndUnzip(test.info().outputPath(), text)
  const host = new FaultyHost(test.info().outputPath())
  return { host, url: `${await host.listen()}/lms.html` }
}

async function launch(page: Page, url: string, cmi: object) {
  await page.goto(url)
  await page.addScriptTag({ path: inRepository('node_modules/scorm-again/dist/scorm12.js') })
  await page.addScriptTag({
    content: `window.API = new Scorm12API({})
      API.loadFromJSON(${JSON.stringify({ cmi })})
      API.on('LMSCommit', () => { window.committed = API.renderCMIToJSONObject().cmi })
      document.body.innerHTML = '<iframe src="index.html" width="1240" height="690"></iframe>'`,
  })
  return page.frameLocator('iframe')
}

/** Closes the package, and returns what it has committed. */
async function leave(page: Page): Promise<object> {
  await page.locator('iframe').evaluate((frame) => frame.remove())
  await page.waitForFunction('API.isTerminated()')
  return page.evaluate('committed')
}

test('a SCORM package reads the name, resumes, and reports status and score', async ({
  page,
  browser,
}) => {
  const { host, url } = await servePackage(lesson)
  await page.addInitScript('navigator.storage.persist = async () => (top.isPersisted = true)')

  const files = [/^open-package/, /^extras/]
  host.drop(...files)
  let sco = await launch(page, url, { core: { student_id: '1', student_name: 'Lovelace, Ada' } })
  for (const file of files) await host.restoreWhenAwaited(file, sco)
  await expect(sco.getByTestId('lesson-run')).toBeEnabled()
  expect(await page.evaluate('window.isPersisted')).toBeUndefined()
  await page.context().route(isPackagePage, (route) => route.abort())
  await sco.getByTestId('lesson-run').click()
  await expect(sco.getByTestId('lesson')).toHaveAttribute('data-phase', 'done')
  await expect(sco.getByTestId('lms-status')).toContainText("Your progress isn't reported yet")
  await page.context().unroute(isPackagePage)
  await sco.locator('body').dispatchEvent('online')
  await expect(sco.getByTestId('lms-status')).toHaveText('Lovelace, Ada · Reported score: 50%')
  expect(await page.evaluate('window.isPersisted')).toBe(true)
  await sco.getByTestId('lesson-next').click()
  await expect(sco.getByTestId('lesson')).toHaveAttribute('data-step', '2')
  const saved = await leave(page)
  expect(saved).toMatchObject({ core: { lesson_status: 'incomplete', exit: 'suspend' } })

  sco = await launch(page, url, { core: { student_id: '2', student_name: 'Hopper, Grace' } })
  await expect(sco.getByTestId('lms-status')).toContainText('Hopper, Grace')
  expect(await leave(page)).toMatchObject({ core: { score: { raw: '' } } })

  const otherComputer = await browser.newPage()
  sco = await launch(otherComputer, url, saved)
  await expect(sco.getByTestId('lesson')).toHaveAttribute('data-step', '2')
  await sco.getByTestId('lesson-run').click()
  await expect(sco.getByTestId('lms-status')).toContainText('100%')
  await sco.getByTestId('lesson-menu').click()
  await expect(sco.getByRole('menuitem', { name: '(done)' })).toHaveCount(2)
  await sco.getByRole('menuitem', { name: 'Save result' }).click()
  await expect(sco.getByRole('textbox', { name: /^Your name/ })).toHaveValue('Lovelace, Ada')
  const core = { lesson_status: 'completed', score: { raw: '100' } }
  const finished = await leave(otherComputer)
  expect(finished).toMatchObject({ core })

  const review = { ...core, student_id: '1', credit: 'no-credit', lesson_mode: 'review' }
  sco = await launch(otherComputer, url, { ...finished, core: review })
  await expect(sco.getByTestId('lms-status')).toContainText('start a new attempt')
  await otherComputer.close()
  host.close()
})

test('an exam has its review and result file after the platform withholds the package @nightly', async ({
  page,
}) => {
  const exam = fs.readFileSync(inRepository('src/teaching/lessons/exam/testdata/sample.md'), 'utf8')
  const { host, url } = await servePackage(exam)
  const sco = await launch(page, url, { core: { student_id: '1', student_name: 'Ada' } })
  const click = (name: string) => sco.getByRole('button', { name, exact: true }).click()
  const screen = sco.getByTestId('terminal-screen')
  await click('Start exam')
  await expect(screen).toContainText('~#')
  await screen.getByRole('textbox').pressSequentially('kubectl scale deploy web --replicas=2\n')
  await expect(screen).toContainText('scaled')
  await sco.locator('[data-review-loaded=true]').waitFor({ state: 'attached' })

  host.remove(/./)
  host.requested.length = 0
  await click('Finish…')
  await click('Finish exam')
  await expect(sco.getByRole('region', { name: 'Exam review' })).toContainText('4 of 10 points')
  await expect(sco.getByTestId('lms-status')).toHaveText('Ada · Reported score: 40%')
  await expect(sco.getByTestId('machine').filter({ hasText: 'node01' })).toBeVisible()
  await click('Save result…')
  await expect(sco.getByTestId('result-preview')).toContainText('you can save it')
  const downloaded = page.waitForEvent('download')
  await click('Save result')
  const result = JSON.parse(fs.readFileSync(await (await downloaded).path(), 'utf8'))
  expect(result).toMatchObject({ name: 'Ada', sitting: { points: 4 }, runs: { length: 1 } })
  expect(host.requested.filter((name) => /\.(js|css|json)$/.test(name))).toEqual([])
  host.close()
})
