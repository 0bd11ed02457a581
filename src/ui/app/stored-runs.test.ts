// @vitest-environment jsdom
// The fixtures are links and stored runs that the page wrote in each format. Never change or
// re-record them.
import 'fake-indexeddb/auto'
import fs from 'node:fs'
import path from 'node:path'
import { inflateRawSync } from 'node:zlib'
import { createStore, getMany, setMany } from 'idb-keyval'
import { beforeEach, describe, expect, it } from 'vitest'
import { Session } from '../../hosts/engine/session'
import { readRun } from '../runs/run-files'
import { LocksFixture } from '../session/runs/locks-fixture'
import { claimStoredRun, type RunStart } from '../session/runs/tab-run'

const readFixture = (file: string) =>
  fs.readFileSync(path.join(import.meta.dirname, 'testdata/stored', file), 'utf8')

beforeEach(() => {
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

/**
 * Checks that a fixture is fully restored. Each was recorded after Apply, a shell command, and
 * powering off worker-2.
 */
async function expectFullyRestored({ spec, past }: RunStart): Promise<void> {
  const session = new Session({ spec, past, speed: 0, onFailure: (reason) => expect.fail(reason) })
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
