// @vitest-environment jsdom
// The fixtures are links and stored runs that the page wrote in each format. Never change or
// re-record them.
import 'fake-indexeddb/auto'
import { Blob } from 'node:buffer'
import fs from 'node:fs'
import path from 'node:path'
import { inflateRawSync } from 'node:zlib'
import { createStore, getMany, setMany } from 'idb-keyval'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { jsonEqual } from '#engine/std/json-equal'
import { Engine } from '#hosts/worker/engine'
import { SimulatedUser } from '../../testing/stored/user'
import { decodeRunHash } from '../runs/link'
import { readRun } from '../runs/run-files'
import { LocksFixture } from '../session/runs/locks-fixture'
import type { RunStart } from '../session/runs/run-start'
import { allRuns } from '../session/runs/storage'
import { claimStoredRun, withHistorySkipped } from '../session/runs/tab-run'

const readFixture = (file: string) =>
  fs.readFileSync(path.join(import.meta.dirname, 'testdata/stored', file), 'utf8')

beforeEach(() => {
  // jsdom's Blob has no `stream`, which decoding a link needs.
  vi.stubGlobal('Blob', Blob)
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

/**
 * Checks that a fixture is fully restored. Each was recorded after Apply, a shell command, and
 * powering off worker-2.
 */
async function expectFullyRestored({ spec, past }: RunStart): Promise<void> {
  const session = new Engine({ spec, past, speed: 0, onFailure: (reason) => expect.fail(reason) })
  await session.booted
  expect((await session.restoreReport())?.problems ?? []).toEqual([])
  const { machines } = await session.state()
  expect(machines.filter(({ power }) => power === 'off')).toMatchObject([{ id: 'worker-2' }])
  const line =
    'kubectl get deploy,svc -l "!component" -o name; kubectl get node -l disk=ssd -o name; cat notes.txt'
  const [result] = await session.command([{ type: 'typeLine', session: 'check', line }])
  const stdout = 'deployment.apps/web\nservice/web\nnode/worker-1\nhi\n'
  expect(result).toMatchObject({ typed: { stdout } })
  session.close()
}

it("keeps a copy's report, and still treats a run with a damaged report as a copy", async () => {
  const packed = readFixture('link-format-2.txt').replace('#run=1.', '')
  const run = JSON.parse(String(inflateRawSync(Buffer.from(packed, 'base64url'))))
  const open = (copy: unknown) => readRun('The file', JSON.stringify({ ...run, page: { copy } }))
  const copy = JSON.parse(readFixture('copy-report.json'))
  expect(await open(copy)).toMatchObject({ copy })
  expect(await open({ ...copy, replicas: [null] })).toMatchObject({ copy: { replicas: [] } })
  expect(await open(undefined)).toMatchObject({ copy: undefined })
})

describe.each([1, 2, 3])('format %i', (format) => {
  it('fully restores a link', async () => {
    const packed = readFixture(`link-format-${format}.txt`).replace('#run=1.', '')
    const start = await readRun(
      'The link',
      String(inflateRawSync(Buffer.from(packed, 'base64url'))),
    )
    if (typeof start === 'string') expect.fail(start)
    expect(start.note).toBe('Bring worker-2 back.')
    await expectFullyRestored(start)
  })

  it('fully restores a copy of a stored run, and leaves the original unchanged', async () => {
    const entries = Object.entries<object>(JSON.parse(readFixture(`runs-format-${format}.json`)))
    const [id = '', run] = entries.find(([key]) => !key.includes('/')) ?? []
    const store = createStore('kubarium', 'runs')
    await setMany([...entries, [id, { ...run, engine: 'an earlier one' }]], store)
    const keys = entries.map(([key]) => key)
    const before = await getMany(keys, store)

    const start = await claimStoredRun(id)
    if (!start) expect.fail('the run is gone')
    expect(start.id).not.toBe(id)
    await expectFullyRestored(start)
    expect(await getMany(keys, store)).toEqual(before)
  })
})

describe.each([
  ['a release and a controller', 'testdata/stored/50d60180', '01916c463bfc'],
  ['an app with calls', '../../testing/stored/testdata/719c7fdf', 'e5366a458396'],
  ['the demo and an added worker', '../../testing/stored/testdata/fb58020e', '6a17fb2383e9'],
  ['a healed app', '../../testing/stored/testdata/2caa2b19', '6ff6966ec33f'],
  ['a workshop on minikube', '../../testing/stored/testdata/6043a78a', '56614a241731'],
  ['an updated workshop in a cloud', '../../testing/stored/testdata/ddbf0ade0', 'eb3c19d863ba'],
  ['a stopped scheduler', '../../testing/stored/testdata/0d59c50be', '94aba6e972cd'],
  ['a namespace of a course', '../../testing/stored/testdata/a66e92f17', 'ff69208758f2'],
])('the saved run with %s', (_, directory, engine) => {
  const readSaved = (file: string) =>
    fs.readFileSync(path.join(import.meta.dirname, directory, file), 'utf8')
  const expected = JSON.parse(readSaved('expect.json'))
  /** The sample is restored, and not replayed, even while the engine is the one that recorded it. */
  const withOtherEngine = (text: string) => text.replaceAll(engine, 'an earlier one')

  /** A file, a link and the browser's storage may hold the same run, which is then restored once. */
  const restoredRuns: object[] = []

  async function expectWhole({ spec, past, note }: RunStart, source: string): Promise<void> {
    if (expected.taskIn?.includes(source) ?? true) expect(note).toBe(expected.task)
    if (restoredRuns.some((run) => jsonEqual(run, { spec, past }))) return
    restoredRuns.push({ spec, past })
    const session = new Engine({ spec, past, speed: 0, onFailure: (why) => expect.fail(why) })
    await session.booted
    expect((await session.restoreReport())?.problems).toEqual([])
    const { machines } = await session.state()
    expect(machines.filter(({ power }) => power === 'off')).toMatchObject([{ id: expected.off }])
    const user = new SimulatedUser(session)
    for (const [name, line, output] of expected.asked) {
      // That edit is only in its tab, until the page's terminal saves it before a command.
      if (name === 'app-file-edit') continue
      expect(await user.output(line), name).toBe(output)
    }
    session.close()
  }

  it.each([
    ['file', async () => readSaved('run.json')],
    ['link', () => decodeRunHash(readSaved('link.txt').trim())],
  ])('opens whole from its %s', async (source, read) => {
    const start = await readRun('The run', withOtherEngine((await read()) ?? ''))
    if (typeof start === 'string') expect.fail(start)
    expect(start.texts?.map(({ name }) => name)).toEqual(expect.arrayContaining(expected.tabs))
    for (const text of expected.tabTexts) expect(JSON.stringify(start.texts)).toContain(text)
    await expectWhole(start, source)
  })

  it("opens whole from the browser's storage", async () => {
    const saved = JSON.parse(withOtherEngine(readSaved('browser.json')))
    await setMany(saved.indexedDB[0].stores.runs, createStore('kubarium', 'runs'))
    const named = (await allRuns()).find(({ name }) => name === expected.runName)
    const start = await claimStoredRun(named?.id ?? '')
    if (!start) expect.fail('the run is gone')
    await expectWhole(start, 'browser')
  })
})

it('restores the Helm revisions in a link of format 2, without their history', async () => {
  const start = await readRun('The link', (await decodeRunHash(readFixture('link-2.txt'))) ?? '')
  if (typeof start === 'string') expect.fail(start)
  const { spec, past } = withHistorySkipped(start)
  const session = new Engine({ spec, past, speed: 0, onFailure: (reason) => expect.fail(reason) })
  await session.booted
  const line = 'helm history shop -o json | jq length; helm get values shop --revision 2 -o json'
  expect(await new SimulatedUser(session).output(line)).toBe('3\n{"podLabels":{"revision":"r2"}}')
  session.close()
})
