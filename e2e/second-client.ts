// Lets tests write to a page's cluster directly, as a second client beside the user, and read the
// runs that the browser has stored.
import { type BrowserContext, expect, type Page } from '@playwright/test'
import type { FromEngine } from '../src/hosts/engine/protocol'

declare global {
  interface Window {
    /**
     * Sends a request of `src/hosts/engine/protocol.ts` to the engine and resolves with its
     * response. Rejects if the cluster ends first.
     */
    callEngine(message: object): Promise<FromEngine>
    /**
     * Creates a "note": an empty ConfigMap with this name, which tests later search for in the
     * stored run.
     */
    writeNote(name: string): Promise<void>
    /**
     * A Playwright binding that notifies the test one second after a `writeNote` call or a key
     * press, by when the browser must have stored it. Receives the ConfigMap's name or the number
     * of keys pressed so far.
     */
    isOld(noteOrKeyCount: string | number): void
  }
}

/**
 * The init script of each page. Captures the page's engine, and defines `callEngine` and
 * `writeNote`.
 */
function initSecondClient(spec: object): void {
  if (location.pathname.endsWith('.svg')) return
  localStorage.setItem('kubarium.tour', '{"seen":true,"step":0}')
  localStorage.setItem('kubarium.spec', JSON.stringify(spec))
  let engine: Worker | MessagePort | undefined
  let lastId = 1_000_000_000
  const NativeWorker = window.Worker
  window.Worker = class extends NativeWorker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      if (String(url).includes('engine')) engine = this
    }

    override terminate() {
      super.terminate()
      this.dispatchEvent(new Event('ended'))
    }
  }
  const NativeSharedWorker = window.SharedWorker
  window.SharedWorker = class extends NativeSharedWorker {
    constructor(url: string | URL, options?: string | WorkerOptions) {
      super(url, options)
      const { port } = this
      engine = port
      const post = port.postMessage.bind(port)
      port.postMessage = (message: { readonly type: string }) => {
        post(message)
        if (message.type === 'end') port.dispatchEvent(new Event('ended'))
      }
    }
  }
  /**
   * Calls `window.isOld` after one second. Chains ten 100 ms timers, so that time in which the page
   * was stalled, and could store nothing, mostly doesn't count.
   */
  const reportAfterSecond = (noteOrKeyCount: string | number, steps = 10) => {
    if (steps === 0) window.isOld(noteOrKeyCount)
    else setTimeout(reportAfterSecond, 100, noteOrKeyCount, steps - 1)
  }
  let keys = 0
  addEventListener('keyup', () => {
    keys += 1
    const pressed = keys
    reportAfterSecond(pressed)
  })
  window.callEngine = (message) =>
    new Promise((resolve, reject) => {
      lastId += 1
      const id = lastId
      engine?.addEventListener('ended', () => reject(new Error('the cluster has ended')))
      const onMessage = (event: Event) => {
        const { data } = event as MessageEvent
        if (data.id !== id) return
        engine?.removeEventListener('message', onMessage)
        resolve(data)
      }
      engine?.addEventListener('message', onMessage)
      engine?.postMessage({ ...message, id })
    })
  window.writeNote = async (name) => {
    const path = '/api/v1/namespaces/default/configmaps'
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }
    await window.callEngine({ type: 'send', request: { method: 'POST', path, body } })
    reportAfterSecond(name)
  }
}

/**
 * Adds `callEngine` and `writeNote` to every tab of the browser context, and sets the cluster spec;
 * small clusters boot and replay quickly. `onOld` is called one second after each `writeNote` call
 * or key press, by when it must be stored, with the ConfigMap's name or the number of keys pressed.
 */
export async function installSecondClient(
  context: BrowserContext,
  onOld: (noteOrKeyCount: string | number) => void = () => {},
  spec: object = { masters: 1, workers: 1 },
): Promise<void> {
  await context.exposeBinding('isOld', (_, noteOrKeyCount) => onOld(noteOrKeyCount))
  await context.addInitScript(initSecondClient, spec)
}

export interface StoredRun {
  readonly id: string
  /**
   * Whether IndexedDB holds all of the run's journal inputs, judging by the count in the run's
   * record.
   */
  readonly isComplete: boolean
  readonly savedAtMs: number
  /** The virtual time up to which the run is stored, in microseconds. */
  readonly time: number
  /** The names of the ConfigMaps that `writeNote` created in the run. */
  readonly notes: readonly string[]
}

/**
 * Reads the stored runs directly from IndexedDB. `page` should be a same-origin page that doesn't
 * run the app.
 */
export function storedRuns(page: Page): Promise<readonly StoredRun[]> {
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
      const { savedAtMs, time } = run
      return { id, isComplete: inputs.length === run.inputs, savedAtMs, time, notes }
    })
  })
}

/** Waits until the browser has stored its only run up to the virtual time `time`, or further. */
export async function expectStoredUntil(page: Page, time: number): Promise<void> {
  await expect.poll(async () => (await storedRuns(page))[0]?.time ?? 0).toBeGreaterThanOrEqual(time)
}
