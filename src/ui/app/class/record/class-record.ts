// A class's record in IndexedDB. Each window has the entries in memory, but not the results' texts.
import {
  createStore as createDatabase,
  getMany,
  keys,
  promisifyRequest,
  setMany,
  type UseStore,
} from 'idb-keyval'
import { createStore } from 'zustand/vanilla'
import { jsonEqual } from '#engine/std/json-equal'
import type { ClassRules } from '#teaching/lessons/exam/class-rules'
import {
  isSuperseded,
  mergeStudent,
  type Received,
  type RecordEntry,
  type RecordFile,
  type ResultEntry,
  resultEntryOf,
  supersedes,
} from './entries'
import { migratedRules } from './parse-record'

/** These keep one student from filling the teacher's storage. The length is in characters. */
const STUDENT_RESULTS_MAX = 500
const STUDENT_LENGTH_MAX = 128 * 1024 * 1024
/** It sorts after the keys of all entries. */
const TEXT_PREFIX = 'text/'
const STORAGE_ERROR =
  "The record can't be stored, because this browser's storage is full or blocked. Free some space. Students keep their results until then."

type Identity = Pick<RecordEntry, 'kind' | 'id'> & { readonly student?: string }
type EntryOf<Kind> = Extract<RecordEntry, { kind: Kind }>

const keyOf = ({ kind, student = '', id }: Identity) => `${kind}/${student}/${id}`
const textKeyOf = ({ student, id }: Pick<Received, 'student' | 'id'>) =>
  `${TEXT_PREFIX}${student}/${id}`

interface RecordState {
  /** Undefined until they are read. */
  readonly entries?: ReadonlyMap<string, RecordEntry>
  /** The keys of the results whose runs the browser has erased. */
  readonly erased: readonly string[]
  readonly error?: string | undefined
}

export class ClassRecord {
  readonly store = createStore<RecordState>(() => ({ erased: [] }))
  readonly classId: string
  readonly loaded: Promise<boolean>
  readonly #database: UseStore
  readonly #windows: BroadcastChannel
  /** Reads and writes take turns, so that an older read never replaces a newer write in memory. */
  #queue: Promise<unknown> = Promise.resolve()

  constructor(classId: string) {
    const name = `kubarium-record-${classId}`
    this.classId = classId
    this.#database = createDatabase(name, 'record')
    this.#windows = new BroadcastChannel(name)
    this.loaded = this.refresh()
    this.#windows.onmessage = ({ data }) => {
      void this.#enqueue(async () => {
        if (!data.put) this.store.setState(data)
        else if (this.store.getState().entries) this.#apply(data.put, data.removed)
      })
    }
  }

  all<Kind extends RecordEntry['kind']>(kind: Kind): EntryOf<Kind>[] {
    const entries = [...(this.store.getState().entries?.values() ?? [])]
    return entries.filter((entry): entry is EntryOf<Kind> => entry.kind === kind)
  }

  find<Kind extends RecordEntry['kind']>(kind: Kind, id: string, student?: string) {
    return this.store.getState().entries?.get(keyOf({ kind, id, student })) as
      | EntryOf<Kind>
      | undefined
  }

  /** Undefined unless the teacher has set that exam. */
  rulesOf(id: string): ClassRules | undefined {
    return this.find('rules', id)?.rules
  }

  /** Whether the database has that result's text. False if it can't be read. */
  has(student: string, id: string): Promise<boolean> {
    return this.#database('readonly', (store) =>
      promisifyRequest(store.count(textKeyOf({ student, id }))),
    ).then(Boolean, () => false)
  }

  /** The results that hadn't lost a run at the latest `refresh`. */
  intactResults(): ResultEntry[] {
    const erased = new Set(this.store.getState().erased)
    return this.all('result').filter((result) => !erased.has(keyOf(result)))
  }

  /**
   * Compares memory with the database (SW4). It reads the entries that memory lacks, stores those
   * that the browser has erased, and updates `erased`. Returns false, and sets `error`, if that fails.
   */
  async refresh(): Promise<boolean> {
    try {
      await this.#enqueue(() => this.#refresh())
      return true
    } catch {
      this.#setError(STORAGE_ERROR)
      return false
    }
  }

  /** Returns false, and sets `error`, if the result isn't stored. */
  async add(student: string, id: string, text: string): Promise<boolean> {
    const own = this.intactResults().filter((result) => result.student === student)
    const length = own.reduce((sum, result) => sum + result.length, text.length)
    if (own.length < STUDENT_RESULTS_MAX && length <= STUDENT_LENGTH_MAX) {
      // An erased result keeps its time, which decides the order of an exam's attempts.
      const { atMs = Date.now() } = this.find('result', id, student) ?? {}
      return this.write([], [{ id, student, text, atMs }])
    }
    const error = `${this.find('student', student)?.alias} has sent too many results. Ask for result files instead.`
    this.#setError(error)
    return false
  }

  /** Writes in one transaction. Returns false, and sets `error`, if that fails. */
  async write(
    entries: readonly RecordEntry[],
    received: readonly Received[] = [],
    removed: readonly ResultEntry[] = [],
  ): Promise<boolean> {
    const known = this.store.getState().entries
    const changed = entries.filter((entry) => !jsonEqual(entry, known?.get(keyOf(entry))))
    const put = [...changed, ...received.map(resultEntryOf)]
    if (put.length === 0) return true
    try {
      await this.#enqueue(async () => {
        await this.#database('readwrite', (store) => {
          for (const result of received) store.put(result.text, textKeyOf(result))
          for (const entry of put) store.put(entry, keyOf(entry))
          for (const key of [...removed.map(keyOf), ...removed.map(textKeyOf)]) store.delete(key)
          return promisifyRequest(store.transaction)
        })
        this.#windows.postMessage({ put, removed })
        this.#apply(put, removed)
      })
    } catch {
      this.#setError(STORAGE_ERROR)
      return false
    }
    if (received.length > 0) this.#setError(undefined)
    if (this.store.getState().erased.length > 0) await this.refresh()
    return true
  }

  /** Leaves out the results that have been removed or erased. */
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
  async merge(file: RecordFile): Promise<boolean> {
    if (!(await this.refresh())) return false
    const isStored = await Promise.all(file.results.map(({ student, id }) => this.has(student, id)))
    const students = file.students.map((added) =>
      mergeStudent(this.find('student', added.id) ?? added, added),
    )
    // A rule of format 1 in a lesson would take effect at the next load, without a confirmation.
    const lessons = file.lessons
      .filter(({ id }) => !this.find('lesson', id))
      .map(({ allowsOneAttempt: _, ...lesson }) => lesson)
    const rules = file.rules.filter(({ id }) => !this.rulesOf(id))
    const intact = this.intactResults()
    const results = file.results.filter(
      (result, index) => !isStored[index] && !isSuperseded(result, intact),
    )
    return this.write([...students, ...lessons, ...rules], results)
  }

  #setError(error: string | undefined): void {
    this.store.setState({ error })
    this.#windows.postMessage({ error })
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(task)
    // The caller handles a failure.
    this.#queue = done.catch(() => {})
    return done
  }

  async #refresh(): Promise<void> {
    const stored = new Set(await keys<string>(this.#database))
    const { entries: known } = this.store.getState()
    const unknown = [...stored].filter((key) => key < TEXT_PREFIX && !known?.has(key))
    if (!known || unknown.length > 0) {
      const read = (await getMany<RecordEntry>(unknown, this.#database)).flatMap(
        (entry) => entry ?? [],
      )
      const migrated = read.flatMap((entry) =>
        entry.kind === 'lesson' ? migratedRules(entry) : [],
      )
      // Stored rules replace the migrated ones.
      this.#apply([...migrated.filter(({ id }) => !this.rulesOf(id)), ...read], [])
    }
    // A result without a run only reports that work has begun, and its entry still does.
    const results = this.all('result').filter(({ steps }) => steps)
    const hasText = (result: ResultEntry) => stored.has(textKeyOf(result))
    // Another window may just have removed a superseded result.
    const erased = results
      .filter((old) => !hasText(old) && !results.some((later) => supersedes(later, old)))
      .map(keyOf)
    if (!jsonEqual(erased, this.store.getState().erased)) this.store.setState({ erased })
    const missing = [...(known ?? [])].filter(([key]) => !stored.has(key))
    if (missing.length > 0) await setMany(missing, this.#database)
  }

  #apply(put: readonly RecordEntry[], removed: readonly RecordEntry[]): void {
    const entries = new Map(this.store.getState().entries)
    for (const entry of put) entries.set(keyOf(entry), entry)
    for (const entry of removed) entries.delete(keyOf(entry))
    this.store.setState({ entries })
  }
}
