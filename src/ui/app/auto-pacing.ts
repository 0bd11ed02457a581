// Configures Auto from what the user is doing, and reports their input to it.

import type { AutoOptions } from '../../lab/explanations/auto'
import { jsonEqual } from '../../std/json-equal'
import { small } from '../base/window-width'
import { autoOf, autoStore } from '../session/engine/auto-state'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import type { Session } from '../session/owners/session'
import { lessonStore } from '../session/teaching/open-lesson'
import { hidesExplanations, spoilersOf, spoilersStore } from '../session/teaching/spoilers'
import { viewStore } from '../session/view/view-settings'
import { editorLinkOf } from '../session/work/editor-link'
import { isOnlyDemo } from '../welcome/demo-removal'
import { isPanelShown, openPanelsOf } from './panels'

/** The user counts as typing for this long after a key in the editor. */
const TYPING_MS = 10_000
/** A larger manifest is applied whole before its beats, so that they show no half of an app. */
const PACED_OBJECTS_MAX = 4
const BUSY_PANELS = ['terminal', 'inspector', 'follow', 'connection'] as const
const OVERLAYS = 'dialog[open], [role=dialog], [role=alertdialog], [role=menu]'

function optionsOf(session: Session, isTyping: boolean): AutoOptions {
  const { page } = session
  const isInLesson = lessonStore(page).getState().open !== undefined
  const hasClient = kubectlBridgeStore(page).getState().isActive === true
  const open = openPanelsOf(session).get()
  if (document.hidden && !hasClient && !open.includes('terminal') && isOnlyDemo(session)) {
    return { holdsBeats: false, skipsWaits: 'never', isAsleep: true }
  }
  if (!autoStore(page).getState().isOn || hidesExplanations(spoilersOf(page))) {
    return { holdsBeats: false, skipsWaits: 'never', isInLesson }
  }
  const isBusy =
    hasClient ||
    isTyping ||
    document.hidden ||
    BUSY_PANELS.some((panel) => isPanelShown(page, panel, open)) ||
    // Menus have no store. The lab's state changes often enough to notice them before a skip.
    (autoOf(session).wait !== undefined && document.querySelector(OVERLAYS) !== null)
  const isCovered = small.matches() && !isInLesson && open.some((panel) => panel !== 'terminal')
  const applying = editorLinkOf(session).applying.get()
  const defersBeats = applying > (isCovered ? 0 : PACED_OBJECTS_MAX)
  const hasStage =
    !document.hidden && (!isCovered || defersBeats) && !viewStore(page).getState().tablesOpen
  return {
    holdsBeats: hasStage && !hasClient && !open.includes('follow'),
    defersBeats,
    skipsWaits: isBusy ? 'onRequest' : 'always',
    isInLesson,
  }
}

/** Paces a session while it is shown. Returns the function that stops this. */
export function paceSession(session: Session): () => void {
  const { page, engine } = session
  let sent: AutoOptions | undefined
  let typedAtMs = Number.NEGATIVE_INFINITY
  const configure = (options: AutoOptions) => {
    if (!jsonEqual(options, sent)) engine.lab.pace({ type: 'configure', ...options })
    sent = options
  }
  const update = () => configure(optionsOf(session, performance.now() - typedAtMs < TYPING_MS))
  const onInput = (event: Event) => {
    const target = event.target instanceof Element ? event.target : undefined
    const isKey = event instanceof KeyboardEvent
    const isTyped =
      isKey && !event.ctrlKey && !event.metaKey && target?.closest('[data-testid=editor]')
    typedAtMs = isTyped ? performance.now() : isKey ? typedAtMs : Number.NEGATIVE_INFINITY
    const { beat, wait } = autoOf(session)
    // Pausing keeps the beat on the stage.
    const isPause = isKey ? event.key === ' ' : target?.closest('[data-testid=pause]')
    if (wait || (beat && !isPause)) engine.lab.pace({ type: 'interrupt' })
    update()
  }
  const controller = new AbortController()
  const listening = { capture: true, passive: true, signal: controller.signal }
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, onInput, listening)
  document.addEventListener('visibilitychange', update, listening)
  const sources = [
    session.lab,
    openPanelsOf(session),
    autoStore(page),
    spoilersStore(page),
    editorLinkOf(session).applying,
    kubectlBridgeStore(page),
  ]
  const unsubscribes = sources.map((source) => source.subscribe(update))
  update()
  return () => {
    controller.abort()
    for (const unsubscribe of unsubscribes) unsubscribe()
    configure({ holdsBeats: false, skipsWaits: 'never' })
  }
}
