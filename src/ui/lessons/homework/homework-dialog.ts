import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { openDialog } from '../../session/view/ui-state'

/** The content of the dialog `lesson-error`. */
export const lessonErrorStore = pageStore(() => ({ title: '', message: '' }))

/** The name that a learning platform gave, which the dialog `save-result` fills in. */
export const studentStore = pageStore(() => ({ name: '' }))

export function showError(page: Page, title: string, message: string): void {
  lessonErrorStore(page).setState({ title, message })
  openDialog(page, 'lesson-error')
}

export function closeDialog(page: Page): void {
  openDialog(page, undefined)
}
