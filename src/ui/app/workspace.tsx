import { useValue } from '../session/sources/hooks'
import { useHasWorkshop } from '../session/teaching/open-workshop'
import { browserSizeStore, isBrowserOpenOf } from '../session/view/browser-state'
import './workspace.css'
import { type CSSProperties, type ReactNode, Suspense, useEffect } from 'react'
import { type SidePanel, Split } from '../base/controls/split'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { readSetting } from '../base/saved-data'
import { small, THREE_COLUMNS_WIDTH_MIN, useWindowWidth } from '../base/window-width'
import { shellStore } from '../commands/shell/shell-state'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { usePage, useSession } from '../session/owners/contexts'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import { directionStore, useStageView } from '../session/view/direction-state'
import { isDrawer, type Panel, scriptTabStore } from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { viewStore } from '../session/view/view-settings'
import { ArrangedStage } from '../stage/arranged-stage'
import { STAGE_HEIGHT_MIN, terminalHeightStore } from '../terminal/terminal-height'
import { TypeAhead } from '../terminal/type-ahead'
import {
  type LeftWork,
  leftPanel,
  lessonWidthBesideEditor,
  PANEL_WIDTH_MIN,
  presenterPanelWidth,
  presenterTerminalWidth,
} from './panel-sizes'
import { frontTab, hasDetailsBelow, isPanelShown, useOpenPanels, workTab } from './panels'
import { StageBar } from './stage-bar'

const TablesView = lazyComponent(() => import('../tables/tables-view'))
export const EditorTabs = lazyComponent(() => import('../editor/editor-tabs'))
const FollowPanel = lazyComponent(() => import('../follow/follow-panel'))
const LessonPanel = lazyComponent(() => import('../lessons/lesson-panel'))
const WorkshopPanel = lazyComponent(() => import('../lessons/workshop/workshop-panel'))
const Inspector = lazyComponent(() => import('../inspector/inspector'))
const ConnectionPanel = lazyComponent(() => import('../inspector/connection/connection-panel'))
const TerminalPanel = lazyComponent(() => import('../terminal/terminal-panel'))
const HeightSeparator = lazyComponent(() => import('../terminal/height-separator'))
const BrowserPanel = lazyComponent(() => import('../browser/browser-panel'))

/** The delay before Details is preloaded, which lets the editor load first. */
const preloadAfterMs = 1_000

export const preloadLessonPanels = (isWorkshop: boolean) =>
  Promise.all([EditorTabs.preload(), (isWorkshop ? WorkshopPanel : LessonPanel).preload()])

/**
 * The stage, the side panel on its left, and the terminal below. In a small window the side panel
 * covers the stage, but goes below it while Explain steps and during a lesson. In presenter mode the terminal
 * takes the side panel's place.
 */
export function Workspace() {
  const page = usePage()
  const open = useOpenPanels()
  const isSmall = small.use()
  const hasWorkshop = useHasWorkshop()
  const isPresenting = presenterStore.use((state) => state.on) && !isSmall && !hasWorkshop
  const room = useWindowWidth()
  const hasLesson = lessonTabStore.use((state) => state.isOpen) || hasWorkshop
  useEffect(() => {
    viewStore(page).setState({ editorOpen: !isSmall && readSetting('editorOpen') })
  }, [isSmall])
  const isEngineLoaded = useIsEngineLoaded()
  useEffect(() => {
    if (!isEngineLoaded) return
    const timer = setTimeout(() => Inspector.preload(), preloadAfterMs)
    return () => clearTimeout(timer)
  }, [isEngineLoaded])

  const tab = frontTab(page, open)
  const isDrawerFront = isDrawer(open.at(-1))
  const work = useLeftWork(workTab(open), open.includes('lesson'), room >= THREE_COLUMNS_WIDTH_MIN)
  const isLessonBeside = work === 'writing' || work === 'scripting'
  const column = tab && (
    <div className="enlarged h-full">
      <Tabs open={open} front={tab} isLessonBeside={isLessonBeside} />
    </div>
  )
  const presenterWidth = open.some(isDrawer) ? presenterTerminalWidth : presenterPanelWidth
  const left: SidePanel = isPresenting
    ? {
        id: 'presenter-panel',
        label: 'Panel width',
        width: presenterWidth(room),
        min: PANEL_WIDTH_MIN,
        hidden: isDrawerFront,
        content: column,
      }
    : { ...leftPanel(work, room), content: column }
  const isStepping = storyStore.use(
    (story) => story.ownsMoment || story.request?.question === 'follow',
  )
  const needsStage = hasLesson || (tab === 'follow' && isStepping)
  // A phone has room for two of a workshop's text, its terminal and the stage.
  const isStageCovered =
    isSmall && !!tab && (hasWorkshop ? open.some(isDrawer) : !needsStage && !isDrawerFront)
  // A lesson needs the height, so the terminal is then below the stage only.
  const isFullHeight = open.includes('lesson') && !isSmall
  const isTerminalShown = isPanelShown(page, 'terminal', open)
  return (
    <Main room={room} hasWideTerminal={isLessonBeside && isTerminalShown && !isPresenting}>
      <Split left={isFullHeight && left}>
        <div className={`flex h-full ${isPresenting ? 'flex-row-reverse' : 'flex-col'}`}>
          <div className="relative flex min-h-0 min-w-0 flex-1 flex-col">
            <div className="min-h-0 flex-1">
              <Split left={!isSmall && !isFullHeight && !!column && left}>
                <StagePanel covered={isStageCovered} />
              </Split>
            </div>
            {isSmall && column && (
              <div
                className={
                  isStageCovered
                    ? 'absolute inset-0 z-20'
                    : `border-t border-line ${hasLesson ? 'h-[55%]' : 'h-[45%]'}`
                }
                hidden={isDrawerFront && !hasWorkshop}
              >
                {column}
              </div>
            )}
          </div>
          <Drawers open={open} width={isPresenting ? presenterWidth(room) : undefined} />
        </div>
      </Split>
    </Main>
  )
}

interface MainProps {
  readonly room: number
  readonly hasWideTerminal: boolean
  readonly children: ReactNode
}

/** Holds the sizes that several panels share, for `workspace.css`. */
function Main({ room, hasWideTerminal, children }: MainProps) {
  const needsTyping = lessonTabStore.use((state) => state.isOpen && state.needsTyping)
  const hasCloseUp = directionStore.use(({ shown }) => shown.open !== undefined)
  const height = terminalHeightStore.use((state) => state.terminalHeight)
  const isBrowserEnlarged = browserSizeStore.use((state) => state.isEnlarged)
  const hasBrowser = isPanelShown(usePage(), 'browser', useOpenPanels())
  const sizes = {
    '--lesson-width': `${lessonWidthBesideEditor(room)}px`,
    '--own-terminal-height': height && `min(${height}px, 100vh - ${STAGE_HEIGHT_MIN}px)`,
  }
  return (
    <main
      className="workspace min-h-0 flex-1 zoomed:h-110 zoomed:flex-none"
      style={sizes as CSSProperties}
      data-needs-typing={needsTyping && !hasCloseUp}
      data-browser={hasBrowser ? (isBrowserEnlarged ? 'large' : 'small') : undefined}
      data-wide-terminal={hasWideTerminal}
    >
      {children}
    </main>
  )
}

/** A script's lines are longer than a manifest's. */
function useLeftWork(tab: Panel | undefined, hasLesson: boolean, hasRoom: boolean): LeftWork {
  const isScript = scriptTabStore.use(({ isShown }) => isShown)
  const isReview = lessonTabStore.use(({ examView }) => examView === 'review')
  const needsTyping = lessonTabStore.use((state) => state.needsTyping)
  if (tab === undefined) return 'details'
  if (tab === 'lesson') return isReview ? 'review' : needsTyping ? 'typing' : 'lesson'
  if (!hasRoom) return hasLesson ? 'lesson' : 'manifest'
  if (hasLesson) return isScript ? 'scripting' : 'writing'
  return isScript ? 'script' : 'manifest'
}

/** The center panel: the toolbar, and below it either the stage or the tree and tables. */
function StagePanel({ covered }: { readonly covered: boolean }) {
  const tables = useStageView() === 'tables'
  return (
    <div className="stage-panel flex h-full flex-col bg-stage" inert={covered}>
      <div className="stage-head enlarged">
        <StageBar />
      </div>
      {tables ? (
        <Lazy key="tables" what="The tree" fallback={<div className="flex-1 bg-surface" />}>
          <TablesView />
        </Lazy>
      ) : (
        <Lazy key="stage" what="The stage" fallback={<div className="flex-1 bg-stage" />}>
          <ArrangedStage />
        </Lazy>
      )}
    </div>
  )
}

interface TabsProps {
  readonly open: readonly Panel[]
  readonly front: Panel
  readonly isLessonBeside: boolean
}

function Tabs({ open, front, isLessonBeside }: TabsProps) {
  const page = usePage()
  const { id } = useSession()
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const isWorkshop = useHasWorkshop() && !hasLesson
  const isPresenting = presenterStore.use((state) => state.on) && !isWorkshop
  const content = (panel: Panel, what: string, children: ReactNode) =>
    open.includes(panel) && (
      <Lazy what={what} fallback={null}>
        {children}
      </Lazy>
    )
  const showsGoalsOnly = front !== 'lesson' && !isLessonBeside
  return (
    <Lazy what="The editor" fallback={<EditorSkeleton />}>
      <EditorTabs
        hasEditor={open.includes('manifest')}
        isCovered={isPresenting && isDrawer(open.at(-1))}
        lesson={
          isWorkshop
            ? content('lesson', 'The workshop', <WorkshopPanel isHidden={showsGoalsOnly} />)
            : content('lesson', 'The lesson', <LessonPanel showsGoalsOnly={showsGoalsOnly} />)
        }
        isLessonBeside={isLessonBeside}
        hasDetailsBelow={hasDetailsBelow(page, open)}
        tools={{
          inspector: content('inspector', 'Details', <Inspector key={id} />),
          follow: content('follow', 'Explain', <FollowPanel />),
          connection: content('connection', 'The connection test', <ConnectionPanel key={id} />),
        }}
        front={front}
      />
    </Lazy>
  )
}

interface DrawersProps {
  readonly open: readonly Panel[]
  /** Their width beside the stage. Undefined if they are below the stage. */
  readonly width: number | undefined
}

/** The terminal and the browser. A hidden terminal stays mounted, so that its shells keep running. */
function Drawers({ open, width }: DrawersProps) {
  const session = useSession()
  const hasShell = shellStore.use((state) => state.tabs.length > 0)
  const hasBrowser = useValue(isBrowserOpenOf(session))
  if (!hasShell && !hasBrowser) return null
  const isTerminalShown = isPanelShown(session.page, 'terminal', open)
  const isBrowserShown = isPanelShown(session.page, 'browser', open)
  const isBesideStage = width !== undefined
  return (
    <div
      className={`workspace-terminal relative flex shrink-0 border-line ${isBesideStage ? 'flex-col border-r' : 'flex-row-reverse border-t'}`}
      style={{ width }}
      data-beside-stage={isBesideStage}
      hidden={!isTerminalShown && !isBrowserShown}
    >
      {!isBesideStage && (
        <Lazy what="The terminal's edge" fallback={null}>
          <HeightSeparator />
        </Lazy>
      )}
      {/* It comes first, because only Shift+Tab leaves a shell. */}
      <Lazy what="The browser" fallback={null}>
        {hasBrowser && <BrowserPanel isShown={isBrowserShown} />}
      </Lazy>
      {hasShell && (
        <div className="min-h-0 min-w-0 flex-1" hidden={!isTerminalShown}>
          {isTerminalShown && <TypeAhead />}
          <Lazy what="The shell" fallback={<div className="h-(--terminal-height) bg-surface" />}>
            <TerminalPanel isShown={isTerminalShown} isBesideStage={isBesideStage} />
          </Lazy>
        </div>
      )}
    </div>
  )
}

interface LazyProps {
  readonly what: string
  readonly fallback: ReactNode
  readonly children: ReactNode
}

/** Shows `fallback` while a lazy component loads, and an error if it fails. */
export function Lazy({ what, fallback, children }: LazyProps) {
  return (
    <ErrorBoundary what={what}>
      <Suspense fallback={fallback}>{children}</Suspense>
    </ErrorBoundary>
  )
}

function EditorSkeleton() {
  const widths = [40, 46, 34, 24, 20, 42, 52, 60, 34, 48, 56, 30]
  return (
    <div className="h-full bg-surface p-4" aria-hidden>
      {widths.map((width, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the lines never change
        <div key={index} className="mb-2 h-3 rounded bg-grey-soft" style={{ width: `${width}%` }} />
      ))}
    </div>
  )
}
