// One browser tab with the page's real storage code, around a cluster that only records its inputs.
import { values } from 'idb-keyval'
import { vi } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunInput } from '#engine/lab/runs/run'
import type { RunFile } from '#engine/lab/runs/run-file'
import type { LabState } from '#engine/lab/state'
import type { TabsSnapshot } from '../../ui/session/owners/features'
import type { Page } from '../../ui/session/owners/page'
import { Run } from '../../ui/session/owners/run'
import type { Session } from '../../ui/session/owners/session'
import { pageFixture, sessionFixture } from '../../ui/session/owners/session-fixture'
import type { RunStart } from '../../ui/session/runs/run-start'
import { homeOf, inspectHome, type ReadFilesRequest } from './home-files'
import { loadCode, type PageCode } from './page-code'
import { marksIn, StudentEditing } from './student-editing'

/** More than pruning keeps. */
const ADDED_RUN_COUNT = 13

/** Each workshop has one file, in a directory of its own. */
const fileOf = (title: string): string => `${title.replace('#', '-')}/web.yaml`

export class StudentTab {
  readonly #sessionItems = new Map<string, string>()
  #code!: PageCode
  #page!: Page
  /** The marks of this page load's proofs. */
  #pageMarks: string[] = []
  #inputs: RunInput[] = []
  #editing!: StudentEditing
  /** The tabs from before a lesson's step, which a reload keeps. Undefined outside such a step. */
  #wayBack: TabsSnapshot | undefined

  /** The marks of the work that is open. */
  get marks(): string[] {
    const progress = this.#code.progressStore(this.#page).getState()
    const { marks, draftMarks } = this.#editing
    return [
      ...this.#pageMarks,
      ...marks,
      ...draftMarks,
      ...marksIn([progress, this.#inputs, this.#page.run.start.workshop]),
    ]
  }

  /** The title of the open workshop. Undefined in the playground. */
  get workshop(): string | undefined {
    return this.#page.run.start.workshop?.title
  }

  get hasWarning(): boolean {
    const { failure } = this.#code.persistenceStatusStore(this.#page).getState()
    const { unstored } = this.#code.unstoredClosedStore(this.#page).getState()
    return failure !== undefined || this.#editor.unpersisted.length + unstored.size > 0
  }

  get reportsLoss(): boolean {
    return this.#code.lossStore(this.#page).getState().lost !== undefined
  }

  get editing(): StudentEditing {
    return this.#editing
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

  /** Closes the browser tab, and opens the page in a new one. */
  async reopen(): Promise<void> {
    this.#sessionItems.clear()
    this.#wayBack = undefined
    await this.load()
  }

  /** Loads the page. An earlier one ends without a chance to save. */
  async load(): Promise<void> {
    this.close()
    this.focus()
    this.#code = await loadCode()
    this.#page = pageFixture({
      createFeatures: (page) => ({ editor: this.#code.createEditor(page) }),
    })
    this.#pageMarks = []
    this.#editing = new StudentEditing(this.#code, this.#page)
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

  /** Opens the workshop's file from its page, and types. */
  async editWorkshopFile(mark: number): Promise<void> {
    if (!this.workshop) return
    await this.#code.openFile(this.#page.run.present, fileOf(this.workshop))
    const { id, text } = this.#code.activeTab(this.#editor)
    this.#editor.edit(id, { text: `${text} edit#${mark}` })
    this.#editor.persist(id)
    this.#editing.marks.push(`edit#${mark}`)
  }

  /** The marks that `cat` prints for the workshop's file. The tabs are saved before each command. */
  async printWorkshopFile(): Promise<string[]> {
    if (!this.workshop) return []
    await this.#code.saveTabs(this.#page.run.present)
    return marksIn(this.#readFile(fileOf(this.workshop)))
  }

  /** Continues from "Open workshop…". False if the run is gone, or open in another tab. */
  async continueWorkshop(title: string): Promise<boolean> {
    const [code, page, left] = [this.#code, this.#page, this.#page.run]
    if (!(await this.#keepRun())) return false
    code.postponedRunStore(page).setState({ openFirstRun: (start) => this.#openSession(start) })
    await code.continueWorkshop(page, (progress) => progress.title === title)
    if (page.run === left) return false
    code.persistRun(page.run)
    await code.loadFiles(page, page.run.start.workshop!.id)
    await page.editor.freeTabNames()
    return true
  }

  /** The step uses the playground's run, because only its effect on the tabs matters here. */
  openStepOrGoBack(mark: number): void {
    const wayBack = this.#wayBack
    this.#wayBack = undefined
    if (this.workshop) return
    if (wayBack) this.#editing.goBack(wayBack)
    else this.#wayBack = this.#editing.openStep(mark)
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
    if (!(await this.#keepRun())) return
    const title = `workshop#${mark}`
    const id = code.storeFiles(this.#page, {
      name: title,
      files: new Map([['README.md', new Uint8Array()]]),
      warnings: [],
    })
    const scenario = isScenario ? 'first' : undefined
    const earlierTabs = this.#page.editor.tabVersions()
    const workshop = {
      id,
      title,
      scenario,
      startId: `${mark}`,
      earlierTabs,
      page: 0,
      preparedAt: {},
    }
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
    const found: unknown[] = [
      code.readTabs(page),
      code.closedTabs(page),
      code.progressStore(page).getState(),
    ]
    for (const run of await code.allRuns()) {
      if (run.inputs > 0) found.push(await code.pastOf(run))
      if (run.workshop) found.push(await code.loadFiles(page, run.workshop.id))
    }
    found.push((await values(code.store())).filter((value) => value.lessonId))
    page.close()
    return new Set(marksIn(found))
  }

  /** A playground's run may be pruned unless it has a name. False if storage fails. */
  async #keepRun(): Promise<boolean> {
    const { id, workshop } = this.#page.run.start
    if (workshop) return true
    return this.#code.setRunName(id!, 'Mine').then(
      () => true,
      () => false,
    )
  }

  /** Undefined if the run has no such file. */
  #readFile(path: string): string | undefined {
    const original = this.workshop && path === fileOf(this.workshop) ? 'original' : undefined
    return homeOf(this.#inputs).get(path) ?? original
  }

  #show(start: RunStart): void {
    this.#page.run = new Run(start, this.#openSession(start))
    this.#code.persistRun(this.#page.run)
  }

  #openSession(start: RunStart): Session {
    const inputs = [...(start.past?.inputs ?? [])]
    const run = async (from: number) => ({ inputs: inputs.slice(from), time: inputs.length })
    const state = { activity: 'playing', machines: [] } as Partial<LabState> as LabState
    const command = async (commands: readonly LabCommand[]) => {
      inputs.push(...commands.map((command) => ({ at: inputs.length, command })))
      return commands.map(() => ({ ok: true }))
    }
    const inspect = async (request: ReadFilesRequest) => {
      if (request.kind !== 'fileText') return inspectHome(homeOf(inputs), request)
      const text = this.#readFile(request.path)
      return text === undefined ? undefined : { kind: 'fileText', text }
    }
    const engine = { lab: { run, command, inspect }, close() {} }
    this.#inputs = inputs
    // The fixture shows its session in a run of its own.
    const shown = this.#page.run
    const { session } = sessionFixture(state, { page: this.#page, engine })
    this.#page.run = shown
    return session
  }
}
