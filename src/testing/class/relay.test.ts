import { once } from 'node:events'
import { expect, it } from 'vitest'
import {
  GUESSES_BURST,
  MESSAGE_BYTES_MAX,
  MESSAGES_BURST,
  PART_LENGTH,
  PARTS_MAX,
  STUDENTS_MAX,
} from '#teaching/live-class/limits'
import { countVotes } from '#teaching/live-class/room'
import type { StudentClient } from '#teaching/live-class/student-client'
import type { TeacherClient } from '#teaching/live-class/teacher-client'
import { namesIn, poll, roomOf, startClass } from './start-class'
import { eventually, TestRelay } from './test-relay'

const state = (name: string) => ({ name, needsHelp: false, hasCluster: true, finished: [] })

const statusOf = (client: StudentClient | TeacherClient) => client.store.getState().status
const idOf = (client: StudentClient) => client.store.getState().membership.seat!.id

it("CL1 refuses a student's credentials as the secret, and the teacher's messages from a student", async () => {
  const { relay, ada, expectUndisturbed } = await startClass()
  const { code, seat } = ada.store.getState().membership
  for (const secret of [code, seat!.token, seat!.classId, '']) {
    expect(await (await relay.raw({ type: 'teach', secret })).refusal()).toBe('credentials')
  }
  for (const message of [
    { type: 'board', board: { poll } },
    { type: 'policy', removed: [idOf(ada)] },
    { type: 'note', student: idOf(ada), note: { alias: '', endsHelp: true } },
    { type: 'request', student: idOf(ada), file: 'f' },
    { type: 'teach', version: 1, secret: code },
  ]) {
    const page = await relay.rawStudent('mallory')
    page.send(message)
    expect(await page.refusal()).toBe('malformed')
  }
  await expectUndisturbed()
})

it("CL2 refuses another student's id, and gives a repeated join the same one", async () => {
  const { relay, ada, expectUndisturbed } = await startClass()
  const page = await relay.rawStudent('mallory')
  const { id, token } = await page.first('welcome')
  const forged = String(token).replace(String(id), idOf(ada))
  for (const token of [forged, idOf(ada), `${idOf(ada)}.`]) {
    expect(await (await relay.raw({ type: 'resume', token })).refusal()).toBe('credentials')
  }
  page.send({ type: 'state', state: state('Eve'), id: idOf(ada) })
  expect(await page.refusal()).toBe('malformed')
  expect((await (await relay.rawStudent(idOf(ada))).first('welcome')).id).not.toBe(idOf(ada))
  expect((await (await relay.rawStudent('mallory')).first('welcome')).id).toBe(id)
  await expectUndisturbed()
})

it('CL3 limits wrong codes, but not a token or the secret from the same address', async () => {
  const { relay, ada, teacher } = await startClass()
  const { code } = relay.credentials
  expect(code).toMatch(/^[\da-hjkmnp-tv-z]{8}$/)
  const typed = await relay.raw({ type: 'join', code: ` ${code.toUpperCase()}.`, key: 'typed' })
  await typed.first('welcome')
  const guess = async () => (await relay.raw({ type: 'join', code: 'wrong', key: 'k' })).refusal()
  expect(await guess()).toBe('credentials')
  const refusals = await Promise.all(Array.from({ length: 3 * GUESSES_BURST }, guess))
  expect(refusals).toContain('guessing')
  const { token } = ada.store.getState().membership.seat!
  await (await relay.raw({ type: 'resume', token })).first('welcome')
  await (await relay.raw({ type: 'teach', secret: relay.credentials.secret })).first('welcome')
  await eventually(() => [statusOf(ada), statusOf(teacher)]).toEqual(['replaced', 'replaced'])
})

it('CL4 keeps removed students and newcomers out, also after a restart', async () => {
  const { relay, teacher, ada } = await startClass()
  const bo = relay.loadStudent('Bo')
  await eventually(() => namesIn(teacher)).toEqual(['Ada', 'Bo'])
  teacher.setPolicy({ removed: [idOf(bo)], isClosed: true })
  await eventually(() => statusOf(bo)).toBe('removed')

  // Both get in before the teacher is back.
  teacher.close()
  await relay.restart()
  const [boAgain, cy] = [relay.loadStudent('Bo'), relay.loadStudent('Cy')]
  await eventually(() => [boAgain, cy].map(statusOf)).toEqual(['connected', 'connected'])
  const reloaded = relay.loadTeacher()
  await eventually(() => [ada, boAgain, cy].map(statusOf)).toEqual([
    'connected',
    'removed',
    'closed',
  ])
  await eventually(() => namesIn(reloaded)).toEqual(['Ada'])
  expect(roomOf(reloaded).students).toHaveLength(1)

  reloaded.setPolicy({ isClosed: false })
  await eventually(() => namesIn(reloaded)).toEqual(['Ada', 'Cy'])
})

it('CL5 lists a student with two tabs once', async () => {
  const { relay, teacher, ada } = await startClass()
  relay.loadStudent('Ada').update({ needsHelp: true })
  await eventually(() => statusOf(ada)).toBe('replaced')
  await eventually(() => roomOf(teacher).students).toMatchObject([
    { isOnline: true, state: { needsHelp: true } },
  ])
})

it("CL1 CL6 send a student neither the secret nor another student's data", async () => {
  const { relay, teacher } = await startClass()
  const watcher = await relay.rawStudent('watcher')
  const bo = relay.loadStudent('Bo', { readFile: async () => 'run of Bo', open: async () => {} })
  teacher.setBoard({ poll })
  await eventually(() => namesIn(teacher)).toContain('Bo')
  await eventually(() => bo.store.getState().board.poll).toEqual(poll)
  bo.vote(0)
  expect(await teacher.requestFile(idOf(bo))).toBe('run of Bo')
  teacher.setPolicy({ removed: [idOf(bo)] })
  teacher.bring({ id: 'd', title: 'There' }, 'lesson')
  await eventually(() => watcher.all('board').at(-1)).toHaveProperty('board.destination')
  watcher.send({ type: 'fetch', file: 'd' })
  await watcher.first('part')
  const types = watcher.received.map(({ type }) => type).filter((type) => type !== 'tick')
  expect(new Set(types)).toEqual(new Set(['welcome', 'board', 'part']))
  const secrets = [relay.credentials.secret, idOf(bo), 'Bo', 'Ada']
  expect(JSON.stringify(watcher.received)).not.toMatch(new RegExp(`\\b(${secrets.join('|')})\\b`))
})

it('CL7 counts no vote for another round or an unknown choice, and has no actions', async () => {
  const { relay, teacher, expectUndisturbed } = await startClass()
  for (const vote of [
    { poll: 'earlier', choice: 0 },
    { poll: poll.id, choice: 2 },
  ]) {
    const page = await relay.rawStudent(vote.poll)
    page.send({ type: 'state', state: { ...state('Eve'), vote } })
    page.send({ type: 'act', action: { verb: 'powerOff', target: 'worker-1' } })
    expect(await page.refusal()).toBe('malformed')
  }
  await eventually(() => roomOf(teacher).students).toHaveLength(3)
  await expectUndisturbed()
})

it('CL20 numbers students in the order of joining, across a removal and a restart', async () => {
  const { relay, teacher, ada } = await startClass()
  const bo = relay.loadStudent('Bo')
  await eventually(() => bo.store.getState().alias).toBe('Student 2')
  teacher.setPolicy({ removed: [idOf(ada)] })
  for (const client of [teacher, bo]) client.close()
  await relay.restart()
  const students = [relay.loadStudent('Cy'), relay.loadStudent('Bo')]
  relay.loadTeacher()
  await eventually(() => students.map(({ store }) => store.getState().alias)).toEqual([
    'Student 3',
    'Student 2',
  ])
})

it('CL22 clears the board and requests for help on exit, and keeps the room', async () => {
  const { relay, teacher, ada, expectUndisturbed } = await startClass()
  ada.update({ needsHelp: true })
  await expectUndisturbed()
  teacher.exit()
  await eventually(() => ada.store.getState().board).toEqual({})
  expect(ada.store.getState().membership.needsHelp).toBe(false)
  ada.close()
  await relay.restart()
  const next = relay.loadTeacher()
  await eventually(() => roomOf(next).students).toMatchObject([{ state: { name: 'Ada' } }])
})

it('CL8 passes only a requested file, from that student and within its limit', async () => {
  const relay = await TestRelay.start()
  const teacher = await relay.raw({ type: 'teach', secret: relay.credentials.secret })
  const [asked, other] = [await relay.rawStudent('asked'), await relay.rawStudent('other')]
  const part = (text: string) => ({ type: 'part', file: 'f', text, isLast: false })
  teacher.send({ type: 'request', student: (await asked.first('welcome')).id, file: 'f' })
  await asked.first('request')
  other.send(part('forged'))
  for (let count = 0; count < PARTS_MAX + 3 * MESSAGES_BURST; count++) asked.send(part('own'))
  expect(await asked.refusal()).toBe('flood')
  await eventually(() => teacher.all('part')).toEqual(Array(PARTS_MAX).fill(part('own')))

  teacher.send({ type: 'part', file: 'd', text: 'lesson', isLast: true })
  teacher.send({ type: 'board', board: { destination: { id: 'd', title: 'There' } } })
  await eventually(() => other.all('board')).toHaveLength(2)
  for (const file of ['d', 'd', 'f']) other.send({ type: 'fetch', file })
  other.send({ type: 'unknown' })
  await other.refusal()
  expect(other.all('part')).toHaveLength(1)
})

it('CL8 carries a long file whole, and none from a page that is offline', async () => {
  const { relay, teacher, ada } = await startClass()
  const text = `"${'😀\0'.repeat(2 * PART_LENGTH)}`
  const opened: string[] = []
  const open = async (file: string) => void opened.push(file)
  const bo = relay.loadStudent('Bo', { readFile: async () => text, open })
  await eventually(() => namesIn(teacher)).toContain('Bo')
  expect(await teacher.requestFile(idOf(bo))).toBe(text)
  teacher.bring({ id: 'd', title: 'There' }, text)
  await eventually(() => opened).toEqual([text])
  ada.close()
  expect(await teacher.requestFile(idOf(ada))).toBeUndefined()
})

it('CL9 CL12 count each vote of a full class once, and refuse one more student', async () => {
  const relay = await TestRelay.start()
  const teacher = relay.loadTeacher()
  teacher.setBoard({ poll })
  const students = Array.from({ length: STUDENTS_MAX }, (_, n) => relay.loadStudent(`${n}`))
  await eventually(() => students.every(({ store }) => store.getState().board.poll)).toBe(true)
  for (const [n, student] of students.entries()) {
    for (const choice of [0, 0, n % 2]) student.vote(choice)
  }
  const half = STUDENTS_MAX / 2
  await eventually(() => countVotes(roomOf(teacher), poll)).toEqual([half, half])
  const late = relay.loadStudent('late')
  await eventually(() => statusOf(late)).toBe('full')
  students[0]!.close()
  await eventually(() => namesIn(teacher)).toContain('late')
  expect(countVotes(roomOf(teacher), poll)).toEqual([half, half])
})

it("CL11 refuses another site's page, and accepts its own behind a proxy", async () => {
  const { relay, expectUndisturbed } = await startClass()
  const handshake = (origin: string, headers = {}) =>
    once(relay.openSocket({ origin, headers }), 'open').then(
      () => 'open',
      ({ message }) => message,
    )
  for (const origin of ['http://other.test', 'null', 'http://127.0.0.1:1']) {
    expect(await handshake(origin)).toContain('403')
  }
  expect(await handshake('https://school.test', { host: 'School.test:443' })).toBe('open')
  expect(await handshake('https://school.test', { host: 'school.test:8443' })).toContain('403')
  expect(
    await handshake('https://school.test', { 'x-forwarded-host': 'school.test, inner:80' }),
  ).toBe('open')
  expect(await handshake(`http://${relay.host}`)).toBe('open')
  expect(await handshake('https://school.test:8443', { host: 'school.test' })).toBe('open')
  expect(await handshake('https://school.test', { 'x-forwarded-host': 'school.test' })).toBe('open')
  await expectUndisturbed()
})

it('CL11 refuses bad messages and a flood, and disturbs no other page', async () => {
  const { relay, expectUndisturbed } = await startClass()
  expect(await (await relay.raw({ type: 'later', version: 0 })).refusal()).toBe('version')
  expect(await (await relay.raw({ type: 'join' })).refusal()).toBe('malformed')
  for (const message of [
    '{"type":',
    'null',
    '['.repeat(100_000),
    { type: 'constructor' },
    { type: 'state', state: state('x'.repeat(41)) },
    { type: 'state', state: { ...state('Eve'), vote: { poll: 'p', choice: -1 } } },
  ]) {
    const page = await relay.rawStudent('mallory')
    page.send(message)
    expect(await page.refusal()).toBe('malformed')
  }
  const large = await relay.rawStudent('large')
  large.send('x'.repeat(MESSAGE_BYTES_MAX + 1))
  await eventually(() => large.closeCode).toBe(1009)
  const flood = await relay.rawStudent('flood')
  for (let count = 0; count < 5000; count++) flood.send({ type: 'state', state: state('Flood') })
  await expectUndisturbed()
  expect(await flood.refusal()).toBe('flood')
})

it("CL12 drops a page that doesn't read", async () => {
  const relay = await TestRelay.start(MESSAGE_BYTES_MAX)
  const teacher = await relay.raw({ type: 'teach', secret: relay.credentials.secret })
  const slow = await relay.rawStudent('slow')
  slow.send({ type: 'state', state: state('Slow') })
  await teacher.first('students')
  slow.socket.pause()
  // The kernel's buffers take the first megabytes.
  const part = JSON.stringify({
    type: 'part',
    file: 'd',
    text: 'x'.repeat(PART_LENGTH),
    isLast: false,
  })
  for (let count = 1; count < PARTS_MAX; count++) teacher.send(part)
  teacher.send({ type: 'part', file: 'd', text: '', isLast: true })
  teacher.send({ type: 'request', student: 'none', file: 'f' })
  await teacher.first('part')
  slow.send({ type: 'fetch', file: 'd' })
  await eventually(() => teacher.all('students').at(-1)?.students).toMatchObject([
    { isOnline: false },
  ])
  expect(teacher.closeCode).toBeUndefined()
})

it('CL11 accepts a ping, and refuses a flood of them', async () => {
  const page = await (await TestRelay.start()).rawStudent('key')
  for (let count = 0; count < 2; count++)
    await new Promise((resolve) => page.socket.once('pong', resolve).ping())
  expect(page.all('refused')).toEqual([])
  for (let count = 0; count < 1000; count++) page.socket.ping()
  expect(await page.refusal()).toBe('flood')
})

it('CL15 counts only the latest vote of a browser', async () => {
  const { relay, teacher } = await startClass()
  for (const [name, browser, choice, atMs] of [
    ['Bo', 'a', 1, Date.UTC(2030)],
    ['Cy', 'a', 0, 1],
    ['Di', 'b', 1, 1],
  ] as const) {
    relay.loadStudent(name).update({ vote: { poll: poll.id, choice, from: { browser, atMs } } })
  }
  await eventually(() => namesIn(teacher)).toHaveLength(4)
  expect(countVotes(roomOf(teacher), poll)).toEqual([0, 2])
})
