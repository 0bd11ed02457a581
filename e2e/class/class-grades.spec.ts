// An exam's grade and rules, from a student's practice to the review.
import fs from 'node:fs'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { WebSocket } from 'ws'
import { StudentClient } from '#teaching/live-class/student-client'
import { encodeLessonHash } from '../../src/ui/lessons/homework/lesson-link'
import { axeViolations } from '../support/axe'
import { ClassServer } from '../support/class-server'
import { minimal, Playground, waitForSave } from '../support/page'

const text = fs.readFileSync(
  path.join(import.meta.dirname, '../../src/teaching/lessons/exam/testdata/sample.md'),
  'utf8',
)
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true })
const follow = (page: Page, hash: string) => page.evaluate((to) => location.assign(to), hash)

async function press(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).click()
}

async function openBring(teacher: Page): Promise<void> {
  await teacher.getByTestId('class-button').click()
  await press(teacher, 'Bring everyone here…')
}

/** Runs in the page. A real handle replaces the system's dialog, and a reload ends its permission. */
function imitateFilePicker(): void {
  let permission = 'prompt'
  const requestPermission = async () => (permission = 'granted')
  const queryPermission = async () => permission
  const recordFile = async () =>
    (await navigator.storage.getDirectory()).getFileHandle('grades.json', { create: true })
  Object.assign(FileSystemHandle.prototype, { queryPermission, requestPermission })
  Object.assign(window, {
    recordFile,
    showOpenFilePicker: async () => [await recordFile()],
  })
}
declare function recordFile(): Promise<FileSystemFileHandle>

const readRecordFile = (page: Page) =>
  page.evaluate(async () => (await (await recordFile()).getFile()).text())

const writeRecordFile = (page: Page, content: string) =>
  page.evaluate(
    async (text) => new Blob([text]).stream().pipeTo(await (await recordFile()).createWritable()),
    content,
  )

let server: ClassServer
test.afterEach(() => server.stop())

test('CL23 CL24 an exam keeps its rules and grades', async ({ page: teacher, browser }) => {
  server = new ClassServer(test.info().outputPath())
  await server.start()
  const exam = await encodeLessonHash({ lesson: { text }, hidesSolutions: false })
  const ada = await browser.newPage()
  const review = ada.getByRole('region', { name: 'Exam review' })
  const dialog = teacher.getByTestId('class')
  const backup = teacher.getByTestId('record-backup')
  await teacher.addInitScript(imitateFilePicker)
  await new Playground(teacher).goto(server.link('Teacher', '127.0.0.1'), minimal)
  await ada.goto(server.link('Students', '127.0.0.1'))
  await ada.getByRole('textbox', { name: 'Your name' }).fill('Ada')
  await press(ada, 'Join')
  await expect(button(ada, 'Ada')).toBeVisible()

  await test.step('practice uses up no attempt', async () => {
    await follow(ada, exam)
    await press(ada, 'Start exam', 'Finish…', 'Finish exam')
    await press(teacher, 'See the room', 'Show record')
    await expect(dialog).toContainText('Attempt 1: 0 points')
    await expect(backup).toContainText(/Not saved to a file yet.*may erase the record/)
    const downloading = teacher.waitForEvent('download')
    await press(teacher, 'Save record')
    const saved = JSON.parse(fs.readFileSync(await (await downloading).path(), 'utf8'))
    saved.students.push({
      kind: 'student',
      id: 'lost',
      name: 'Only in the file',
      alias: 'Student 9',
      days: [],
    })
    await writeRecordFile(teacher, JSON.stringify(saved))
    await expect(backup).toContainText('Last downloaded')
    await press(teacher, 'Keep a saved file current…')
    await expect(backup).toContainText('Changes are saved to grades.json')
    await teacher.keyboard.press('Escape')
    await follow(teacher, exam)
    await expect(button(teacher, 'Start exam')).toBeVisible()
    await openBring(teacher)
    await teacher.getByText('Allow only one attempt').click()
    await teacher.getByText('Leave out solutions and explanations').click()
    await press(teacher, 'Bring everyone')
    await expect(dialog).toContainText('Student 1: from 0% to Not counted')
    await press(teacher, 'Change and bring')
    await press(ada, 'Start exam')
    await expect(ada.getByTestId('terminal-screen')).toContainText('root@controlplane:')
    await ada.getByTestId('terminal-screen').click()
    await ada.keyboard.type('kubectl label node node01 disk=ssd\n')
    await expect(ada.getByTestId('terminal-screen')).toContainText('labeled')
    await press(ada, 'Finish…', 'Finish exam')
    await expect(review).toContainText('2 of 10 points')
  })

  await test.step('another lesson and a reload change no rule', async () => {
    await follow(teacher, '#lesson=quorum')
    await expect(teacher.getByTestId('lesson')).toContainText('Lose the majority')
    await openBring(teacher)
    await press(teacher, 'Bring everyone')
    await expect(ada.getByTestId('lesson')).toContainText('Lose the majority')
    await waitForSave(teacher)
    await teacher.reload()
    await expect(teacher.getByTestId('lesson')).toContainText('Lose the majority')
    await follow(teacher, exam)
    await expect(button(teacher, 'Start exam')).toBeVisible()
    await openBring(teacher)
    await expect(dialog.getByRole('switch', { checked: true })).toHaveCount(2)
    await press(teacher, 'Bring everyone')
    await expect(review).toContainText('This exam comes without solutions.')
    await expect(button(ada, 'Try again…')).toHaveCount(0)
  })

  await test.step('a review changes no grade', async () => {
    await openBring(teacher)
    await teacher.getByText('Leave out solutions and explanations').click()
    await teacher.getByText('Allow only one attempt').click()
    await press(teacher, 'Bring everyone')
    await expect(dialog).toContainText('This changes no grade.')
    await press(teacher, 'Change and bring')
    await expect(review).toContainText('kubectl scale')
    await expect(review).toContainText("Retakes after seeing the solutions don't count.")
  })

  await test.step('the record shows whose grade other rules would change', async () => {
    await teacher.getByTestId('class-button').click()
    await press(teacher, 'Show record')
    await expect(dialog).toContainText(/Best attempt\. Solutions shown\..*20% Verified/)
    await press(teacher, /^Change rules of/)
    await teacher.getByText('Allow only one attempt').click()
    await teacher.getByText('Count practice').click()
    await expect(dialog).toContainText('Student 1: from 20% to 0%')
    expect(await axeViolations(teacher, '[role="dialog"]')).toEqual([])
    await press(teacher, 'Keep rules')
    await expect(button(teacher, /^Change rules of/)).toBeFocused()
    await expect(dialog).toContainText('20% Verified')
  })

  await test.step("the record's file stays current, unless something else changes it", async () => {
    const savedRules = async () => JSON.parse(await readRecordFile(teacher)).rules[0].rules
    await expect(backup).toContainText(/has changed since.*needs your permission/)
    await backup.getByRole('button', { name: 'Resume saving' }).click()
    await expect(backup).not.toContainText('has changed since')
    expect(await savedRules()).toMatchObject({ allowsOneAttempt: false, hidesSolutions: false })
    const toggleRule = async () => {
      await press(teacher, /^Change rules of/)
      await teacher.getByText('Allow only one attempt').click()
      await press(teacher, 'Change rules')
    }
    await toggleRule()
    await expect(dialog).toContainText('One attempt')
    await expect(backup).not.toContainText('has changed since')
    expect(await savedRules()).toMatchObject({ allowsOneAttempt: true })
    expect(await readRecordFile(teacher)).toContain('Only in the file')
    await writeRecordFile(teacher, 'other')
    await toggleRule()
    await expect(backup).toContainText('Something else changed')
    await backup.getByRole('button', { name: 'Stop saving' }).click()
    await press(teacher, 'Keep a saved file current…')
    await expect(dialog).toContainText("isn't a whole record")
    expect(await readRecordFile(teacher)).toBe('other')
  })
  await ada.close()
})

test("SW2 SW3 the grades of 30 students outlast the site's data @nightly", async ({
  page: teacher,
}) => {
  server = new ClassServer(test.info().outputPath())
  await server.start()
  await teacher.addInitScript(imitateFilePicker)
  await new Playground(teacher).goto(server.link('Teacher', '127.0.0.1'), minimal)
  const backup = teacher.getByTestId('record-backup')
  const code = new URL(server.link('Students', '127.0.0.1')).hash.slice(1)
  const students = Array.from({ length: 30 }, (_, index) => {
    const openSocket = () => new WebSocket(`${server.relayUrl}/class`)
    const membership = { code, key: String(index), name: String(index) }
    const student = new StudentClient({ openSocket, membership, save: () => {} })
    student.connect()
    return student
  })
  const sample = path.join(import.meta.dirname, '../../src/ui/app/testdata/record-2.json')
  const result = JSON.parse(fs.readFileSync(sample, 'utf8')).results[0].text
  const handIn = (id: string) => Promise.all(students.map((one) => one.sendResult(id, result)))
  const savedCount = async () => JSON.parse(await readRecordFile(teacher)).results.length
  await handIn('first')
  await press(teacher, 'See the room', 'Show record')
  const downloading = teacher.waitForEvent('download')
  await press(teacher, 'Save record')
  await writeRecordFile(teacher, fs.readFileSync(await (await downloading).path(), 'utf8'))
  await press(teacher, 'Keep a saved file current…')
  await expect(backup).toContainText('Changes are saved to grades.json')
  await waitForSave(teacher)

  const devtools = await teacher.context().newCDPSession(teacher)
  const { origin } = new URL(teacher.url())
  await devtools.send('Storage.clearDataForOrigin', {
    origin,
    storageTypes: 'indexeddb,local_storage',
  })
  await handIn('second')
  await expect(backup).toContainText(/erased the work behind 30 results.*more than the record/)
  await expect.poll(savedCount).toBe(60)
  await press(teacher, 'Restore from file')
  await expect(backup).toContainText('Changes are saved to grades.json')
  await expect(backup).not.toContainText('has erased')
  expect(await savedCount()).toBe(60)
  await handIn('third')
  await expect(backup).not.toContainText('has changed since')
  expect(await savedCount()).toBe(90)
  await teacher.keyboard.press('Escape')
  await expect(teacher.getByTestId('narrator')).toContainText("erased this site's data")
  await teacher.reload()
  await expect(teacher.getByTestId('class-button')).toBeVisible()
  for (const student of students) student.close()
})
