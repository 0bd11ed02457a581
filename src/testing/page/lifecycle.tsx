// Loads and unloads the page, as `ui/main.ts` and the browser do. One page is open at a time.
import { promisifyRequest } from 'idb-keyval'
import { createRoot, type Root } from 'react-dom/client'
import { expect } from 'vitest'
import * as extras from '../../cluster/extras'
import type { StartEngine } from '../../hosts/engine/client'
import { Engine } from '../../hosts/engine/engine'
import { App } from '../../ui/app/app'
import { useCurrentRun } from '../../ui/session/runs/current-run'
import { type RunStart, releaseOtherRuns, resolveRunStart } from '../../ui/session/runs/tab-run'
import { setExercise } from '../../ui/session/spoilers'
import { frameMs, passPageTime } from './page-time'
import { resetStores } from './stores'
import '../fixtures/all-modules'

/** Page time for the boot, the first lists, and the nested lazy components. */
const loadMs = 1500

/** The engines that the open page has started, oldest first. */
export const engines: Engine[] = []
let root: Root | undefined

const startEngine: StartEngine = (spec, { past, speed = 0 } = {}) => {
  const loadExtras = async () => extras
  const lab = new Engine({ spec, past, speed, loadExtras, onFailure: expect.fail })
  engines.push(lab)
  return { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
}

/** A component that crashes fails the test run, even if an error boundary hides it. */
function onCaughtError(error: unknown): void {
  void Promise.reject(error)
}

/** Loads the page with the run in browser storage, or else a new one. `overrides` changes that run. */
export async function loadPage(overrides?: Partial<RunStart>): Promise<void> {
  // Start on a frame, so that the order of timers and frames doesn't depend on earlier tests.
  await passPageTime(frameMs - (performance.now() % frameMs))
  resetStores()
  const run = { ...(await resolveRunStart()), ...overrides }
  setExercise(run.exerciseFrom)
  root = createRoot(document.body.appendChild(document.createElement('div')), { onCaughtError })
  root.render(
    <App initialRun={run} engine={startEngine(run.spec, run)} startEngine={startEngine} />,
  )
  await passPageTime(loadMs)
}

/** Closes the open page, if any. Browser storage keeps its contents. */
export async function closePage(): Promise<void> {
  if (!root) return
  const { run } = useCurrentRun.getState()
  root.unmount()
  root = undefined
  run?.shown.close()
  run?.session.close()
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
