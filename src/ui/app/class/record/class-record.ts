// A class's record in IndexedDB. Each window has the entries in memory, but not the results' texts.
import { createStore as createDatabase, getMany, promisifyRequest, type UseStore } from 'idb-keyval'
import { createStore } from 'zustand/vanilla'
import type { ClassRules } from '../../../../lessons/exam/class-rules'
import { jsonEqual } from '../../../../std/json-equal'
import {
  type Entry,
  migratedRules,
  type Received,
  type RecordFile,
  type ResultEntry,
  resultEntryOf,
} from './entries'

/** These keep one student from filling the teacher's storage. The length is in characters. */
const STUDENT_RESULTS_MAX = 500
const STUDENT_LENGTH_MAX = 128 * 1024 * 1024
/** It sorts after the keys of all entries. */
const TEXT_PREFIX = 'text/'
const STORAGE_ERROR =
  "The record can't be stored, because this browser's storage is full or blocked. Free some space. Students keep their results until then."

type Identity = Pick<Entry, 'kind' | 'id'> & { readonly student?: string }
type EntryOf<Kind> = Extract<Entry, { kind: Kind }>

const keyOf = ({ kind, student = '', id }: Identity) => `${kind}/${student}/${id}`
const textKeyOf = ({ student, id }: Omit<Received, 'text'>) => `${TEXT_PREFIX}${student}/${id}`

interface RecordState {
  /** Undefined until they are read. */
  readonly entries?: ReadonlyMap<string, Entry>
  readonly error?: string | undefined
}

export class ClassRecord {
  readonly store = createStore<RecordState>(() => ({}))
  readonly classId: string
  readonly loaded: Promise<void>
  readonly #database: UseStore
  readonly #windows: BroadcastChannel

  constructor(classId: string) {
    const name = `kubarium-record-${classId}`
    this.classId = classId
    this.#database = createDatabase(name, 'record')
    this.#windows = new BroadcastChannel(name)
    this.loaded = this.#load().catch(() => this.store.setState({ error: STORAGE_ERROR }))
    this.#windows.onmessage = ({ data }) =>
      this.loaded.then(() =>
        data.put ? this.#apply(data.put, data.removed) : this.store.setState(data),
      )
  }

  all<Kind extends Entry['kind']>(kind: Kind): EntryOf<Kind>[] {
    const entries = [...(this.store.getState().entries?.values() ?? [])]
    return entries.filter((entry): entry is EntryOf<Kind> => entry.kind === kind)
  }

  find<Kind extends Entry['kind']>(kind: Kind, id: string, student?: string) {
    return this.store.getState().entries?.get(keyOf({ kind, id, student })) as
      | EntryOf<Kind>
      | undefined
  }

  /** Undefined unless the teacher has set that exam. */
  rulesOf(id: string): ClassRules | undefined {
    return this.find('rules', id)?.rules
  }

  has(student: string, id: string): boolean {
    return this.find('result', id, student) !== undefined
  }

  /** Returns false, and sets `error`, if the result isn't stored. */
  async add(student: string, id: string, text: string): Promise<boolean> {
    const own = this.all('result').filter((result) => result.student === student)
    const length = own.reduce((sum, result) => sum + result.length, text.length)
    if (own.length < STUDENT_RESULTS_MAX && length <= STUDENT_LENGTH_MAX) {
      return this.write([], [{ id, student, text, atMs: Date.now() }])
    }
    const error = `${this.find('student', student)?.alias} has sent too many results. Ask for result files instead.`
    this.#setError(error)
    return false
  }

  /** Writes in one transaction. Returns false, and sets `error`, if that fails. */
  async write(
    entries: readonly Entry[],
    received: readonly Received[] = [],
    removed: readonly ResultEntry[] = [],
  ): Promise<boolean> {
    const known = this.store.getState().entries
    const put = [...entries, ...received.map(resultEntryOf)].filter(
      (entry) => !jsonEqual(entry, known?.get(keyOf(entry))),
    )
    if (put.length === 0) return true
    try {
      await this.#database('readwrite', (store) => {
        for (const result of received) store.put(result.text, textKeyOf(result))
        for (const entry of put) store.put(entry, keyOf(entry))
        for (const key of [...removed.map(keyOf), ...removed.map(textKeyOf)]) store.delete(key)
        return promisifyRequest(store.transaction)
      })
    } catch {
      this.#setError(STORAGE_ERROR)
      return false
    }
    if (received.length > 0) this.#setError(undefined)
    this.#windows.postMessage({ put, removed })
    this.#apply(put, removed)
    return true
  }

  /** Leaves out the results that have been removed meanwhile. */
  async read(results: readonly ResultEntry[]): Promise<Received[]> {
    const texts = await getMany<string>(results.map(textKeyOf), this.#database)
    return results.flatMap(({ id, student, atMs }, index) =>
      texts[index] === undefined ? [] : { id, student, atMs, text: texts[index] },
    )
  }

  async toFile(): Promise<RecordFile> {
    const file = {
      classId: this.classId,
      students: this.all('student'),
      lessons: this.all('lesson'),
      rules: this.all('rules'),
    }
    return { ...file, results: await this.read(this.all('result')) }
  }

  /** Adds what this record lacks. Its own names, lessons, rules and checks stay. */
  merge(file: RecordFile): Promise<boolean> {
    const students = file.students.map((added) => {
      const own = this.find('student', added.id) ?? added
      return { ...own, days: [...new Set([...own.days, ...added.days])] }
    })
    // A rule of format 1 in a lesson would take effect at the next load, without a confirmation.
    const lessons = file.lessons
      .filter(({ id }) => !this.find('lesson', id))
      .map(({ allowsOneAttempt: _, ...lesson }) => lesson)
    const rules = file.rules.filter(({ id }) => !this.rulesOf(id))
    const results = file.results.filter(({ student, id }) => !this.has(student, id))
    return this.write([...students, ...lessons, ...rules], results)
  }

  #setError(error: string | undefined): void {
    this.store.setState({ error })
    this.#windows.postMessage({ error })
  }

  async #load(): Promise<void> {
    const range = IDBKeyRange.upperBound(TEXT_PREFIX)
    const stored = await this.#database('readonly', (all) =>
      promisifyRequest<Entry[]>(all.getAll(range)),
    )
    const migrated = stored.flatMap((entry) =>
      entry.kind === 'lesson' ? migratedRules(entry) : [],
    )
    // Stored rules replace the migrated ones.
    this.#apply([...migrated, ...stored], [])
  }

  #apply(put: readonly Entry[], removed: readonly Entry[]): void {
    const entries = new Map(this.store.getState().entries)
    for (const entry of put) entries.set(keyOf(entry), entry)
    for (const entry of removed) entries.delete(keyOf(entry))
    this.store.setState({ entries })
  }
}
