// One browser tab with the page's real storage code, around a cluster that only records its inputs.
import { values } from 'idb-keyval'
import { vi } from 'vitest'
import type { Input } from '../../lab/runs/run'
import type { RunFile } from '../../lab/runs/run-file'
import type { LabState } from '../../lab/state'
import type { Page } from '../../ui/session/owners/page'
import { Run } from '../../ui/session/owners/run'
import { pageFixture, sessionFixture } from '../../ui/session/owners/session-fixture'
import type { RunStart } from '../../ui/session/runs/run-start'

/** More than pruning keeps. */
const ADDED_RUN_COUNT = 13

/** Each page load has its own modules. */
async function loadCode() {
  vi.resetModules()
  return {
    ...(await import('../../ui/editor/tabs/tab-storage')),
    ...(await import('../../ui/editor/tabs/tabs')),
    ...(await import('../../ui/lessons/progress')),
    ...(await import('../../ui/lessons/workshop/stored-files')),
    ...(await import('../../ui/session/runs/open-work')),
    ...(await import('../../ui/session/runs/persist-run')),
    ...(await import('../../ui/session/runs/proofs')),
    ...(await import('../../ui/session/runs/storage')),
    ...(await import('../../ui/session/runs/tab-run')),
  }
}

const marksIn = (value: unknown): string[] => JSON.stringify(value).match(/[a-z]+#\d+/g) ?? []

export class StudentTab {
  readonly #sessionItems = new Map<string, string>()
  #code!: Awaited<ReturnType<typeof loadCode>>
  #page!: Page
  /** The marks of this page load's work, apart from those of its run and its progress. */
  #pageMarks: string[] = []
  #inputs: Input[] = []

  /** The marks of the work that is open. */
  get marks(): string[] {
    const progress = this.#code.progressStore(this.#page).getState()
    return [...this.#pageMarks, ...marksIn([progress, this.#inputs, this.#page.run.start.workshop])]
  }

  get hasWarning(): boolean {
    const { failure } = this.#code.persistenceStatusStore(this.#page).getState()
    return failure !== undefined || this.#editor.unpersisted.length > 0
  }

  get reportsLoss(): boolean {
    return this.#code.lossStore(this.#page).getState().lost !== undefined
  }

  get #editor() {
    return this.#code.tabsStore(this.#page).getState()
  }

  /** Installs this tab's `sessionStorage`, and moves the clock, from which editor tabs get their ids. */
  focus(): void {
    vi.setSystemTime(Date.now() + 1)
    vi.stubGlobal('sessionStorage', {
      getItem: (key: string) => this.#sessionItems.get(key) ?? null,
      setItem: (key: string, value: string) => this.#sessionItems.set(key, value),
    })
  }

  close(): void {
    this.#page?.close()
    this.#code?.releaseOtherRuns('')
  }

  /** Loads the page. An earlier one ends without a chance to save. */
  async load(): Promise<void> {
    this.close()
    this.focus()
    this.#code = await loadCode()
    this.#page = pageFixture()
    this.#pageMarks = []
    const start = await this.#code.resolveRunStart()
    // The workshop's panel reports files that a crash has kept from being stored.
    const files = start.workshop && (await this.#code.loadFiles(this.#page, start.workshop.id))
    const workshop = start.workshop && { ...start.workshop, title: files?.name ?? '' }
    this.#show({ ...start, workshop })
    if (workshop) await this.#code.loadFiles(this.#page, workshop.id)
    await this.save()
  }

  async isRunStored(): Promise<boolean> {
    return (await this.#code.findRun(this.#page.run.start.id!)) !== undefined
  }

  save(): Promise<void> {
    return this.#code.flushRun(this.#page)
  }

  type(mark: number): void {
    const { id, text } = this.#editor.tabs[0]!
    this.#editor.edit(id, { text: `${text} text#${mark}` })
    this.#editor.persist(id)
    this.#pageMarks.push(`text#${mark}`)
  }

  /** As the terminal does. */
  writeFile(mark: number): void {
    const { name, text } = this.#editor.tabs[0]!
    this.#editor.write(name, `${text} file#${mark}`)
    this.#pageMarks.push(`file#${mark}`)
  }

  sendInput(mark: number): void {
    this.#inputs.push({ at: mark, request: { method: 'POST', path: `input#${mark}` } })
  }

  async earnStep(step: number): Promise<void> {
    const lessonId = `lesson-${step % 2}`
    await this.#code.putProof({ lessonId, step, revision: `proof#${step}`, run: {} as RunFile })
    this.#code.recordStep(this.#page, lessonId, step, { isDone: true, predictedIn: `step#${step}` })
    this.#pageMarks.push(`proof#${step}`)
  }

  async startWorkshop(mark: number, isScenario: boolean): Promise<void> {
    const [code, { start, present }] = [this.#code, this.#page.run]
    // A playground's run may be pruned unless it has a name.
    const isKept =
      start.workshop ||
      (await code.setRunName(start.id!, 'Mine').then(
        () => true,
        () => false,
      ))
    if (!isKept) return
    const title = `workshop#${mark}`
    const id = code.storeFiles(this.#page, {
      name: title,
      files: new Map([['README.md', new Uint8Array()]]),
      warnings: [],
    })
    const scenario = isScenario ? 'first' : undefined
    const workshop = { id, title, scenario, earlierTabs: [], page: 0, preparedAt: {} }
    present.close()
    this.#show({ spec: start.spec, id: await code.claimNewRunId(), workshop })
  }

  /** Stores the runs of many other tabs, and prunes as they would. */
  async addRuns(): Promise<void> {
    const run = { engine: '', spec: this.#page.run.start.spec, time: 0, pieces: 0, inputs: 0 }
    for (let count = 0; count < ADDED_RUN_COUNT; count++)
      await this.#code.putRun(
        { ...run, id: `other-${count}`, savedAtMs: Date.now() },
        { inputs: [] },
      )
    await this.#code.pruneOldRuns()
  }

  /** The marks that a new page would find. */
  async readStoredMarks(): Promise<ReadonlySet<string>> {
    const [code, page] = [this.#code, pageFixture()]
    const found: unknown[] = [code.readTabs(page), code.progressStore(page).getState()]
    for (const run of await code.allRuns()) {
      if (run.inputs > 0) found.push(await code.pastOf(run))
      if (run.workshop) found.push(await code.loadFiles(page, run.workshop.id))
    }
    found.push((await values(code.store())).filter((value) => value.lessonId))
    page.close()
    return new Set(marksIn(found))
  }

  #show(start: RunStart): void {
    const inputs = [...(start.past?.inputs ?? [])]
    const run = async (from: number) => ({ inputs: inputs.slice(from), time: inputs.length })
    const state = { activity: 'playing', machines: [] } as Partial<LabState> as LabState
    const engine = { lab: { run }, close() {} }
    this.#inputs = inputs
    this.#page.run = new Run(start, sessionFixture(state, { page: this.#page, engine }).session)
    this.#code.persistRun(this.#page.run)
  }
}
