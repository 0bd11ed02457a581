// Escape closes whatever the user opened last. Menus and dialogs handle the key themselves.
import { cancelFastForward } from '../clock/fast-forward'
import { fastForwardStore } from '../commands/clock'
import { closeConnectionTest } from '../commands/connection-test'
import { shellStore } from '../commands/shell/shell-state'
import { messageListStore } from '../narrator/message-list-state'
import type { Session } from '../session/owners/session'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import { directionStore, openCloseUp } from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { select, uiStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { connectionTestStore } from '../session/work/connection-test'

interface Layer {
  subscribe(listener: () => void): () => void
  /** What is open, or a falsy value. A new value counts as opening the layer again. */
  content(): unknown
  close(): void
}

function layer<T>(
  store: { getState(): T } & Pick<Layer, 'subscribe'>,
  content: (state: T) => unknown,
  close: (state: T) => void,
): Layer {
  return {
    subscribe: store.subscribe,
    content: () => content(store.getState()),
    close: () => close(store.getState()),
  }
}

/** If several are open from the start, the later ones close first. */
function layersOf(session: Session): readonly Layer[] {
  const { page } = session
  const isPresenting = () => presenterStore(page).getState().on
  const list = messageListStore(page)
  // A lesson opens the terminal for its step, so only its button closes it.
  const hasTerminal = (isOpen: boolean) => isOpen && !lessonTabStore(page).getState().isOpen
  return [
    layer(presenterStore(page), isPresenting, (presenter) => presenter.toggle()),
    layer(
      shellStore(session),
      ({ isOpen }) => hasTerminal(isOpen),
      (shell) => shell.hide(),
    ),
    layer(
      viewStore(page),
      (view) => view.feedOpen,
      (view) => view.set({ feedOpen: false }),
    ),
    layer(
      storyStore(page),
      (story) => story.request,
      (story) => story.close(),
    ),
    layer(
      directionStore(page),
      ({ shown }) => shown.open?.kind,
      () => openCloseUp(page, undefined),
    ),
    layer(
      connectionTestStore(session),
      (test) => test.isOpen,
      () => closeConnectionTest(session),
    ),
    layer(
      uiStore(page.run),
      (ui) => ui.selection,
      () => select(page, undefined),
    ),
    layer(
      list,
      ({ isOpen }) => isOpen,
      () => list.setState({ isOpen: false }),
    ),
  ]
}

/** Follows the order in which things open, until `stop` is called. A fast-forward always ends first. */
export function trackEscape(session: Session): { closeLast(): void; stop(): void } {
  let order = layersOf(session)
  const unsubscribes = order.map((one) => {
    let content = one.content()
    return one.subscribe(() => {
      if (content === one.content()) return
      content = one.content()
      order = [...order.filter((other) => other !== one), one]
    })
  })
  return {
    closeLast() {
      if (fastForwardStore(session).getState().active) cancelFastForward(session)
      else order.findLast((one) => one.content())?.close()
    },
    stop() {
      for (const unsubscribe of unsubscribes) unsubscribe()
    },
  }
}
