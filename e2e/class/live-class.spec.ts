// A live class over plain HTTP, behind a proxy: the teacher, a student's laptop and a student's phone.
import { gzipSync } from 'node:zlib'
import { type Browser, test as base, expect, type Page } from '@playwright/test'
import { randomStream } from '#engine/sim/random'
import { axeViolations } from '../support/axe'
import { ClassServer } from '../support/class-server'
import { installEngineTap } from '../support/engine-tap'
import { choose, minimal, Playground, waitForSave } from '../support/page'
import { rounds } from '../support/rounds'

/** A host name that Chromium resolves to loopback but treats like any remote host. */
const hostname = 'classroom.test'
const chromiumFlags = [`--host-resolver-rules=MAP ${hostname} 127.0.0.1`, '--no-proxy-server']
const LIGHT_PAGE_BYTES_MAX = 200_000
const PRIVATE_TEXT = 'my-private-password'
const adaName = '=Ada <b>'

const test = base.extend<{ server: ClassServer }>({
  launchOptions: [
    ({ launchOptions }, use) =>
      use({ ...launchOptions, args: [...(launchOptions.args ?? []), ...chromiumFlags] }),
    { scope: 'worker' },
  ],
  server: async ({ browserName: _ }, use) => {
    const server = new ClassServer(test.info().outputPath())
    await server.start()
    await use(server)
    server.stop()
  },
})

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true })

/** Gives a browser a private tab and shell history, and returns all messages of its class. */
async function recordMessages(page: Page): Promise<readonly string[]> {
  await page.addInitScript((text) => {
    const tab = { id: 'p', name: 'private.yaml', text, origin: '', cursor: { line: 1, column: 1 } }
    localStorage['kubarium.editor.tabs'] ??= JSON.stringify({ order: ['p'], active: 'p' })
    localStorage['kubarium.editor.tab.p'] ??= JSON.stringify(tab)
    localStorage['kubarium.typedLines'] ??= JSON.stringify([`echo ${text}`])
  }, PRIVATE_TEXT)
  const messages: string[] = []
  page.on('websocket', (socket) => {
    socket.on('framesent', ({ payload }) => messages.push(String(payload)))
    socket.on('framereceived', ({ payload }) => messages.push(String(payload)))
  })
  return messages
}

async function join(page: Page, link: string, name: string): Promise<void> {
  await page.goto(link)
  await page.getByRole('textbox', { name: 'Your name' }).fill(name)
  await button(page, 'Join').click()
}

async function joinByPhone(browser: Browser, link: string): Promise<Page> {
  const phone = await browser.newPage({ viewport: { width: 360, height: 640 }, hasTouch: true })
  const bodies: Promise<Buffer>[] = []
  phone.on('response', (response) => bodies.push(response.body()))
  await join(phone, link.replace(/#.*/, '#wrong'), 'Bo')
  await expect(phone.getByRole('alert')).toContainText('No class has this code')
  await phone.getByRole('textbox', { name: 'Class code' }).fill(new URL(link).hash.toUpperCase())
  await button(phone, 'Join').tap()
  await expect(phone.getByTestId('seat')).toHaveAttribute('data-status', 'connected')
  phone.removeAllListeners('response')
  const sizes = (await Promise.all(bodies)).map((body) => gzipSync(body).length)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(LIGHT_PAGE_BYTES_MAX)
  return phone
}

async function openLesson(teacher: Page, hash: string, title: string): Promise<void> {
  await teacher.evaluate((fragment) => location.assign(fragment), hash)
  await expect(teacher.getByTestId('lesson')).toContainText(title)
  await expect(teacher.getByRole('progressbar')).toHaveCount(0)
}

async function inClass(teacher: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  await teacher.getByTestId('class-button').click()
  for (const name of names) await button(teacher, name).click()
}

const vote = (student: Page, letter: string) =>
  student
    .getByTestId('ballot')
    .getByRole('button', { name: new RegExp(`^${letter} `) })
    .click()

const challenge = '#lesson=healthy-pods-no-site'
/** The challenge's app has another name in each variant. */
const app = '$(kubectl get deploy -o jsonpath={.items[0].metadata.name})'

test('a class joins, votes, gets help, breaks the cluster, and hands in results', async ({
  page: teacher,
  browser,
  server,
}) => {
  const ada = await browser.newPage()
  const [adaCluster, teacherCluster] = [new Playground(ada), new Playground(teacher)]
  const [adaMessages, teacherMessages] = [await recordMessages(ada), await recordMessages(teacher)]
  const teacherLink = server.link('Teacher', hostname)
  const link = server.link('Students', hostname)
  const ownVote = teacher.getByTestId('own-vote')
  const rows = teacher.getByTestId('student')
  await teacherCluster.goto(teacherLink, minimal)
  const bo = await joinByPhone(browser, link)

  await test.step('the teacher projects the address, and students join', async () => {
    await expect(teacher.getByTestId('join-link')).toHaveText(link)
    expect(teacher.url()).toBe(teacherLink.replace(/#.*/, ''))
    await installEngineTap(ada.context(), 0)
    await join(ada, link, adaName)
    await expect(ada.getByTestId('clock')).toBeVisible()
    await expect(teacher.getByTestId('class')).toContainText('2 students joined')
    await teacher.keyboard.press('Escape')
    expect((await fetch(`${server.relayUrl}/api/v1/pods`)).status).toBe(404)
  })

  await test.step('the class comes to a step, and votes twice', async () => {
    await openLesson(teacher, '#lesson=quorum', 'Quorum')
    await inClass(teacher, 'Bring everyone here…', 'Bring everyone')
    await expect(ada.getByTestId('lesson')).toContainText('Lose the majority')
    await ada.getByTestId('lesson-choice').nth(2).click()
    await inClass(teacher, 'Ask')
    await expect(bo.getByTestId('ballot')).toContainText("What do web's visitors get?")
    await vote(bo, 'B')
    await vote(bo, 'A')
    await expect(teacher.getByTestId('slide-voted')).toHaveText('2 of 2 voted')
    await expect(teacher.getByTestId('slide-votes')).toHaveCount(0)
    await expect(ada.getByTestId('ballot')).toContainText('You voted for C.')
    await vote(ada, 'B')
    await button(teacher, 'Show votes').click()
    await expect(teacher.getByTestId('slide-votes')).toHaveText([/^50%/, /^50%/, /^0%/])
    expect(await axeViolations(ada, '.class-bars')).toEqual([])
    await button(teacher, 'Vote again').click()
    for (const student of [ada, bo]) {
      await expect(student.getByTestId('ballot')).toContainText('Second vote')
      await vote(student, 'A')
    }
    await button(teacher, 'Show votes').click()
    await expect(teacher.getByTestId('slide-votes').first()).toHaveText('50%, then 100% (2 votes)')
    await button(teacher, 'Close vote').click()
    await expect(bo.getByTestId('ballot')).toContainText(/The vote is closed.*2 votes/)
    await button(teacher, /^Run step/).click()
    await teacherCluster.until(teacher.locator('[data-testid="slide"][data-phase="done"]'))
    await expect(bo.getByTestId('ballot')).not.toContainText('What happened')
    await button(teacher, /^Show the answer/).click()
    await expect(bo.getByTestId('ballot')).toContainText('What happened: A.')
    await teacher.getByTestId('leave-presenter').click()
  })

  await test.step('a student changes her vote in an example, and votes again', async () => {
    const choices = ada.getByTestId('example-choice')
    const adaBar = ada.getByRole('complementary', { name: 'Class' })
    const shares = teacher.getByTestId('example-choice')
    await teacher.evaluate(() => location.assign('#example=pod'))
    await teacher.getByTestId('example-next').click()
    await inClass(teacher, 'Bring everyone here…', 'Bring everyone')
    await inClass(teacher, 'Ask')
    await button(teacher, 'Show votes').click()
    await choices.first().click()
    await expect(shares).toHaveText([/\D100%$/, /\D0%$/, /\D0%$/])
    await choices.last().click()
    await expect(shares).toHaveText([/\D0%$/, /\D0%$/, /\D100%$/])

    await button(teacher, 'Vote again').click()
    await button(teacher, 'Show votes').click()
    await expect(adaBar).toContainText('Second vote')
    await expect(ada.getByTestId('ballot')).toHaveCount(0)
    await expect(teacher.getByTestId('slide-voted')).toHaveText('0 of 2 voted')
    await choices.last().click()
    await vote(bo, 'A')
    await expect(shares).toHaveText([/\D50%$/, /\D0%$/, /\D50%$/])
    await button(teacher, 'Close vote').click()
    await expect(adaBar).toHaveText('The vote is closed. You voted for C.')

    // The finished step gets a new vote when it is played again.
    await teacher.getByTestId('example-next').click()
    await button(teacher, 'Restart step').click()
    await expect(adaBar).toHaveText('The class is voting. Your prediction is your vote.')
    await expect(teacher.getByTestId('slide-voted')).toHaveText('0 of 2 voted')
    await teacher.getByTestId('leave-presenter').click()
    for (const page of [teacher, ada]) await page.getByTestId('leave-example').click()
  })

  await test.step('the teacher asks a question of their own', async () => {
    await inClass(teacher, 'Ask your own…')
    await teacher.getByRole('textbox', { name: 'Your question' }).fill('Too fast?\nYes\n<No>')
    await button(teacher, 'Ask').click()
    await button(bo, 'B <No>').tap()
    await expect(ownVote).toContainText('1 of 2 voted')
    await button(teacher, 'Close vote').click()
    await expect(ownVote).toContainText('B <No> (1 vote)')
    await ownVote.getByRole('button', { name: 'Stop' }).click()
  })

  await test.step('a student is stuck in a challenge, and the teacher opens that cluster', async () => {
    await openLesson(teacher, challenge, 'The pods are healthy')
    await expect(bo.getByTestId('ballot')).toHaveCount(0)
    await inClass(teacher, 'Bring everyone here…', 'Bring everyone')
    await expect(ada.getByTestId('lesson')).toContainText('Find the cause')
    await expect(ada.locator('.xterm-rows')).toContainText('$')
    await ada.getByTestId('terminal-screen').click()
    await ada.keyboard.type(`kubectl set selector service ${app} pod-template-hash=a\n`)
    await adaCluster.until(ada.getByTestId('lesson-mistake'))
    await inClass(teacher)
    await expect(rows.first()).toHaveAttribute('data-condition', 'stuck')
    await expect(teacher.getByTestId('class-summary')).toContainText("That label's value changes")
    await expect(teacher.getByTestId('class')).not.toContainText('Ada')
    await teacher.getByText('Show names').click()
    await button(bo, 'I need help').click()
    await expect(rows).toHaveText([/^Bo Needs help/, /^=Ada <b> Stuck/])
    expect(await axeViolations(teacher, '[role="dialog"]')).toEqual([])

    await button(teacher, /^Open cluster/).click()
    await button(teacher, 'Show work').click()
    await expect(teacher.getByRole('list', { name: 'Commands' })).toContainText(
      /Not met: .*pod-template-hash=a/s,
    )
    await expect(ada.getByTestId('copy-notice')).toBeVisible()
    await teacherCluster.expectNodesReady(4)
    await button(teacher, 'Return to my cluster').click()
    await expect(teacher.getByTestId('lesson')).toContainText('The pods are healthy')
  })

  await test.step('reloads, lost connections and restarts lose nothing', async () => {
    const random = randomStream(Number(process.env.KUBARIUM_SEED ?? 1), 'faults')
    const faults = [
      () => server.start(),
      () => server.dropConnections(),
      () => bo.reload(),
      () => waitForSave(ada).then(() => ada.reload()),
      () => waitForSave(teacher).then(() => teacher.reload()),
    ]
    for (let round = 0; round < rounds; round++) {
      const left = [...faults]
      while (left.length > 0) await left.splice(random.below(left.length), 1)[0]?.()
      await expect(ada.getByTestId('lesson-mistake')).toBeVisible()
      await expect(teacher.getByTestId('lesson')).toBeVisible()
    }
    await expect(teacher.getByTestId('class-button')).toContainText('2 students')
    await inClass(teacher)
    await expect(rows).toHaveText([/^Bo Needs help/, /^=Ada <b> Stuck/])
    await teacher.keyboard.press('Escape')
    await adaCluster.run(`kubectl set selector service ${app} app=${app}`)
    await adaCluster.untilStepDone()
  })

  await test.step('the class powers a worker off, and the teacher undoes it', async () => {
    const worker = teacherCluster.machine('worker-2')
    await inClass(teacher, 'Let the class break it')
    await expect(button(bo, /Power/)).toHaveText([/master-1/, /worker-1/, /worker-2/, /worker-3/])
    await button(bo, /Power off worker-2/).tap()
    await expect(ownVote).toContainText('1 of 2 voted')
    await expect(worker).toHaveAttribute('data-power', 'on')
    await button(teacher, 'Close vote').click()
    await expect(bo.getByTestId('ballot')).toContainText('the class powered off worker-2.')
    await expect(worker).toHaveAttribute('data-power', 'off')
    await button(teacher, 'Next round').click()
    await expect(button(ada, /Power on worker-2/)).toBeVisible()
    await button(teacher, 'Undo damage').click()
    await expect(ownVote).toHaveCount(0)
    await expect(worker).toHaveAttribute('data-power', 'on')
    await expect(bo.getByTestId('ballot')).toHaveCount(0)
  })

  await test.step("the class gets the teacher's cluster, and earlier work is kept", async () => {
    // `run` uses the page's newest engine, so the verifier's must have ended.
    await inClass(teacher, 'Show record')
    await expect(teacher.getByTestId('record')).toContainText('1 of 1 Verified')
    await teacher.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).click()
    await teacherCluster.run('kubectl create secret generic db --from-literal=password=a')
    await inClass(teacher, 'Bring everyone here…')
    await teacher.getByText('My cluster as it is now').click()
    await expect(teacher.getByTestId('brought')).toContainText('default/db')
    await expect(teacher.getByTestId('brought')).not.toContainText('private.yaml')
    await button(teacher, 'Bring everyone').click()
    await expect(ada.getByTestId('task')).toContainText("your teacher's cluster")
    await choose(ada, 'page-menu-toggle', 'runs')
    await expect(ada.getByRole('dialog')).toContainText('The pods are healthy')
  })

  await test.step('the result verifies, and a student is removed', async () => {
    await inClass(teacher, 'Remove Bo', 'Confirm removal of Bo', 'Show record')
    await expect(teacher.getByTestId('record')).toContainText(/=Ada <b>.*1 of 1 Verified.*Present/)
    await expect(bo.getByTestId('class-status')).toContainText('removed')
  })

  const secret = new URL(teacherLink).hash.replace(/.*=/, '')
  expect([...adaMessages, ...teacherMessages].join()).not.toContain(PRIVATE_TEXT)
  expect(adaMessages.join()).not.toContain(secret)
  await Promise.all([ada.close(), bo.close()])
})

test('the list shows who is in an example, and a late student skips one that is over @nightly', async ({
  page: teacher,
  browser,
  server,
}) => {
  const [ada, bo] = [await browser.newPage(), await browser.newPage()]
  const link = server.link('Students', hostname)
  const row = teacher.getByTestId('student').first()
  await new Playground(teacher).goto(server.link('Teacher', hostname), minimal)
  await join(ada, link, 'Ada')
  await expect(teacher.getByTestId('class')).toContainText('1 student joined')
  await teacher.keyboard.press('Escape')
  await openLesson(teacher, '#lesson=quorum', 'Quorum')
  await inClass(teacher, 'Bring everyone here…', 'Bring everyone')
  await ada.getByTestId('lesson-choice').first().click()
  await expect(ada.getByTestId('lesson')).toHaveAttribute('data-phase', 'doing')

  await teacher.evaluate(() => location.assign('#example=liveness'))
  await expect(teacher.getByTestId('example-panel')).toBeVisible()
  await inClass(teacher, 'Bring everyone here…', 'Bring everyone')
  await inClass(teacher)
  await expect(row).toContainText('Example: Liveness or readiness')

  // Opening a student's cluster interrupts the teacher's example.
  await row.getByRole('button', { name: /^Open cluster/ }).click()
  await expect(teacher.getByTestId('student-cluster')).toBeVisible()
  await expect(teacher.locator('[data-testid="pod"][data-name="live"]')).toBeVisible()

  await join(bo, link, 'Bo')
  await expect(bo.getByTestId('lesson')).toContainText('Lose the majority')
  await expect(bo.getByTestId('example-panel')).toHaveCount(0)
  await ada.getByTestId('leave-example').click()
  await expect(ada.getByTestId('lesson')).toHaveAttribute('data-phase', 'doing')

  // The example returns in front of the teacher's lesson, and is on offer again.
  await button(teacher, 'Return to my cluster').click()
  for (const page of [teacher, bo])
    await expect(page.getByTestId('example-panel')).toHaveAttribute('data-example', /liveness/)
  await teacher.getByTestId('leave-example').click()
  await expect(teacher.getByTestId('lesson')).toContainText('Lose the majority')
})
