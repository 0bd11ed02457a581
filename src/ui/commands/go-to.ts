import type { Arrangement } from '../session/arrangement-state'
import { chooseView, stageView } from '../session/direction-state'
import { stageCommands } from '../session/stage-commands'
import { type Subject, useUi } from '../session/ui-state'

/**
 * Returns the stage layout that can show a selected item: `machines` for a machine or a component,
 * `app` for a generic API object. Undefined if the current layout will do.
 */
function arrangementFor(subject: Subject): Arrangement | undefined {
  if (subject.kind === 'machine' || subject.kind === 'component') return 'machines'
  return subject.kind === 'object' ? 'app' : undefined
}

/** Selects a subject and pans the stage to it. */
export function goTo(subject: Subject): void {
  useUi.getState().select(subject)
  showOnStage(subject)
}

/**
 * Pans the stage to a machine or API object, first switching to a layout that shows it if
 * necessary.
 */
export function showOnStage(subject: Subject): void {
  const required = arrangementFor(subject)
  const view = stageView()
  if (required === undefined || required === view || view === 'tables') {
    stageCommands.reveal(subject)
    return
  }
  chooseView(required)
  revealLater(subject, REVEAL_FRAMES_MAX)
}

const REVEAL_FRAMES_MAX = 40

/**
 * Retries on each frame until the subject is rendered, because the new arrangement may still be
 * loading.
 */
function revealLater(subject: Subject, tries: number): void {
  requestAnimationFrame(() => {
    const element = document.querySelector(`[data-subject="${CSS.escape(idOf(subject))}"]`)
    stageCommands.reveal(subject)
    if (!element && tries > 0) revealLater(subject, tries - 1)
  })
}

function idOf({ kind, key }: Subject): string {
  return `${kind}:${key}`
}
