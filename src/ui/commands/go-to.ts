import { useArrangement } from '../session/arrangement-state'
import { stageCommands } from '../session/stage-commands'
import { type Subject, useUi } from '../session/ui-state'

/**
 * The arrangement that shows a subject: `machines` for a machine, `ownership` for a generic object.
 * Undefined if the current arrangement will do.
 */
function placeOf(subject: Subject): 'machines' | 'ownership' | undefined {
  if (subject.kind === 'machine') return 'machines'
  return subject.kind === 'object' ? 'ownership' : undefined
}

/** Selects a subject and pans the stage to it. */
export function goTo(subject: Subject): void {
  useUi.getState().select(subject)
  showOnStage(subject)
}

/** Pans the stage to a subject, switching to an arrangement that shows it if necessary. */
export function showOnStage(subject: Subject): void {
  const place = placeOf(subject)
  const { arrangement, set } = useArrangement.getState()
  const isThere = place === undefined || place === arrangement
  const alsoHere = place === 'machines' && arrangement === 'traffic'
  if (isThere || alsoHere) {
    stageCommands.reveal(subject)
    return
  }
  set(place)
  revealLater(subject, TRIES)
}

const TRIES = 40

/**
 * Retries on each frame until the subject is rendered, because the new arrangement may still be
 * loading.
 */
function revealLater(subject: Subject, tries: number): void {
  requestAnimationFrame(() => {
    const there = document.querySelector(`[data-subject="${CSS.escape(idOf(subject))}"]`)
    stageCommands.reveal(subject)
    if (!there && tries > 0) revealLater(subject, tries - 1)
  })
}

function idOf({ kind, key }: Subject): string {
  return `${kind}:${key}`
}
