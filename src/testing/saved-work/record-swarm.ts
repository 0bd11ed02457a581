// A teacher's two browsers, one of them with two windows, keep one file current under random faults.
import { expect, vi } from 'vitest'
import { type Random, randomStream } from '#engine/sim/random'
import { openRules } from '#teaching/lessons/exam/class-rules'
import { ClassRecord } from '../../ui/app/class/record/class-record'
import { presentOn, type RecordEntry, type RecordFile } from '../../ui/app/class/record/entries'
import { contentHashOf, RecordBackup } from '../../ui/app/class/record/record-backup'
import { mergeFile } from '../../ui/app/class/record/rule-changes'
import { pick } from '../swarm/faults'
import { FaultyBrowser } from './faulty-browser'
import { emptyFile, factsIn, SharedRecordFile } from './shared-record-file'

const ACTION_COUNT = 80
/** The browser's profile that each window belongs to. */
const WINDOW_PROFILES = [0, 0, 1]
const STUDENTS = ['a', 'b']
const EXAMS = ['ckad', 'cka']

/** The model of one browser. */
interface Profile {
  /** The facts that were acknowledged or restored since the last erasure, and not replaced. */
  readonly stored: Set<string>
  /** The rules that the teacher has replaced here, which may therefore leave the file. */
  readonly revoked: Set<string>
}

interface TeacherWindow extends Profile {
  readonly record: ClassRecord
  readonly backup: RecordBackup
}

type Actions = { readonly [name: string]: () => unknown }

class RecordSwarm {
  readonly #browser = new FaultyBrowser()
  readonly #file = new SharedRecordFile(this.#browser)
  readonly #random: Random
  readonly #profiles = [0, 1].map((): Profile => ({ stored: new Set(), revoked: new Set() }))
  readonly #windows: TeacherWindow[] = []
  /** Numbers the results, days, lessons and rules, so that each is new. */
  #count = 0

  constructor(seed: number) {
    this.#random = randomStream(seed, 'record')
    // A real handle survives being stored.
    const clone = structuredClone
    vi.stubGlobal('structuredClone', (value?: { handle?: unknown }) =>
      value?.handle ? { ...value } : clone(value),
    )
  }

  async run(log: string[]): Promise<void> {
    for (const index of WINDOW_PROFILES.keys()) await this.#reload(index)
    for (const index of [0, 2]) await this.#choose(this.#focus(index))
    for (let count = 0; count < ACTION_COUNT; count++) {
      const index = this.#random.below(WINDOW_PROFILES.length)
      const window = this.#focus(index)
      const actions = { ...this.#teaching(window), ...this.#saving(window), ...this.#faults(index) }
      const [name, act] = pick(this.#random, Object.entries(actions))
      log.push(`${name} ${index}`)
      await act()
      // Otherwise the page's own timer would write, a few seconds later.
      if (this.#random.chance(500)) await this.#sync(this.#windows[index]!)
      await this.#browser.idle()
      expect(this.#file.lost, 'SW3 the file lost entries').toEqual([])
    }
    this.#repair()
    this.#file.duringWrite = undefined
    for (const index of [0, 2]) {
      await this.#choose(this.#focus(index))
      expect(await this.#sync(this.#focus(index)), 'SW1 the backup recovers').toBe(true)
      await this.#reload(index)
    }
    expect(this.#file.lost, 'SW3 the file lost entries').toEqual([])
  }

  #teaching(window: TeacherWindow): Actions {
    const random = this.#random
    const id = pick(random, STUDENTS)
    const newcomer = { kind: 'student', id, name: id, alias: id, days: [] } as const
    const student = window.record.find('student', id) ?? newcomer
    return {
      receive: () => this.#receive(window, this.#count++),
      receiveAgain: () => this.#receive(window, random.below(this.#count + 1)),
      attend: () => this.#write(window, presentOn(`d${this.#count++}`, student)),
      removeStudent: () => this.#write(window, { ...student, isRemoved: true }),
      bringLesson: () => {
        const lesson = { id: `l${this.#count++}`, title: '', text: '', atMs: 0 }
        return this.#write(window, { kind: 'lesson', ...lesson })
      },
      changeRules: () => {
        const rules = { ...openRules, round: ++this.#count }
        return this.#write(window, { kind: 'rules', id: pick(random, EXAMS), rules })
      },
    }
  }

  #saving(window: TeacherWindow): Actions {
    const file = this.#file
    const addResult = () => {
      const added = { id: `r${this.#count++}`, student: 'a', atMs: 0, text: 'work' }
      file.versions.push({ ...file.content, results: [...file.content.results, added] })
    }
    return {
      choose: () => this.#choose(window),
      openOlderFile: () => this.#restore(window, pick(this.#random, file.versions)),
      putBackOlderFile: () => file.versions.push(pick(this.#random, file.versions)),
      changeFileDuringWrite: () => {
        file.duringWrite = addResult
      },
    }
  }

  #faults(index: number): Actions {
    const window = this.#windows[index]!
    const random = this.#random
    return {
      reload: () => this.#reload(index),
      erase: () => this.#erase(window),
      eraseWhileClosed: async () => {
        this.#browser.erase()
        window.stored.clear()
        for (const [other, profile] of WINDOW_PROFILES.entries())
          if (profile === WINDOW_PROFILES[index]) await this.#reload(other)
        const { saved } = this.#windows[index]!.backup.store.getState()
        expect(saved, 'SW2 an erased record is called saved').toBeUndefined()
      },
      breakOrRepair: () => {
        this.#repair()
        if (random.chance(250)) this.#browser.writesLeft = 0
        if (random.chance(250)) this.#file.access = pick(random, ['denied', 'moved'] as const)
      },
      crash: async () => {
        this.#browser.writesLeft = random.below(3)
        await this.#receive(window, this.#count++)
        await window.backup.sync()
        this.#repair()
        await this.#reload(index)
      },
    }
  }

  #focus(index: number): TeacherWindow {
    this.#browser.switchProfile(WINDOW_PROFILES[index]!)
    return this.#windows[index]!
  }

  #repair(): void {
    this.#browser.writesLeft = Number.POSITIVE_INFINITY
    this.#file.access = 'granted'
  }

  async #receive({ record, stored }: TeacherWindow, number: number): Promise<void> {
    const id = `r${number}`
    if ((await record.has('a', id)) || (await record.add('a', id, 'work')))
      stored.add(`result a ${id}`)
    else expect(record.store.getState().error, 'SW1 a failed write is reported').toBeDefined()
  }

  /** Makes a change of the teacher's. New rules revoke the earlier ones. */
  async #write({ record, stored, revoked }: TeacherWindow, entry: RecordEntry): Promise<void> {
    // The page has then warned that it can't store the record.
    if (!(await record.refresh())) return
    const before = factsOf(record.find(entry.kind, entry.id))
    if (!(await record.write([entry]))) return
    for (const fact of before.filter(isRules)) {
      stored.delete(fact)
      revoked.add(fact)
    }
    for (const fact of factsOf(entry)) stored.add(fact)
  }

  /** Adds a file. Where its rules differ, the teacher takes them or keeps the record's. */
  async #restore(window: TeacherWindow, file: RecordFile): Promise<boolean> {
    const unconfirmed = await mergeFile(window.record, file)
    if (!unconfirmed) return false
    for (const fact of factsIn(file)) if (!isRules(fact)) window.stored.add(fact)
    for (const entry of unconfirmed) {
      window.revoked.add(factsOf(entry).find(isRules)!)
      if (this.#random.chance(500)) await this.#write(window, entry)
    }
    const missing = missingIn(await window.record.toFile(), window)
    expect(missing, "SW3 a file undid the teacher's change").toEqual([])
    return true
  }

  async #choose(window: TeacherWindow): Promise<void> {
    const { content, access } = this.#file
    if (access !== 'moved' && (await this.#restore(window, content)))
      await window.backup.choose(this.#file.handleFor(window.revoked), content)
    await this.#browser.idle()
  }

  /** Returns whether the page calls the file current. */
  async #sync(window: TeacherWindow): Promise<boolean> {
    const { record, backup } = window
    const { duringWrite } = this.#file
    await backup.sync()
    // A write that another one has overtaken is repeated a few seconds later.
    if (duringWrite) await backup.sync()
    await this.#browser.idle()
    const { handle, problem, saved } = backup.store.getState()
    if (!handle || problem || saved?.revision !== contentHashOf(record)) return false
    expect(missingIn(this.#file.content, window), 'SW1 a current file lacks entries').toEqual([])
    return true
  }

  async #erase({ record, stored }: TeacherWindow): Promise<void> {
    const count = [...stored].filter((fact) => fact.startsWith('result')).length
    this.#browser.erase()
    stored.clear()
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
    this.#focus(index)
    const record = new ClassRecord(emptyFile.classId)
    const profile = this.#profiles[WINDOW_PROFILES[index]!]!
    this.#windows[index] = { ...profile, record, backup: new RecordBackup(record) }
    await this.#browser.idle()
    expect(missingIn(await record.toFile(), profile), 'SW4 the database lacks entries').toEqual([])
  }
}

const isRules = (fact: string) => fact.startsWith('rules ')

function factsOf(entry: RecordEntry | undefined): string[] {
  if (entry?.kind === 'student') return factsIn({ students: [entry] })
  if (entry?.kind === 'lesson') return factsIn({ lessons: [entry] })
  return entry?.kind === 'rules' ? factsIn({ rules: [entry] }) : []
}

function missingIn(file: RecordFile, { stored }: Profile): string[] {
  const facts = new Set(factsIn(file))
  return [...stored].filter((fact) => !facts.has(fact))
}

export const runRecordSwarm = (seed: number, log: string[]): Promise<void> =>
  new RecordSwarm(seed).run(log)
