import { OpenError } from '#engine/import-export/app/limits'
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'
import { type OpeningProgress, type OpeningStatus, openingStore } from './opening'

/** Work that ends sooner shows no dialog. */
const SHOW_AFTER_MS = 400
const PAUSE_EVERY_MS = 50

/**
 * Runs work that opens files, with a dialog that cancels it. Undefined if it was canceled, or if it
 * failed, in which case a notice has the reason.
 */
export async function withProgress<T>(
  page: Page,
  subject: string,
  work: (progress: OpeningProgress) => Promise<T>,
): Promise<T | undefined> {
  openingStore(page).getState().opening?.cancel()
  const controller = new AbortController()
  const { signal } = controller
  let current: OpeningStatus = { text: `Reading ${subject}…`, cancel: () => controller.abort() }
  let isShown = false
  let pausedAtMs = performance.now()
  const update = (changes: Partial<OpeningStatus>) => {
    current = { ...current, ...changes }
    if (isShown && !signal.aborted) openingStore(page).setState({ opening: current })
  }
  const show = (changes: Partial<OpeningStatus> = {}) => {
    isShown = true
    update(changes)
  }
  const timer = setTimeout(show, SHOW_AFTER_MS)
  signal.addEventListener(
    'abort',
    () => isShown && openingStore(page).setState({ opening: undefined }),
  )
  const progress: OpeningProgress = {
    signal,
    begin: (text) => update({ text, share: undefined, choice: undefined }),
    async report(share) {
      if (performance.now() - pausedAtMs > PAUSE_EVERY_MS) {
        update({ share })
        await new Promise((resolve) => setTimeout(resolve))
        pausedAtMs = performance.now()
      }
      signal.throwIfAborted()
    },
    ask: (choice) =>
      new Promise((choose, reject) => {
        signal.throwIfAborted()
        signal.addEventListener('abort', reject)
        show({ choice: { ...choice, choose } })
      }),
  }
  try {
    return await work(progress)
  } catch (error) {
    const reason = error instanceof OpenError ? error.message : String(error)
    if (!signal.aborted) notify(page, `Couldn't open ${subject}. ${reason}`, 'bad')
    return undefined
  } finally {
    clearTimeout(timer)
    controller.abort()
  }
}
