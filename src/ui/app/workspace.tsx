import { memo, type ReactNode, type Ref, Suspense, useEffect } from 'react'
import { useHeight } from '../base/controls/element-size'
import { gridOf } from '../base/controls/grid'
import { Separator } from '../base/controls/separator'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { small } from '../base/window-width'
import { shellStore } from '../commands/shell/shell-state'
import { editorRequestsStore, isApplyingStore } from '../editor/requests'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { useScheduled } from '../session/engine/load-schedule'
import { usePage, useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { useHasWorkshop } from '../session/teaching/open-workshop'
import { browserSizeStore, isBrowserOpenOf } from '../session/view/browser-state'
import { chartStore } from '../session/view/chart-state'
import { useStageView } from '../session/view/direction-state'
import { isDrawer } from '../session/view/panel-order'
import { viewStore } from '../session/view/view-settings'
import { ArrangedStage } from '../stage/arranged-stage'
import { TypeAhead } from '../terminal/type-ahead'
import { frontTab, hasDetailsBelow, useOpenPanels } from './panels'
import { StageBar } from './stage-bar'
import type { WindowLayout } from './window-layout/arrange'
import { STAGE_MIN, TERMINAL_HEIGHT, WINDOW_MIN, withWidth } from './window-layout/sizes'
import { Inspector, TOOLS } from './window-layout/tools'
import { ownSizesStore, useWindowLayout } from './window-layout/use-window-layout'

const TablesView = lazyComponent(() => import('../tables/tables-view'))
export const EditorTabs = lazyComponent(() => import('../editor/editor-tabs'))
const LessonPanel = lazyComponent(() => import('../lessons/lesson-panel'))
const ExampleColumn = lazyComponent(() => import('./example/example-column'))
const WorkshopPanel = lazyComponent(() => import('../lessons/workshop/workshop-panel'))
const TerminalPanel = lazyComponent(() => import('../terminal/terminal-panel'))
const BrowserPanel = lazyComponent(() => import('../browser/browser-panel'))

export const preloadLessonPanels = (isWorkshop: boolean) =>
  Promise.all([EditorTabs.preload(), (isWorkshop ? WorkshopPanel : LessonPanel).preload()])

/** The stage and the panels, in the places of `arrangeWindow`. A hidden panel stays mounted. */
export function Workspace({ isAside = false }: { readonly isAside?: boolean }) {
  const page = usePage()
  const isSmall = small.use()
  useEffect(() => {
    const editorOpen = !isSmall && page.storage.readSetting('editorOpen')
    viewStore(page).setState({ editorOpen })
  }, [isSmall])
  // This starts the schedule, whichever view is shown.
  useIsEngineLoaded()
  useScheduled('details', Inspector)

  const [main, height] = useHeight()
  const [stageHead, stageHeadHeight] = useHeight()
  const layout = useWindowLayout(height || innerHeight, stageHeadHeight)
  const { places, column, row } = layout
  const { template, areaOf, cell } = gridOf(Object.values(places))
  const hasShell = shellStore.use((state) => state.tabs.length > 0)
  const hasBrowser = useValue(isBrowserOpenOf(useSession()))
  const isTimelineEnlarged = chartStore.use((state) => state.isOpen)
  const keepsPicture =
    innerWidth >= WINDOW_MIN.width && innerHeight >= WINDOW_MIN.height && !isTimelineEnlarged
  const setSizes = ownSizesStore(page).setState
  return (
    <main
      ref={main}
      className="grid flex-1 overflow-clip *:relative *:min-h-0 *:min-w-0 *:border-line zoomed:h-110 zoomed:flex-none"
      style={{ gridTemplate: template, minHeight: keepsPicture ? layout.heightMin : 0 }}
    >
      <div
        id={isAside ? undefined : 'editor-panel'}
        className="overflow-hidden"
        {...cell(places.tabs)}
        data-above-browser={(places.browser && places.browser.x === places.tabs?.x) || undefined}
      >
        {!isAside && <Tabs layout={layout} />}
      </div>
      {column && (
        <Separator
          label={column.work === 'manifest' ? 'Manifest width' : 'Panel width'}
          orientation="vertical"
          gridArea={areaOf(column)}
          size={column.width}
          min={column.dragMin}
          max={innerWidth - STAGE_MIN.width}
          onResize={(width) =>
            setSizes((own) => ({ ...withWidth(own, column.work, width), draggedFor: column.key }))
          }
        />
      )}
      <div
        className="overflow-hidden inert:-z-1"
        inert={layout.isStageCovered}
        {...cell(places.stage)}
      >
        {!isAside && <StagePanel head={stageHead} />}
      </div>
      {row && (
        <Separator
          label="Height of the terminal"
          orientation="horizontal"
          gridArea={areaOf(row)}
          size={row.height}
          min={TERMINAL_HEIGHT.min}
          max={row.y + row.height - STAGE_MIN.height}
          onResize={(terminalHeight) => {
            setSizes({ terminalHeight, heightDraggedFor: row.key })
            browserSizeStore(page).setState({ isEnlarged: false })
          }}
        />
      )}
      {/* The browser comes first, because only Shift+Tab leaves a shell. */}
      <div {...cell(places.browser)}>
        <Lazy what="The browser" fallback={null}>
          {hasBrowser && !isAside && <BrowserPanel isShown={!!places.browser} />}
        </Lazy>
      </div>
      <div className="workspace-terminal bg-surface" {...cell(places.terminal)}>
        {hasShell && places.terminal && !isAside && <TypeAhead />}
        <Lazy what="The shell" fallback={null}>
          {hasShell && <TerminalPanel isShown={!!places.terminal && !isAside} />}
        </Lazy>
      </div>
    </main>
  )
}

/** The toolbar, and below it either the stage or the tree and tables. */
const StagePanel = memo(({ head }: { readonly head: Ref<HTMLDivElement> }) => {
  const tables = useStageView() === 'tables'
  return (
    <div className="stage-panel flex h-full flex-col bg-page">
      <div ref={head} className="stage-head enlarged">
        <StageBar />
      </div>
      {tables ? (
        <Lazy key="tables" what="The tree" fallback={<div className="flex-1 bg-surface" />}>
          <TablesView />
        </Lazy>
      ) : (
        <Lazy key="stage" what="The stage" fallback={<div className="flex-1 bg-page" />}>
          <ArrangedStage />
        </Lazy>
      )}
    </div>
  )
})

function Tabs({ layout: { places, textWidth } }: { readonly layout: WindowLayout }) {
  const session = useSession()
  const open = useOpenPanels()
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const isWorkshop = useHasWorkshop() && !hasLesson
  // The editor carries out an Apply, so it stays mounted until then, even if it is closed.
  const isQueued = editorRequestsStore.use(({ request }) => request?.startsWith('apply') === true)
  const isApplying = isApplyingStore.use((state) => state.isApplying) || isQueued
  const front = frontTab(session.page, open) ?? (isApplying ? 'manifest' : undefined)
  if (!front) return null
  const isBehind = front !== 'lesson' && textWidth === undefined
  const lesson = open.includes('lesson') && (
    <Lazy what={isWorkshop ? 'The workshop' : 'The lesson'} fallback={null}>
      {session.page.isExample ? (
        <ExampleColumn isBrief={isBehind || open.includes('inspector')} />
      ) : isWorkshop ? (
        <WorkshopPanel isHidden={isBehind} />
      ) : (
        <LessonPanel showsGoalsOnly={isBehind} repeatsTask={isBehind && front === 'manifest'} />
      )}
    </Lazy>
  )
  // An example alone needs no tabs.
  if (session.page.isExample && open.every((panel) => panel === 'lesson' || isDrawer(panel)))
    return lesson
  const tools = TOOLS.filter(({ id }) => open.includes(id)).map((tool) => ({
    ...tool,
    content: (
      <Lazy what={tool.label} fallback={null}>
        {tool.render(session)}
      </Lazy>
    ),
  }))
  return (
    <Lazy what="The editor" fallback={<EditorSkeleton />}>
      <EditorTabs
        hasEditor={open.includes('manifest') || isApplying}
        isCovered={!places.tabs}
        lesson={lesson}
        lessonWidth={textWidth}
        hasDetailsBelow={hasDetailsBelow(session.page, open)}
        tools={tools}
        front={front}
      />
    </Lazy>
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
