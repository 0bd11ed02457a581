import type { Page } from '../../session/owners/page'
import { homeStore } from '../../session/owners/stores'

/** Whether the YAML worker, which provides completion and validation, failed to start. */
export const yamlWorkerStatusStore = homeStore<{ readonly failed: boolean }>(() => ({
  failed: false,
}))

/**
 * Records whether the worker fails to start. An error before its first message is fatal; a later
 * error loses only one response.
 */
export function watchWorkerStart(page: Page, worker: Worker): void {
  const fail = () => yamlWorkerStatusStore(page).setState({ failed: true })
  worker.addEventListener('error', fail, { once: true })
  worker.addEventListener('message', () => worker.removeEventListener('error', fail), {
    once: true,
  })
}
