// `npm run pictures`: records the pictures for the README and the docs from the built playground.
import fs from 'node:fs'
import path from 'node:path'
import { type Browser, expect, type Locator, type Page, test } from '@playwright/test'
import { WebSocket } from 'ws'
import { StudentClient } from '#teaching/live-class/student-client'
import { summarizeExample } from '../../src/tools/plugins/example-files-plugin'
import { encodeLessonHash } from '../../src/ui/lessons/homework/lesson-link'
import { ClassServer } from '../support/class-server'
import { dropFiles, homeworkLink, readSample, solveLesson } from '../support/homework'
import { minimal, Playground } from '../support/page'
import { recordGif } from './record-gif'

const directory = path.join(import.meta.dirname, '../../docs/pictures')
const topics = path.join(import.meta.dirname, '../../src/teaching/lessons/examples/topics')
const readExample = (file: string) =>
  summarizeExample(fs.readFileSync(path.join(topics, file), 'utf8'))
const cinema = readExample('apps/01-cinema.md')
const liveness = readExample('services/07-liveness.md')
const viewport = { width: 1280, height: 720 }
const ANIMATION_BYTES_MAX = 1_500_000
/** How long requests take to spread over the wires. */
const DOTS_MS = 2000
const HOVER_MS = 600
/** How long the animation shows the lines of an addition. */
const NEW_LINES_MS = 1200
const shop = fs.readFileSync(
  new URL('../../src/testing/fixtures/shop.yaml', import.meta.url),
  'utf8',
)

async function open(browser: Browser): Promise<Playground> {
  const page = await browser.newPage({ viewport })
  const playground = new Playground(page)
  await playground.open()
  // The pictures show the page as a visitor finds it, with a running clock.
  await playground.speed('1×')
  return playground
}

async function powerOff(playground: Playground, machine: string): Promise<void> {
  await playground.machine(machine).getByTestId('power').click()
  await playground.page.mouse.move(0, 0)
}

async function deployShop(playground: Playground): Promise<void> {
  const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n'
  const objects = shop.slice(shop.indexOf('apiVersion'))
  const inNamespace = objects.replaceAll(/^metadata:\n/gm, '$&  namespace: shop\n')
  await playground.apply(`${namespace}---\n${inNamespace}`)
  await playground.advance('2m')
  await visit(playground, 'http://shop.example.com/api/')
}

async function visit(playground: Playground, url: string): Promise<void> {
  await playground.command({ type: 'startTraffic', from: 'internet', url, perSecond: 6 })
  await playground.advance('1m')
}

async function saveScreenshot(page: Page, name: string): Promise<void> {
  const editor = page.locator('.monaco-editor').first()
  if ((await editor.isVisible()) && (await page.getByRole('dialog').count()) === 0) {
    await editor.getByRole('textbox').press('ControlOrMeta+Home')
  }
  await page.mouse.move(0, 0)
  await page.waitForTimeout(DOTS_MS)
  await page.screenshot({ path: path.join(directory, `${name}.png`), animations: 'disabled' })
}

async function saveCropped(element: Locator, name: string): Promise<void> {
  await element.page().mouse.move(0, 0)
  await element.screenshot({ path: path.join(directory, `${name}.png`), animations: 'disabled' })
}

async function press(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name, exact: true }).click()
}

/** The animation has no pointer, so a control is hovered for long enough to see it. */
async function clickSlowly(control: Locator): Promise<void> {
  await control.hover()
  await control.page().waitForTimeout(HOVER_MS)
  await control.click()
}

async function chooseAddition(page: Page, id: string): Promise<void> {
  await clickSlowly(page.locator(`[data-add="${id}"]`).last())
  await page.waitForTimeout(NEW_LINES_MS)
}

/** Presses Add, opens the submenus, and chooses the addition. */
async function add(page: Page, id: string, ...submenus: readonly string[]): Promise<void> {
  await page.getByTestId('add').click()
  for (const name of submenus) await clickSlowly(page.getByRole('menuitem', { name, exact: true }))
  await chooseAddition(page, id)
}

/** Starts the open exam, types a command line, and waits until the terminal has `printed`. */
async function startExam(page: Page, line: string, printed: string): Promise<void> {
  const screen = page.getByTestId('terminal-screen')
  await press(page, 'Start exam')
  await expect(screen).toContainText('root@controlplane:')
  await screen.click()
  await page.keyboard.type(`${line}\n`)
  await expect(screen).toContainText(printed)
}

// A page that stays open keeps running, and would take frames from the animation.
test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())))

test('Follow, in light', async ({ browser }) => {
  const { page } = await open(browser)
  await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
  await page.getByTestId('apply-menu').click()
  await page.getByRole('menuitem', { name: 'Apply step by step' }).click()
  for (let position = 0; position <= 4; position++) {
    if (position > 0) await page.getByTestId('follow-next').click()
    await page
      .locator(`[data-testid="follow"][data-position="${position}"][data-busy="false"]`)
      .waitFor()
  }
  await page.getByTestId('story-actor').waitFor()
  await saveScreenshot(page, 'follow-light')
})

test('the table of looks', async ({ browser }) => {
  const { page } = await open(browser)
  await page.keyboard.press('?')
  await page.getByTestId('legend').waitFor()
  // The dialog has the two lists below each other.
  await page.evaluate(() => {
    const lists = document.querySelectorAll(
      '[data-testid="legend"], [data-testid="machine-legend"]',
    )
    const sheet = document.createElement('div')
    sheet.id = 'looks'
    sheet.style.cssText =
      'display: flex; align-items: start; gap: 40px; width: max-content; padding: 16px; background: white'
    sheet.append(...[...lists].map((list) => list.cloneNode(true)))
    document.body.replaceChildren(sheet)
  })
  await saveCropped(page.locator('#looks'), 'looks-light')
})

test('the first screen, for link previews', async ({ browser }) => {
  // A laptop's window, scaled to 1200 × 630.
  const page = await browser.newPage({
    viewport: { width: 1400, height: 735 },
    deviceScaleFactor: 6 / 7,
  })
  await new Playground(page).open('/', { isFirstVisit: true })
  await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
  await page.getByTestId('visitors').getByText('All succeed').waitFor()
  await page.mouse.move(0, 0)
  await page.waitForTimeout(DOTS_MS)
  await page.screenshot({ path: path.join(import.meta.dirname, '../../public/preview.png') })
})

test('Machines, in light', async ({ browser }) => {
  const playground = await open(browser)
  await deployShop(playground)
  await saveScreenshot(playground.page, 'stage-light')
})

test('App, in light', async ({ browser }) => {
  const playground = await open(browser)
  await playground.page.keyboard.press('a')
  await playground.apply(cinema.yaml)
  await playground.advance('2m')
  await visit(playground, 'http://cinema.example.com/')
  await saveScreenshot(playground.page, 'app-light')
})

test('a larger app heals beside its manifest, in light', async ({ browser }) => {
  const playground = await open(browser)
  const { page } = playground
  await playground.apply(cinema.yaml)
  await playground.advance('2m')
  await visit(playground, 'http://cinema.example.com/')
  await powerOff(playground, 'worker-2')
  await playground.advance('6m')
  await page.mouse.move(0, 0)
  await page.waitForTimeout(DOTS_MS)
  await page.screenshot({ path: path.join(directory, 'rows-light.png'), animations: 'disabled' })
})

test("a line's picture, in light", async ({ browser }) => {
  const playground = await open(browser)
  const { page } = playground
  await playground.apply(liveness.yaml)
  await playground.advance('1m')
  const line = 'kubectl exec live -- rm /usr/share/nginx/html/index.html'
  await page.locator('.view-lines').click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.getByRole('button', { name: /Show what livenessProbe does/ }).click()
  await playground.command({ type: 'typeLine', session: 'pictures', line })
  await playground.advance('25s')
  await page.mouse.move(0, 0)
  await page.waitForTimeout(DOTS_MS)
  await page.screenshot({ path: path.join(directory, 'line-light.png'), animations: 'disabled' })
})

test('What if?, in light', async ({ browser }) => {
  const page = await browser.newPage({ viewport })
  await page.goto('/#lesson=make-it-survive')
  await page.getByTestId('lesson-run').waitFor()
  await page.getByTestId('visitors-open').click()
  await page.getByRole('button', { name: 'What if?' }).click()
  await page.locator('[data-testid="what-if"][data-phase="done"]').waitFor()
  await saveScreenshot(page, 'what-if-light')
})

test('presenter mode without quorum, in dark', async ({ browser }) => {
  const page = await browser.newPage({ viewport, colorScheme: 'dark' })
  const playground = new Playground(page)
  await playground.open('/', { isFirstVisit: true })
  await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
  await page.getByTestId('presenter-toggle').click()
  // The cards glide to their new places.
  await page.waitForTimeout(DOTS_MS)
  for (const name of ['master-1', 'master-2']) await powerOff(playground, name)
  await playground.advance('30s')
  await expect(page.getByTestId('narrator')).toContainText('no quorum')
  await saveScreenshot(page, 'presenter-dark')
})

test('an app is built from an empty tab', async ({ browser }) => {
  const playground = await open(browser)
  const { page } = playground
  await playground.speed('Auto')
  await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
  await page.keyboard.press('a')
  await page.getByTestId('new-tab').click()
  await page.getByTestId('empty-tab').waitFor()
  const gif = await recordGif(page, async () => {
    await chooseAddition(page, 'wordpress')
    await add(page, 'service')
    await add(page, 'ingress')
    await add(page, 'mysql', 'A database')
    await add(page, 'disk')
    await add(page, 'connection', 'Deployment wordpress')
    await clickSlowly(page.getByTestId('apply'))
    await expect(page.getByTestId('result')).toContainText('2 pods ready')
    await clickSlowly(page.getByTestId('visitors-toggle'))
    await page.mouse.move(0, 0)
    await page.getByTestId('visitors').getByText('All succeed').waitFor()
    await page.waitForTimeout(2 * DOTS_MS)
  })
  fs.writeFileSync(path.join(directory, 'building.gif'), gif)
  expect(gif.length).toBeLessThan(ANIMATION_BYTES_MAX)
})

test('a live class votes, in light', async ({ browser }) => {
  const server = new ClassServer(test.info().outputPath())
  await server.start()
  const page = await browser.newPage({ viewport })
  await new Playground(page).goto(server.link('Teacher', '127.0.0.1'))
  const code = new URL(server.link('Students', '127.0.0.1')).hash.slice(1)
  const students = Array.from({ length: 23 }, (_, index) => {
    const openSocket = () => new WebSocket(`${server.relayUrl}/class`)
    const membership = { code, key: String(index), name: String(index) }
    const student = new StudentClient({ openSocket, membership, save: () => {} })
    student.connect()
    return student
  })
  const vote = async (isSecondRound: boolean, choices: readonly number[]) => {
    for (const [index, student] of students.entries()) {
      await expect.poll(() => student.store.getState().board.poll).toMatchObject({ isSecondRound })
      student.vote(choices[index % choices.length]!)
    }
    await page.getByText('23 of 23 voted').waitFor()
  }
  await page.getByRole('button', { name: 'Close' }).click()
  await page.evaluate(() => location.assign('#lesson=quorum'))
  await page.getByTestId('lesson-choice').first().waitFor()
  await page.getByTestId('presenter-toggle').click()
  await vote(false, [0, 1, 2, 0, 2])
  await page.getByRole('button', { name: 'Vote again' }).click()
  await vote(true, [0, 0, 1, 0, 0, 2, 0, 0])
  await page.getByRole('button', { name: 'Show votes' }).click()
  await saveScreenshot(page, 'class-light')
  for (const student of students) student.close()
  server.stop()
})

test('checked homework, in light', async ({ browser, page }) => {
  const solve = async (name: string) => {
    const student = await browser.newPage()
    await new Playground(student).goto(`/${homeworkLink}`, { isFirstVisit: true })
    return solveLesson(student, name).finally(() => student.close())
  }
  const { result } = await solve('Student A')
  const { unfinished } = await solve('Student B')
  await new Playground(page).open('/', minimal)
  await dropFiles(page, { 'homework.md': readSample('lesson-1.md') })
  await page.getByTestId('lesson-menu').waitFor()
  await dropFiles(page, { 'a.json': result, 'b.json': unfinished, 'c.json': result.slice(0, 500) })
  await expect(page.getByTestId('results-summary')).toHaveText('2 of 3 results verified')
  await saveCropped(page.getByRole('dialog'), 'homework-light')
})

test("an exam's task, in light", async ({ page }) => {
  await new Playground(page).goto('/#lesson=exam-ckad', { isFirstVisit: true })
  await startExam(page, 'kubectl get deployments -A', 'coredns')
  await saveScreenshot(page, 'exam-light')
})

// Student A is the example in docs/teach/term.md.
test("a class's record, in light", async ({ browser, page: teacher }) => {
  const server = new ClassServer(test.info().outputPath())
  await server.start()
  const text = fs.readFileSync(
    new URL('../../src/teaching/lessons/exam/testdata/sample.md', import.meta.url),
    'utf8',
  )
  const exam = await encodeLessonHash({ lesson: { text }, hidesSolutions: false })
  const scale = 'kubectl scale deploy web --replicas=2'
  const configure = 'kubectl create cm settings --from-literal mode=live'
  const label = 'kubectl label node node01 disk=ssd'
  const join = async (name: string) => {
    const page = await browser.newPage()
    await page.goto(server.link('Students', '127.0.0.1'))
    await page.getByRole('textbox', { name: 'Your name' }).fill(name)
    await press(page, 'Join')
    await page.getByRole('button', { name, exact: true }).waitFor()
    return page
  }
  const attempt = async (page: Page, line: string, printed: string) => {
    await startExam(page, line, printed)
    await press(page, 'Finish…', 'Finish exam')
    await expect(page.getByRole('region', { name: 'Exam review' })).toContainText('of 10 points')
  }
  const toggleSolutionsAndBring = async () => {
    await teacher.getByTestId('class-button').click()
    await press(teacher, 'Bring everyone here…')
    await teacher.getByText('Leave out solutions and explanations').click()
    await press(teacher, 'Bring everyone', 'Change and bring')
  }
  await new Playground(teacher).goto(server.link('Teacher', '127.0.0.1'), minimal)
  const first = await join('Student A')
  await press(teacher, 'See the room', 'Show record')
  await first.evaluate((hash) => location.assign(hash), exam)
  await attempt(first, `${scale}; ${configure}; ${label}`, 'labeled')
  await expect(teacher.getByTestId('record')).toContainText('Attempt 1: 10')
  await teacher.keyboard.press('Escape')
  await teacher.evaluate((hash) => location.assign(hash), exam)
  await teacher.getByRole('button', { name: 'Start exam' }).waitFor()
  await toggleSolutionsAndBring()
  await attempt(first, scale, 'scaled')
  await press(first, 'Try again…', 'Try again')
  await attempt(first, `${scale}; ${label}`, 'labeled')
  const second = await join('Student B')
  await attempt(second, `${configure}; ${scale}`, 'scaled')
  await toggleSolutionsAndBring()
  await first.getByText('A Deployment follows its').waitFor({ state: 'attached' })
  await press(first, 'Try again…', 'Try again')
  await attempt(first, `${scale}; ${configure}`, 'created')
  await teacher.getByTestId('class-button').click()
  await teacher.getByText('Show names').click()
  await press(teacher, 'Show record')
  const table = teacher.getByTestId('record').getByRole('table')
  await expect(table).toContainText(/60% Verified.*1: 100%.*4: 80%.*80% Verified/)
  await saveCropped(table, 'record-light')
  server.stop()
})

test('the example workshop, in light', async ({ page }) => {
  await new Playground(page).goto('/#workshop=example', { isFirstVisit: true })
  await page.getByTestId('workshop-next').click()
  const apply = page.getByTestId('workshop-command').filter({ hasText: 'kubectl apply' })
  await apply.getByRole('button', { name: /^Run/ }).click()
  await new Playground(page).untilReady('web-', 2)
  await saveScreenshot(page, 'workshop-light')
})
