// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { afterEach, expect, it, vi } from 'vitest'
import { sampleOf } from '../../tools/test-run/landing'
import * as backupClient from '../../ui/app/class/record/backup-client'
import { nextContent } from '../../ui/app/class/record/backup-content'
import { ClassRecord } from '../../ui/app/class/record/class-record'
import { type RecordFile, serializeRecord } from '../../ui/app/class/record/entries'
import { parseRecord } from '../../ui/app/class/record/parse-record'
import { runRecordSwarm } from './record-swarm'
import { runStudentSwarm } from './student-swarm'

vi.mock('../../ui/app/class/record/backup-client', async () => ({
  nextContentInWorker: (await import('../../ui/app/class/record/backup-content')).nextContent,
}))

const firstSeed = Number(process.env.KUBARIUM_SEED ?? 1)
const seeds = Array.from(
  { length: Number(process.env.KUBARIUM_CASES ?? 15) },
  (_, n) => firstSeed + n,
)

/** Node's own `Blob` reads its text at times that no seed decides. */
class TextBlob {
  readonly size: number
  readonly text: () => Promise<string>
  constructor(parts: string[]) {
    this.size = parts.join('').length
    this.text = async () => parts.join('')
  }
}

async function play(swarm: typeof runRecordSwarm, seed: number): Promise<void> {
  const log: string[] = []
  vi.useFakeTimers({
    now: 1e12,
    toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
  })
  vi.stubGlobal('Blob', TextBlob)
  try {
    await swarm(seed, log)
  } catch (cause) {
    throw new Error(`${cause}\nKUBARIUM_SEED=${seed}: ${log.join(', ')}`, { cause })
  } finally {
    vi.useRealTimers()
    vi.restoreAllMocks()
    vi.unstubAllGlobals()
  }
}

it.each(sampleOf(seeds, 4))("SW1–SW4 hold for a teacher's record with seed %i", (seed) =>
  play(runRecordSwarm, seed),
)

it.each(sampleOf(seeds, 4))("SW1–SW4 SW6 SW8–SW13 hold for a student's work with seed %i", (seed) =>
  play(runStudentSwarm, seed),
)

const mocked = new Set<string>()
afterEach(() => {
  for (const path of mocked) vi.doUnmock(path)
})

/** Replaces exports in the modules that a student's tab loads from now on. */
function replace(path: string, exports: object): void {
  mocked.add(path)
  vi.doMock(path, async (original) => ({ ...(await original<object>()), ...exports }))
}

/** Makes each backup overlook a part of its file, which `ignored` replaces. */
const overlook = (ignored: (old: RecordFile) => Partial<RecordFile>) => () =>
  vi.spyOn(backupClient, 'nextContentInWorker').mockImplementation(async (request) => {
    const old = parseRecord(await request.file.text()) as RecordFile
    const file = new Blob([serializeRecord({ ...old, ...ignored(old) })])
    return nextContent({ ...request, file })
  })
const overlookInStudents = (ignored: object) =>
  overlook(({ students }) => ({ students: students.map((one) => ({ ...one, ...ignored })) }))
const trustMemory = () =>
  vi.spyOn(ClassRecord.prototype, 'has').mockImplementation(async function (
    this: ClassRecord,
    student,
    id,
  ) {
    return this.find('result', id, student) !== undefined
  })

it.each([
  ['a restore that trusts memory', runRecordSwarm, trustMemory],
  ["a backup that drops its file's results", runRecordSwarm, overlook(() => ({ results: [] }))],
  ["a backup that drops its file's lessons", runRecordSwarm, overlook(() => ({ lessons: [] }))],
  ["a backup that drops its file's rules", runRecordSwarm, overlook(() => ({ rules: [] }))],
  ["a backup that drops its file's days", runRecordSwarm, overlookInStudents({ days: [] })],
  ['a backup that undoes a removal', runRecordSwarm, overlookInStudents({ isRemoved: undefined })],
  [
    "progress that overwrites another tab's",
    runStudentSwarm,
    () =>
      replace('../../ui/lessons/merge-progress', {
        mergeProgress: (_: object, own: object) => own,
      }),
  ],
  [
    'pruning that ignores workshops',
    runStudentSwarm,
    () => replace('../../ui/session/runs/workshop-progress', { workshopIdentity: () => '' }),
  ],
  [
    "open work that isn't stored again",
    runStudentSwarm,
    () => replace('../../ui/session/runs/open-work', { openWorkOf: () => new Set() }),
  ],
  [
    'a command that overwrites what was typed meanwhile',
    runStudentSwarm,
    () =>
      replace('../../engine/std/merge-edits', {
        mergeEdits: (_original: string, _user: string, command: string) => command,
      }),
  ],
  [
    'an example that drops its edits',
    runStudentSwarm,
    () => replace('../../ui/editor/tabs/example-tabs', { keepEdits() {} }),
  ],
])('catches %s', async (_name, swarm, plant) => {
  const search = async () => {
    for (let seed = 1; seed <= 100; seed++) {
      plant()
      await play(swarm, seed)
    }
  }
  await expect(search()).rejects.toThrow(/AssertionError: SW\d/)
})
