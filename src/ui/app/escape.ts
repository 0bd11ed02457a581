// Escape closes whatever the user opened last. Menus and dialogs handle the key themselves.

import { cancelFastForward } from '../clock/fast-forward'
import { closeBrowser } from '../commands/browser/browser-commands'
import { fastForwardStore } from '../commands/clock'
import { closeConnectionTest } from '../commands/connection-test'
import { shellStore } from '../commands/shell/shell-state'
import { messageListStore } from '../narrator/message-list-state'
import type { Session } from '../session/owners/session'
import type { DataSource } from '../session/sources/derive'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import { storyStore } from '../session/teaching/story-state'
import { browserSizeStore, isBrowserOpenOf } from '../session/view/browser-state'
import { chartStore, showChart } from '../session/view/chart-state'
import { directionStore, markRule, openCloseUp } from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { select, uiStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { connectionTestStore } from '../session/work/connection-test'

/** `content` returns what is open, or a falsy value. A new value counts as opening the layer again. */
type Layer = readonly [source: DataSource, content: () => unknown, close: () => void]

/** If several are open from the start, the later ones close first. */
function layersOf(session: Session): readonly Layer[] {
  const { page } = session
  const [presenter, view, story] = [presenterStore(page), viewStore(page), storyStore(page)]
  const [direction, ui, list] = [directionStore(page), uiStore(page.run), messageListStore(page)]
  const [shell, test] = [shellStore(session), connectionTestStore(session)]
  const size = browserSizeStore(page)
  // A lesson opens the terminal for its step, so only its button closes it.
  const hasTerminal = () =>
    shell.getState().isOpen && !lessonTabStore(page).getState().isOpen && !workshopProgressOf(page)
  return [
    [presenter, () => presenter.getState().on, presenter.getState().toggle],
    [shell, hasTerminal, shell.getState().hide],
    [isBrowserOpenOf(session), isBrowserOpenOf(session).get, () => closeBrowser(session)],
    [size, () => size.getState().isEnlarged, () => size.setState({ isEnlarged: false })],
    [chartStore(page), () => chartStore(page).getState().isOpen, () => showChart(page, false)],
    [view, () => view.getState().feedOpen, () => view.setState({ feedOpen: false })],
    [story, () => story.getState().request, story.getState().close],
    [direction, () => direction.getState().shown.open?.kind, () => openCloseUp(page, undefined)],
    [direction, () => direction.getState().shown.rule, () => markRule(page, undefined)],
    [test, () => test.getState().isOpen, () => closeConnectionTest(session)],
    [ui, () => ui.getState().selection, () => select(page, undefined)],
    [list, () => list.getState().isOpen, () => list.setState({ isOpen: false })],
  ]
}

/** Follows the order in which things open, until `stop` is called. A fast-forward always ends first. */
export function trackEscape(session: Session): { closeLast(): void; stop(): void } {
  let order = layersOf(session)
  const unsubscribes = order.map((one) => {
    const [source, content] = one
    let before = content()
    return source.subscribe(() => {
      if (before === content()) return
      before = content()
      order = [...order.filter((other) => other !== one), one]
    })
  })
  return {
    closeLast() {
      if (fastForwardStore(session).getState().active) cancelFastForward(session)
      else order.findLast(([, content]) => content())?.[2]()
    },
    stop() {
      for (const unsubscribe of unsubscribes) unsubscribe()
    },
  }
}
