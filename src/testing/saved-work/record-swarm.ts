// A teacher's two windows receive results and keep a file current, under random faults.
import { expect, vi } from 'vitest'
import { type Random, randomStream } from '../../sim/random'
import { ClassRecord } from '../../ui/app/class/record/class-record'
import { parseRecord, type RecordFile, serializeRecord } from '../../ui/app/class/record/entries'
import {
  contentHashOf,
  RecordBackup,
  type RecordFileHandle,
} from '../../ui/app/class/record/record-backup'
import { pick } from '../swarm/faults'
import { FaultyBrowser } from './faulty-browser'

const ACTION_COUNT = 60
const emptyFile: RecordFile = {
  classId: 'class',
  students: [],
  lessons: [],
  rules: [],
  results: [],
}
const idsIn = ({ results }: RecordFile) => results.map(({ id }) => id)

interface TeacherWindow {
  readonly record: ClassRecord
  readonly backup: RecordBackup
}

class RecordSwarm {
  readonly #browser = new FaultyBrowser()
  readonly #random: Random
  readonly #windows: TeacherWindow[] = []
  /** Every content that the file has had. The last is its present one. */
  readonly #versions = [emptyFile]
  #access: 'granted' | 'denied' | 'moved' = 'granted'
  /** The model: the results that were acknowledged or restored since the last erasure. */
  readonly #stored = new Set<string>()
  /** The results that a write has removed from the file. */
  readonly #overwritten: string[] = []
  #resultCount = 0

  readonly #handle = {
    queryPermission: async () => (this.#access === 'denied' ? 'denied' : 'granted'),
    getFile: async () => {
      if (this.#access === 'moved') throw new DOMException('Moved', 'NotFoundError')
      return new Blob([serializeRecord(this.#file)])
    },
    createWritable: async () => ({
      write: async (content: Blob) => {
        this.#browser.countWrite()
        const next = parseRecord(await content.text()) as RecordFile
        this.#overwritten.push(...idsIn(this.#file).filter((id) => !idsIn(next).includes(id)))
        this.#versions.push(next)
      },
      close() {},
    }),
  } as unknown as RecordFileHandle

  constructor(seed: number) {
    this.#random = randomStream(seed, 'record')
    // A real handle survives being stored.
    const clone = structuredClone
    vi.stubGlobal('structuredClone', (value?: { handle?: unknown }) =>
      value?.handle ? { ...value } : clone(value),
    )
  }

  get #file(): RecordFile {
    return this.#versions.at(-1)!
  }

  async run(log: string[]): Promise<void> {
    for (const index of [0, 1]) await this.#reload(index)
    for (let count = 0; count < ACTION_COUNT; count++) {
      const index = this.#random.below(2)
      const [name, act] = pick(this.#random, Object.entries(this.#actions(index)))
      log.push(`${name} ${index}`)
      await act()
      await this.#browser.idle()
      expect(this.#overwritten, 'SW3 the file lost results').toEqual([])
    }
    this.#repair()
    await this.#choose(this.#windows[0]!)
    expect(await this.#sync(this.#windows[0]!), 'SW1 the backup recovers').toBe(true)
    await this.#reload(1)
  }

  #actions(index: number): { readonly [name: string]: () => unknown } {
    const window = this.#windows[index]!
    const random = this.#random
    return {
      receive: () => this.#receive(window, `r${this.#resultCount++}`),
      receiveAgain: () => this.#receive(window, `r${random.below(this.#resultCount + 1)}`),
      choose: () => this.#choose(window),
      sync: () => this.#sync(window),
      reload: () => this.#reload(index),
      openOlderFile: () => this.#restore(window, pick(random, this.#versions)),
      putBackOlderFile: () => this.#versions.push(pick(random, this.#versions)),
      changeFile: () => {
        const added = { id: `r${this.#resultCount++}`, student: 'a', atMs: 0, text: 'work' }
        this.#versions.push({ ...this.#file, results: [...this.#file.results, added] })
      },
      erase: () => this.#erase(window),
      breakOrRepair: () => {
        this.#repair()
        if (random.chance(250)) this.#browser.writesLeft = 0
        if (random.chance(250)) this.#access = pick(random, ['denied', 'moved'] as const)
      },
      crash: async () => {
        this.#browser.writesLeft = random.below(3)
        await this.#receive(window, `r${this.#resultCount++}`)
        await window.backup.sync()
        this.#repair()
        await this.#reload(index)
      },
    }
  }

  #repair(): void {
    this.#browser.writesLeft = Number.POSITIVE_INFINITY
    this.#access = 'granted'
  }

  async #receive({ record }: TeacherWindow, id: string): Promise<void> {
    if ((await record.has('a', id)) || (await record.add('a', id, 'work'))) this.#stored.add(id)
    else expect(record.store.getState().error, 'SW1 a failed write is reported').toBeDefined()
  }

  async #restore({ record }: TeacherWindow, file: RecordFile): Promise<boolean> {
    const isAdded = await record.merge(file)
    if (isAdded) for (const id of idsIn(file)) this.#stored.add(id)
    return isAdded
  }

  async #choose(window: TeacherWindow): Promise<void> {
    if (this.#access !== 'moved' && (await this.#restore(window, this.#file)))
      await window.backup.choose(this.#handle, await this.#handle.getFile())
  }

  /** Returns whether the page calls the file current. */
  async #sync({ record, backup }: TeacherWindow): Promise<boolean> {
    await backup.sync()
    const { handle, problem, saved } = backup.store.getState()
    if (!handle || problem || saved?.revision !== contentHashOf(record)) return false
    expect(this.#missingIn(this.#file), 'SW1 a current file lacks results').toEqual([])
    return true
  }

  async #erase({ record }: TeacherWindow): Promise<void> {
    const count = this.#stored.size
    this.#browser.erase()
    this.#stored.clear()
    await this.#browser.idle()
    // The teacher may act before the window's next check.
    if (this.#random.chance(700)) return
    await record.refresh()
    expect(
      record.store.getState().erased.length,
      'SW2 the erasure is reported',
    ).toBeGreaterThanOrEqual(count)
  }

  async #reload(index: number): Promise<void> {
    const record = new ClassRecord(emptyFile.classId)
    this.#windows[index] = { record, backup: new RecordBackup(record) }
    await this.#browser.idle()
    expect(this.#missingIn(await record.toFile()), 'SW4 the database lacks results').toEqual([])
  }

  #missingIn(file: RecordFile): string[] {
    return [...this.#stored].filter((id) => !idsIn(file).includes(id))
  }
}

export const runRecordSwarm = (seed: number, log: string[]): Promise<void> =>
  new RecordSwarm(seed).run(log)
