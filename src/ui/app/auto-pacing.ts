// Configures Auto from what the user is doing, and reports their input to it.

import type { AutoOptions } from '#engine/lab/explanations/auto'
import { jsonEqual } from '#engine/std/json-equal'
import { pacingOf } from '#teaching/lessons/play/pacing'
import { openOverlays } from '../base/controls/open-overlays'
import { small } from '../base/window-width'
import { autoOf, autoStore, userInputStore } from '../session/engine/auto-state'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import type { Session } from '../session/owners/session'
import { lessonStore, stepOf } from '../session/teaching/open-lesson'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { presenterStore } from '../session/view/presenter-mode'
import { viewStore } from '../session/view/view-settings'
import { editorLinkOf } from '../session/work/editor-link'
import { isOnlyDemo } from '../welcome/demo-removal'
import { isPanelShown, openPanelsOf, workTab } from './panels'

/** The user counts as typing for this long after a key in the editor or the terminal. */
const TYPING_MS = 10_000

/** `optionsOf` reads its stores from here, so that each of them is subscribed to. */
const sourcesOf = (session: Session) => ({
  // The lab's state also changes with the cluster's objects, and as the typing times out.
  lab: session.lab,
  panels: openPanelsOf(session),
  applying: editorLinkOf(session).applying,
  auto: autoStore(session.page),
  bridge: kubectlBridgeStore(session.page),
  input: userInputStore(session.page),
  lesson: lessonStore(session.page),
  presenter: presenterStore(session.page),
  spoilers: spoilersStore(session.page),
  view: viewStore(session.page),
  overlays: openOverlays,
  small,
})

function optionsOf(session: Session, sources: ReturnType<typeof sourcesOf>): AutoOptions {
  const { panels, applying, auto, bridge, input, lesson, spoilers, view, overlays, small } = sources
  const openLesson = lesson.getState().open
  const isInLesson = openLesson !== undefined
  const hasClient = bridge.getState().isActive === true
  // The user watches the browser like the stage, so it stops no skip.
  const open = panels.get().filter((panel) => panel !== 'browser')
  if (document.hidden && !hasClient && !open.includes('terminal') && isOnlyDemo(session)) {
    return { holdsAutoPauses: false, skipsWaits: 'never', isAsleep: true }
  }
  if (!auto.getState().isOn || hidesExplanations(spoilers.getState())) {
    return { holdsAutoPauses: false, skipsWaits: 'never', isInLesson }
  }
  const isBusy =
    hasClient ||
    performance.now() - input.getState().typedAtMs < TYPING_MS ||
    document.hidden ||
    overlays.getState() > 0 ||
    (isInLesson
      ? open.includes('follow')
      : open.some((panel) => panel !== workTab(open) && isPanelShown(session.page, panel, open)))
  const isCovered = small.matches() && !isInLesson && open.some((panel) => panel !== 'terminal')
  // On a phone, the editor uncovers the stage only when its Apply has succeeded.
  const defersAutoPauses = isCovered && applying.get().length > 0
  const hasStage =
    !document.hidden && (!isCovered || defersAutoPauses) && !view.getState().tablesOpen
  // A held clock would also hold the page that the user is watching.
  const isReloading = sources.lab.get()?.browser?.keepsReloading === true
  return {
    holdsAutoPauses: hasStage && !hasClient && !isReloading && !open.includes('follow'),
    defersAutoPauses,
    skipsWaits: isBusy ? 'onRequest' : 'always',
    awaitsTeacher: sources.presenter.getState().on,
    ...(openLesson &&
      pacingOf(stepOf(openLesson), openLesson.status, {
        isBusy,
        hasScriptsLeft: openLesson.hasScriptsLeft,
      })),
  }
}

/** Paces a session while it is shown. Returns the function that stops this. */
export function paceSession(session: Session): () => void {
  const { engine } = session
  const sources = sourcesOf(session)
  let sent: AutoOptions | undefined
  const configure = (options: AutoOptions) => {
    if (!jsonEqual(options, sent)) engine.lab.pace({ type: 'configure', ...options })
    sent = options
  }
  const update = () => configure(optionsOf(session, sources))
  const onInput = (event: Event) => {
    const isKey = event instanceof KeyboardEvent
    const { isHeld, wait } = autoOf(session)
    // Pausing keeps the auto-pause on the stage.
    const isPause = isKey ? event.key === ' ' : sources.input.getState().isPointerOnPause
    if (wait || (isHeld && !isPause)) engine.lab.pace({ type: 'interrupt' })
    if (!isKey) sources.input.setState({ typedAtMs: Number.NEGATIVE_INFINITY })
  }
  const controller = new AbortController()
  const listening = { capture: true, passive: true, signal: controller.signal }
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, onInput, listening)
  document.addEventListener('visibilitychange', update, listening)
  const unsubscribes = Object.values(sources).map((source) => source.subscribe(update))
  update()
  return () => {
    controller.abort()
    for (const unsubscribe of unsubscribes) unsubscribe()
    configure({ holdsAutoPauses: false, skipsWaits: 'never' })
  }
}
