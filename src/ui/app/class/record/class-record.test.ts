// The pages' clients, outboxes and record, around a relay on loopback.
import 'fake-indexeddb/auto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createStore } from 'idb-keyval'
import { expect, it, vi } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { receiveResults } from '#teaching/live-class/receive-results'
import { eventually, TestRelay } from '../../../../testing/class/test-relay'
import sample from '../../testdata/record-1.json?raw'
import { ClassRecord } from './class-record'
import { type RecordFile, serializeRecord } from './entries'
import { gradesCsv } from './grades'
import { openOutbox } from './outbox'
import { parseRecord } from './parse-record'

const firstSeed = Number(process.env.KUBARIUM_SEED ?? 1)
const seeds = Array.from(
  { length: Number(process.env.KUBARIUM_CASES ?? 2) },
  (_, n) => firstSeed + n,
)

async function loadTeacher(relay: TestRelay) {
  const record = new ClassRecord(relay.credentials.code)
  await record.loaded
  const client = relay.loadTeacher()
  receiveResults(client, record, 50)
  return { client, record }
}

async function loadStudent(relay: TestRelay, name: string) {
  const client = relay.loadStudent(name)
  return {
    name,
    client,
    add: await openOutbox(client, createStore(relay.credentials.code + name, 'runs')),
  }
}

it.each(seeds)('CL17 holds after the random faults of seed %i', async (seed) => {
  const random = randomStream(seed, 'results')
  const relay = await TestRelay.start()
  const computers = await Promise.all(['Ada', 'Bo', 'Cy'].map((name) => loadStudent(relay, name)))
  const away = ['Di', 'Ed', 'Flo']
  const sent: string[] = []
  let teacher = await loadTeacher(relay)
  const reload = async (at: number, name = computers[at]!.name) => {
    computers[at]!.client.close()
    computers[at] = await loadStudent(relay, name)
  }
  const finishStep = (at: number) => {
    const { name, add } = computers[at]!
    // Students share ids, and a text has up to three parts.
    const id = String(sent.filter((one) => one.startsWith(name)).length)
    const text = name.padEnd(random.below(90_000))
    sent.push(`${name} ${id} ${name} ${text.length}`)
    return add(id, () => text)
  }
  const actions: readonly ((at: number) => unknown)[] = [
    finishStep,
    finishStep,
    reload,
    (at) => away.push(computers[at]!.name) && reload(at, away.shift()),
    () => [...relay.connections][random.below(4)]?.destroy(),
    async () => {
      teacher.client.close()
      teacher = await loadTeacher(relay)
    },
    () => (random.below(3) === 0 ? relay.kill() : relay.restart()),
  ]
  for (let step = 0; step < 120; step++) {
    await actions[random.below(actions.length)]!(random.below(computers.length))
    await sleep(random.below(30))
  }
  if (relay.isKilled) await relay.restart()
  for (const name of away) await loadStudent(relay, name)

  const students = () => teacher.client.store.getState().room.students
  await eventually(() => teacher.record.all('result').length).toBe(sent.length)
  await eventually(() => students().filter(({ state }) => state.result)).toEqual([])
  const stored = (await teacher.record.toFile()).results.map(({ student, id, text }) => {
    const owner = [...relay.memberships.values()].find(({ seat }) => seat?.id === student)
    return `${owner?.name} ${id} ${text.trim()} ${text.length}`
  })
  expect(stored.sort()).toEqual(sent.sort())
})

it('CL18 reports full storage, and acknowledges only once there is space', async () => {
  const relay = await TestRelay.start()
  const { client, record } = await loadTeacher(relay)
  const acknowledge = vi.spyOn(client, 'acknowledge')
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('Full', 'QuotaExceededError')
  })
  const stored = relay.loadStudent('Ada').sendResult('1', 'text')
  await eventually(() => put.mock.calls.length).toBeGreaterThan(1)
  put.mockRestore()
  expect(record.store.getState().error).toContain('storage is full')
  expect(acknowledge).not.toHaveBeenCalled()
  await stored
  expect([record.all('result').length, record.store.getState().error]).toEqual([1, undefined])
})

it("CL18 bounds one student's results", async () => {
  const record = new ClassRecord('flood')
  const result = { student: 'a', atMs: 0, text: '' }
  await record.write(
    [],
    Array.from({ length: 500 }, (_, id) => ({ ...result, id: `${id}` })),
  )
  expect([await record.add('a', 'x', ''), await record.add('b', 'x', '')]).toEqual([false, true])
})

it('merges a stored file once, as unverified, and keeps names as text', async () => {
  const record = new ClassRecord('file')
  const file = parseRecord(sample) as RecordFile
  await record.merge(file)
  const csv = gradesCsv(record)
  expect(csv).toContain(`"'=Ada <b>","Student 1","Present",,,"Waiting for replay"`)
  await record.merge({ ...file, students: file.students.map((one) => ({ ...one, name: 'Other' })) })
  expect(gradesCsv(record)).toBe(csv)
  expect(parseRecord(serializeRecord(await record.toFile()))).toEqual({
    ...file,
    classId: 'file',
    format: 2,
  })
  expect(parseRecord(sample.slice(0, -9))).toContain("isn't a whole record")
  expect(parseRecord(sample.replace('"days"', '"dais"'))).toContain('unknown field "dais"')
  await record.merge({ ...file, students: [{ ...file.students[0]!, id: 'twin' }] })
  expect(gradesCsv(record)).toContain('"Student 1 (twin)"')
})
