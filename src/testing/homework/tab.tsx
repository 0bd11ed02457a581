// A student's browser, for tests. Each tab loads the page's modules again and has real engines. The tabs
// share `localStorage`, IndexedDB and locks. Only the tab in front acts, and clocks move only on request.
import './browser'
import { IDBFactory } from 'fake-indexeddb'
import { createRoot } from 'react-dom/client'
import { expect, vi } from 'vitest'
import * as extras from '#engine/cluster/extras'
import type { StartEngine } from '#hosts/worker/client'
import { Engine } from '#hosts/worker/engine'
import { waitForStep } from '#teaching/lessons/play/step'
import { serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, resultRows } from '#teaching/lessons/results/result-rows'
import type { Page } from '../../ui/session/owners/page'
import { LocksFixture } from '../../ui/session/runs/locks-fixture'
import '../fixtures/all-modules'

vi.mock('#hosts/worker/client', () => ({
  startEngine: ((spec, options) => startEngine(spec, options)) satisfies StartEngine,
}))
vi.mock('../../ui/app/shell', () => ({ AppShell: () => null }))
vi.mock('../../ui/session/runs/reliable-interval', () => ({ setReliableInterval: () => () => {} }))
vi.mock('../../ui/base/sharing/download', () => ({ downloadText: vi.fn() }))

export const until = <T,>(assertion: () => T) =>
  vi.waitFor(assertion, { timeout: 60_000, interval: 5 })

export const startEngine: StartEngine = (spec, { past } = {}) => {
  const loadExtras = async () => extras
  const lab = new Engine({ spec, past, speed: 0, loadExtras, onFailure: expect.fail })
  // As in a worker, captions are written from the start.
  lab.subscribeCaptions(() => {})
  const command = lab.command.bind(lab)
  lab.command = (all) =>
    command(all.map((one) => (one.type === 'speed' ? { ...one, speed: 0 } : one)))
  return { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
}

async function loadCode() {
  vi.resetModules()
  await import('../../ui/lessons/lesson-driver')
  return {
    ...(await import('../../ui/app/app')),
    ...(await import('../../ui/base/sharing/download')),
    ...(await import('../../ui/commands/dialog-state')),
    ...(await import('../../ui/lessons/homework/homework-dialog')),
    ...(await import('../../ui/lessons/homework/move-progress')),
    ...(await import('../../ui/lessons/homework/open-link')),
    ...(await import('../../ui/lessons/homework/own-result')),
    ...(await import('../../ui/lessons/exam/restoring')),
    ...(await import('../../ui/lessons/exam/sitting')),
    ...(await import('../../ui/lessons/progress')),
    ...(await import('../../ui/lessons/menu-entries')),
    ...(await import('../../ui/session/teaching/open-lesson')),
    ...(await import('../../ui/lessons/opening')),
    ...(await import('../../ui/lessons/lesson-actions')),
    ...(await import('../../ui/lessons/track-lesson')),
    ...(await import('../../ui/lessons/verdict')),
    ...(await import('../../ui/session/view/direction-state')),
    ...(await import('../../ui/session/view/presenter-mode')),
    ...(await import('../../ui/app/create-page')),
    ...(await import('../../ui/session/runs/switch-run')),
    ...(await import('../../ui/session/runs/persist-run')),
    ...(await import('../../ui/session/runs/tab-run')),
    ...(await import('../../ui/session/runs/rewind')),
  }
}

export const openTabs = new Set<HomeworkTab>()

/** Closes all tabs, and empties the browser's storage. */
export async function resetBrowser(): Promise<void> {
  for (const tab of openTabs) await tab.close()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  vi.stubGlobal('indexedDB', new IDBFactory())
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
  localStorage.clear()
  // The cluster that a new tab starts before it opens a lesson.
  localStorage.setItem('kubarium.spec', JSON.stringify({ masters: 1, workers: 1 }))
}

type TabStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>

function newTabStorage(): TabStorage {
  const items = new Map<string, string>()
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => items.set(key, text),
    removeItem: (key) => items.delete(key),
  }
}

export class HomeworkTab {
  readonly code: Awaited<ReturnType<typeof loadCode>>
  readonly page: Page
  readonly #storage: TabStorage
  readonly #root = createRoot(document.createElement('div'))

  private constructor(code: HomeworkTab['code'], storage: TabStorage) {
    this.code = code
    this.page = code.createPage({ startEngine })
    this.#storage = storage
  }

  /** Loads the page, and opens a lesson's link if there is one. */
  static async open(link?: string, storage = newTabStorage()): Promise<HomeworkTab> {
    vi.stubGlobal('sessionStorage', storage)
    const tab = new HomeworkTab(await loadCode(), storage)
    const { App, resolveRunStart, showRun, openRunSession } = tab.code
    const start = await resolveRunStart()
    showRun(start, openRunSession(tab.page, start))
    tab.#root.render(<App page={tab.page} />)
    openTabs.add(tab)
    if (link) await tab.follow(link)
    return tab
  }

  get lesson() {
    return this.code.lessonStore(this.page).getState().open!
  }

  get run() {
    return this.page.run
  }

  bringToFront(): void {
    vi.stubGlobal('sessionStorage', this.#storage)
    dispatchEvent(new Event('storage'))
  }

  /** Waits until the lesson shows the state of the tab's cluster, and stores that run. */
  async settle(): Promise<void> {
    await until(async () => {
      const { open, opening, failure } = this.code.lessonStore(this.page).getState()
      expect(opening ?? failure).toBeUndefined()
      expect(open?.session.id).toBe(this.run.present.id)
      expect(open?.status).toEqual((await this.run.present.engine.lab.state()).steps?.at(-1))
    })
    const written = new Promise((resolve) =>
      this.code.persistenceStatusStore(this.page).subscribe(resolve),
    )
    await Promise.all([this.code.flushRun(this.page), written])
  }

  async follow(link: string): Promise<void> {
    await this.code.openLessonLink(this.page, link)
    await this.settle()
  }

  async openStep(step: number): Promise<void> {
    await this.code.openStep(this.page, step)
    await this.settle()
  }

  async type(line: string): Promise<void> {
    await this.run.present.engine.lab.command([{ type: 'typeLine', session: 'student', line }])
    await this.settle()
  }

  async solve(line: string): Promise<void> {
    await this.type(line)
    expect((await waitForStep(this.run.present.engine.lab)).doneAt).toBeDefined()
    await this.settle()
  }

  /** Goes back to an earlier moment, and continues from there. */
  async continueFrom(time: number): Promise<void> {
    await this.code.goBack(this.run, time)
    await this.code.continueFromRewind(this.run)
    await this.settle()
  }

  async close(): Promise<void> {
    openTabs.delete(this)
    this.#root.unmount()
    this.page.close()
    this.code.releaseOtherRuns('')
    await until(async () => expect(await this.code.lockedRunIds()).not.toContain(this.run.start.id))
  }

  async reload(): Promise<HomeworkTab> {
    await this.close()
    const tab = await HomeworkTab.open(undefined, this.#storage)
    await tab.settle()
    return tab
  }

  async saveProgress(): Promise<string> {
    await this.code.saveProgress(this.page)
    return vi.mocked(this.code.downloadText).mock.lastCall![1]
  }

  openProgress(text: string): Promise<void> {
    return this.code.openProgress(this.page, new File([text], 'progress.json'))
  }

  menu() {
    return this.code.lessonMenu(this.lesson).flat()
  }

  stepsDoneInMenu(): readonly number[] {
    return this.menu().flatMap(({ label }, step) => (label.endsWith('(done)') ? step : []))
  }

  /** Saves the result, and verifies it as the teacher does. */
  async scores() {
    const { lesson } = this.lesson
    const text = serializeResult({ ...(await this.code.collectResult(this.lesson)), name: 'A' })
    const checked = await checkFile('', text, {
      lesson,
      engineVersion: this.code.ENGINE_VERSION,
      startEngine: (spec, past) => startEngine(spec, { past }),
    })
    const [row] = resultRows(lesson, [checked])
    expect(row?.reason).toBeUndefined()
    return row?.scores
  }

  async stepsDoneInResult(): Promise<readonly number[] | undefined> {
    return (await this.scores())?.steps.flatMap((outcome, step) => (outcome === 'done' ? step : []))
  }

  async expectEarned(steps: readonly number[]): Promise<void> {
    await until(() => expect(this.stepsDoneInMenu()).toEqual(steps))
    expect(await this.stepsDoneInResult()).toEqual(steps)
  }
}
