// Collects the input of `arrangeWindow` from the page's state.

import { small, useWindowWidth } from '../../base/window-width'
import { usePage } from '../../session/owners/contexts'
import { savedStore } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { useHasWorkshop } from '../../session/teaching/open-workshop'
import { storyStore } from '../../session/teaching/story-state'
import { browserSizeStore } from '../../session/view/browser-state'
import { directionStore, useStageView } from '../../session/view/direction-state'
import { fullScreenStore, isDrawer, scriptTabStore } from '../../session/view/panel-order'
import { useTypeScale } from '../../session/view/presenter-mode'
import { frontTab, isPanelShown, useOpenPanels, workTab } from '../panels'
import { arrangeWindow, type WindowLayout } from './arrange'
import { OWN_SIZES, type OwnSizes } from './sizes'

export const ownSizesStore = savedStore<OwnSizes>(OWN_SIZES, () => ({}))

/** The App view's row of machines, below its picture. A lesson's focus hides it. */
const MACHINE_STRIP_HEIGHT = 32

export function useWindowLayout(height: number, stageHeadHeight: number): WindowLayout {
  const page = usePage()
  const open = useOpenPanels()
  const isSmall = small.use()
  const typeScale = useTypeScale()
  const lesson = lessonTabStore.use()
  const isWorkshop = useHasWorkshop() && !lesson.isOpen
  const file = scriptTabStore.use(({ isShown }) => (isShown ? 'script' : 'manifest'))
  const isFullScreen = fullScreenStore.use((state) => state.isShown)
  const hasCloseUp = directionStore.use(({ shown }) => shown.open !== undefined)
  const isStepping = storyStore.use((one) => one.ownsMoment || one.request?.question === 'follow')
  const hasLessonFocus = directionStore.use((one) => !!one.lesson && one.shown.focus.length > 0)
  const stripHeight =
    useStageView() === 'app' && !hasLessonFocus ? MACHINE_STRIP_HEIGHT * typeScale : 0

  const tab = frontTab(page, open)
  const isTabCovered = (isSmall || typeScale > 1) && !isWorkshop && isDrawer(open.at(-1))
  const browser = isPanelShown(page, 'browser', open)
  const step = lesson.needsEditor ? 'writing' : lesson.needsTyping ? 'typing' : 'lesson'
  const text = isWorkshop ? 'workshop' : lesson.examView ? 'review' : step
  const needsRows = isSmall ? lesson.isOpen || browser : lesson.needsTyping && !hasCloseUp
  return arrangeWindow({
    width: useWindowWidth(),
    height: Math.floor(height),
    windowHeight: innerHeight,
    stageBarsHeight: Math.ceil(stageHeadHeight + stripHeight),
    typeScale,
    text: open.includes('lesson') ? text : undefined,
    file: workTab(open) === 'manifest' ? file : undefined,
    open,
    shows: {
      tabs: !!tab && !isTabCovered,
      terminal: isPanelShown(page, 'terminal', open),
      browser,
    },
    terminalUse: isFullScreen ? 'fullScreen' : needsRows ? 'typing' : 'usual',
    isBrowserEnlarged: browserSizeStore.use((state) => state.isEnlarged) && browser,
    hasCloseUp,
    needsStage: lesson.isOpen || isWorkshop || (tab === 'follow' && isStepping),
    own: ownSizesStore.use(),
  })
}
