import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'

export interface Drop {
  /** Empty if the browser has only the `files`. */
  readonly entries: readonly FileSystemEntry[]
  readonly files: readonly File[]
}

/** A paste outside of text fields, dropped files, or the shortcut of Apply. */
export type QueuedInput = { readonly text: string } | Drop | 'apply'

/** The inputs whose handlers haven't loaded yet, oldest first. */
export const inputQueueStore = pageStore<readonly QueuedInput[]>(() => [])

export function queueInput(page: Page, input: QueuedInput): void {
  inputQueueStore(page).setState((inputs) => [...inputs, input], true)
}
