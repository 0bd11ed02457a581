import type { Page } from '../session/owners/page'
import type { Subject } from '../session/subject'
import type { Arrangement } from '../session/view/arrangement-state'
import { chooseView, showEverything, stageView } from '../session/view/direction-state'
import { showDetails } from '../session/view/ui-state'

/**
 * Returns the stage layout that can show a selected item: `machines` for a machine or a component,
 * `app` for a generic API object. Undefined if the current layout will do.
 */
function arrangementFor(subject: Subject): Arrangement | undefined {
  if (subject.kind === 'machine' || subject.kind === 'component') return 'machines'
  return subject.kind === 'object' ? 'app' : undefined
}

/** Selects a subject and pans the stage to it. */
export function goTo(page: Page, subject: Subject): void {
  showDetails(page, subject)
  showOnStage(page, subject)
}

/**
 * Pans the stage to a machine or API object, first switching to a layout that shows it if
 * necessary.
 */
export function showOnStage(page: Page, subject: Subject): void {
  const required = arrangementFor(subject)
  const view = stageView(page)
  if (view === 'tables') return
  leaveFocusFor(page, subject)
  if (required && required !== view) chooseView(page, required)
  revealLater(page, subject, REVEAL_FRAMES_MAX)
}

/** Shows the whole stage if a focus or a close-up hides the subject. */
export function leaveFocusFor(page: Page, subject: Subject): void {
  if (!isRendered(subject)) showEverything(page)
}

const REVEAL_FRAMES_MAX = 40

/**
 * Retries on each frame until the subject is rendered, because the new arrangement may still be
 * loading.
 */
function revealLater(page: Page, subject: Subject, tries: number): void {
  requestAnimationFrame(() => {
    page.stage?.reveal(subject)
    if (!isRendered(subject) && tries > 0) revealLater(page, subject, tries - 1)
  })
}

function isRendered({ kind, key }: Subject): boolean {
  return document.querySelector(`[data-subject="${CSS.escape(`${kind}:${key}`)}"]`) !== null
}
