// Loads and unloads the page, as `ui/main.ts` and the browser do. One page is open at a time.
import { promisifyRequest } from 'idb-keyval'
import { createRoot, type Root } from 'react-dom/client'
import { expect } from 'vitest'
import * as extras from '#engine/cluster/extras'
import type { StartEngine } from '#hosts/worker/client'
import { Engine } from '#hosts/worker/engine'
import { App } from '../../ui/app/app'
import { createPage } from '../../ui/app/create-page'
import { loadScheduleOf } from '../../ui/session/engine/load-schedule'
import { openSession } from '../../ui/session/open-session'
import type { Page } from '../../ui/session/owners/page'
import type { RunStart } from '../../ui/session/runs/run-start'
import { showRun } from '../../ui/session/runs/switch-run'
import { releaseOtherRuns, resolveRunStart } from '../../ui/session/runs/tab-run'
import { frameMs, passPageTime } from './page-time'
import '../fixtures/all-modules'

/** Page time for the boot, the first lists, and the nested lazy components. */
export const loadMs = 1500

/** The engines that the open page has started, oldest first. */
export const engines: Engine[] = []
let open: { readonly page: Page; readonly root: Root } | undefined

/** The engine that the next page gets, in place of a new one. */
let adopted: Engine | undefined

const startEngine: StartEngine = (spec, { past, speed = 0 } = {}) => {
  const loadExtras = async () => extras
  const lab = adopted ?? new Engine({ spec, past, speed, loadExtras, onFailure: expect.fail })
  adopted = undefined
  engines.push(lab)
  return { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
}

/** A component that crashes fails the test run, even if an error boundary hides it. */
function onCaughtError(error: unknown): void {
  void Promise.reject(error)
}

/** Renders a page in `container`, with its first run. */
export function mountPage(container: HTMLElement, start: RunStart, keyScope?: HTMLElement) {
  const page = createPage({ startEngine, keyScope })
  // Otherwise a test's inputs would put off the editor's notes and drafts.
  for (const part of ['editor', 'drafts'] as const) loadScheduleOf(page).hurry(part)
  showRun(start, openSession(page, startEngine(start.spec, start), start))
  const root = createRoot(container, { onCaughtError })
  root.render(<App page={page} />)
  return { page, root }
}

/** Loads the page with the run in browser storage, or else a new one. `overrides` changes that run. */
export async function loadPage(overrides?: Partial<RunStart>, engine?: Engine): Promise<Page> {
  adopted = engine
  // Start on a frame, so that the order of timers and frames doesn't depend on earlier tests.
  await passPageTime(frameMs - (performance.now() % frameMs))
  const start = { ...(await resolveRunStart()), ...overrides }
  open = mountPage(document.body.appendChild(document.createElement('div')), start)
  await passPageTime(loadMs)
  return open.page
}

/** Closes the open page, if any. Browser storage keeps its contents. */
export async function closePage(): Promise<void> {
  if (!open) return
  open.root.unmount()
  open.page.close()
  open = undefined
  for (const engine of engines.splice(0)) engine.close()
  await passPageTime(frameMs)
  releaseOtherRuns('')
  document.body.replaceChildren()
}

export async function clearBrowserStorage(): Promise<void> {
  localStorage.clear()
  sessionStorage.clear()
  // The page's modules keep their connections open, which would block `deleteDatabase`.
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await promisifyRequest(indexedDB.open(name))
    for (const store of database.objectStoreNames) {
      await promisifyRequest(database.transaction(store, 'readwrite').objectStore(store).clear())
    }
    database.close()
  }
}
