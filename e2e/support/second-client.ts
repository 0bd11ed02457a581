// Lets tests write to a page's cluster directly, as a second client beside the user, and read the
// runs that the browser has stored.
import type { BrowserContext, Page } from '@playwright/test'
import { installEngineTap } from './engine-tap'

declare global {
  interface Window {
    /**
     * Creates a "note": an empty ConfigMap with this name, which tests later search for in the
     * stored run.
     */
    writeNote(name: string): Promise<void>
    /**
     * A Playwright binding that is called once the browser must have stored a note or a key press.
     * Receives the ConfigMap's name or the number of digits typed so far.
     */
    isOld(noteOrKeyCount: string | number): void
  }
}

/** The init script of each page. Defines `writeNote`, and counts the typed digits. */
function initSecondClient(): void {
  /**
   * Calls `window.isOld` after one second. Chains ten 100 ms timers, so that time in which the page
   * was stalled, and could store nothing, mostly doesn't count.
   */
  const reportAfterSecond = (keyCount: number, steps = 10) => {
    if (steps === 0) window.isOld(keyCount)
    else setTimeout(reportAfterSecond, 100, keyCount, steps - 1)
  }
  let keys = 0
  addEventListener('keyup', ({ key }) => {
    if (!/^\d$/.test(key)) return
    keys += 1
    const pressed = keys
    reportAfterSecond(pressed)
  })
  window.writeNote = async (name) => {
    const path = '/api/v1/namespaces/default/configmaps'
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }
    await window.callApi({ method: 'POST', path, body })
    window.nextSave().then(() => window.isOld(name))
  }
}

/**
 * Adds `writeNote` to every tab of the browser context, and lets their clocks run, because a write
 * needs virtual time. `onOld` receives the calls of `window.isOld`.
 */
export async function installSecondClient(
  context: BrowserContext,
  onOld: (noteOrKeyCount: string | number) => void,
): Promise<void> {
  await installEngineTap(context, 1)
  await context.exposeBinding('isOld', (_, noteOrKeyCount) => onOld(noteOrKeyCount))
  await context.addInitScript(initSecondClient)
}

export interface SavedRun {
  readonly id: string
  /**
   * Whether IndexedDB holds all of the run's journal inputs, judging by the count in the run's
   * record.
   */
  readonly isComplete: boolean
  readonly savedAtMs: number
  /** The names of the ConfigMaps that `writeNote` created in the run. */
  readonly notes: readonly string[]
}

/**
 * Reads the stored runs directly from IndexedDB. `page` should be a same-origin page that doesn't
 * run the app.
 */
export function storedRuns(page: Page): Promise<readonly SavedRun[]> {
  return page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error)
      })
    const database = await resultOf(indexedDB.open('kubarium'))
    if (!database.objectStoreNames.contains('runs')) return []
    const store = database.transaction('runs').objectStore('runs')
    const [keys, values] = await Promise.all([
      resultOf(store.getAllKeys()),
      resultOf(store.getAll()),
    ])
    database.close()
    const records = new Map(keys.map((key, index) => [String(key), values[index]]))
    return [...records].flatMap(([id, run]) => {
      if (id.includes('/')) return []
      const pieces = Array.from({ length: run.pieces }, (_, piece) => records.get(`${id}/${piece}`))
      const inputs = pieces.flatMap((piece) => piece ?? [])
      const notes = inputs.flatMap(({ request }) => request?.body?.metadata?.name ?? [])
      const { savedAtMs } = run
      return { id, isComplete: inputs.length === run.inputs, savedAtMs, notes }
    })
  })
}
