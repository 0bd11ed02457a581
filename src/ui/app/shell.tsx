import { Suspense, useEffect } from 'react'
import type { ClusterSpec } from '../../lab/spec'
import { Announcer } from '../base/announcer'
import { isEmbedded } from '../base/embedded'
import { ErrorBoundary } from '../base/error-boundary'
import { lazyWithRetry } from '../base/lazy-with-retry'
import { typeScale, usePresentedWidth, usePresenter } from '../base/presenter-mode'
import { readSetting, writeSetting } from '../base/settings'
import { type SidePanel, Split } from '../base/split'
import { narrow, small } from '../base/window-width'
import { useShell } from '../commands/shell-state'
import { PersistenceWarning } from '../runs/persistence-warning'
import { RestoreProblems } from '../runs/restore-report'
import { TaskBar } from '../runs/task-bar'
import { VisitBar } from '../runs/visit-bar'
import { useConnectionTest } from '../session/connection-test'
import type { RunStart } from '../session/runs/tab-run'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import { ArrangedStage } from '../stage/arranged-stage'
import { StatusLine } from '../stage/status-line'
import { StageBar } from './stage-bar'
import { TopBar } from './top-bar'

const TablesView = lazyWithRetry(() => import('../tables/tables-view'))
const EditorPanel = lazyWithRetry(() => import('../editor/editor-panel'))
const Inspector = lazyWithRetry(() => import('../inspector/inspector'))
const Captions = lazyWithRetry(() => import('../presenter/captions'))
const EmbeddedBar = lazyWithRetry(() => import('./embedded/embedded-bar'))
const TerminalPanel = lazyWithRetry(() => import('../terminal/terminal-panel'))
const DrainRows = lazyWithRetry(() =>
  import('../timeline/drain-rows').then((part) => ({ default: part.DrainRows })),
)
const Timeline = lazyWithRetry(() => import('../timeline/timeline'))
const Overlays = lazyWithRetry(() => import('./overlays'))

interface Props {
  /** The id under which this browser tab's run is stored. Undefined if the run is not persisted. */
  readonly run: string | undefined
  onNewCluster(spec: ClusterSpec): void
  onSwitchRun(next: RunStart): void
}

/**
 * The delay before the inspector is preloaded, which leaves time for the first render and the boot.
 */
const preloadAfterMs = 2_000

/** The width that stage and inspector need side by side in presenter mode, in scaled pixels. */
const SIDE_BY_SIDE_WIDTH_MIN = 800

/**
 * The page layout: top bar, manifest editor, stage, inspector, terminal and timeline. In a narrow
 * window the inspector covers the editor, so that the stage keeps its width. In a small window
 * either panel covers the stage while it is open. Presenter mode hides editor and timeline, and in
 * a narrow window lays the inspector over the stage's right side.
 */
export function AppShell({ run, onNewCluster, onSwitchRun }: Props) {
  const isPresenting = usePresenter((state) => state.on)
  const showsManifest = useView(({ editorOpen }) => editorOpen) && !isPresenting && !isEmbedded
  const showsTimeline = useView(({ timelineOpen }) => timelineOpen) && !isPresenting && !isEmbedded
  const selection = useUi((state) => state.selection)
  const hasShell = useShell((state) => state.tabs.length > 0)
  const isSmall = small.use()
  const isTesting = useConnectionTest((state) => state.isOpen)
  const isInspecting = selection !== undefined || isTesting
  const isInspectorOverEditor = narrow.use() && showsManifest && isInspecting
  const left = showsManifest && manifestPanel(isInspectorOverEditor)
  const right = isInspecting && !isInspectorOverEditor && inspectorPanel(isPresenting)
  const cover = isSmall && (left || right)
  const drawer = usePresentedWidth() < SIDE_BY_SIDE_WIDTH_MIN && !isSmall && right
  useEffect(() => {
    useView.setState({ editorOpen: !isSmall && readSetting('editorOpen', true) })
  }, [isSmall])
  useEffect(() => {
    const timer = setTimeout(() => Inspector.preload(), preloadAfterMs)
    return () => clearTimeout(timer)
  }, [])
  return (
    <div className="flex h-full flex-col" data-testid="page">
      {(!isEmbedded || isPresenting) && (
        <ErrorBoundary what="The top bar">
          <TopBar />
        </ErrorBoundary>
      )}
      {!isEmbedded && <TaskBar />}
      <RestoreProblems />
      <main className="relative min-h-0 flex-1">
        <Split left={!isSmall && left} right={!isSmall && !drawer && right}>
          <StagePanel covered={cover !== false} />
        </Split>
        {drawer && (
          <div
            className="absolute inset-y-0 right-0 z-20 border-l border-line shadow-xl"
            style={{ width: drawer.width }}
          >
            {drawer.content}
          </div>
        )}
        {cover && <div className="absolute inset-0 z-20">{cover.content}</div>}
      </main>
      {hasShell && (
        <ErrorBoundary what="The shell">
          <Suspense
            fallback={
              <div className="h-[clamp(180px,27vh,420px)] border-t border-line bg-surface" />
            }
          >
            <TerminalPanel />
          </Suspense>
        </ErrorBoundary>
      )}
      <PersistenceWarning />
      <VisitBar />
      {showsTimeline && (
        <ErrorBoundary what="The timeline">
          <Suspense fallback={<footer className="h-[63px] border-t border-line bg-surface" />}>
            <Timeline />
          </Suspense>
        </ErrorBoundary>
      )}
      {isEmbedded && !isPresenting && (
        <Suspense>
          <EmbeddedBar />
        </Suspense>
      )}
      {isPresenting && (
        <ErrorBoundary what="The captions">
          <Suspense fallback={<div className="captions" />}>
            <Captions>
              <DrainRows />
            </Captions>
          </Suspense>
        </ErrorBoundary>
      )}
      <Announcer />
      <ErrorBoundary what="A menu or dialog">
        <Suspense>
          <Overlays run={run} onNewCluster={onNewCluster} onSwitchRun={onSwitchRun} />
        </Suspense>
      </ErrorBoundary>
    </div>
  )
}

/**
 * The center panel: the toolbar and status line, and below them either the stage or the tree and
 * tables.
 */
function StagePanel({ covered }: { readonly covered: boolean }) {
  const isPresenting = usePresenter((state) => state.on)
  const tables = useView(({ tablesOpen }) => tablesOpen)
  return (
    <div className="stage-panel flex h-full flex-col bg-stage" inert={covered}>
      <div className="stage-head enlarged">
        {!isPresenting && !isEmbedded && <StageBar />}
        <StatusLine />
      </div>
      {tables ? (
        <ErrorBoundary key="tables" what="The tree">
          <Suspense fallback={<div className="flex-1 bg-surface" />}>
            <TablesView />
          </Suspense>
        </ErrorBoundary>
      ) : (
        <ErrorBoundary key="stage" what="The stage">
          <Suspense fallback={<div className="flex-1 bg-stage" />}>
            <ArrangedStage />
          </Suspense>
        </ErrorBoundary>
      )}
    </div>
  )
}

function manifestPanel(isInspectorOverEditor: boolean): SidePanel {
  return {
    id: 'editor-panel',
    label: 'Manifest width',
    width: readSetting('size.manifest', 340),
    min: 240,
    onResizeEnd: (width) => writeSetting('size.manifest', width),
    content: (
      <>
        <ErrorBoundary what="The editor">
          <Suspense fallback={<EditorSkeleton />}>
            <div className="h-full" inert={isInspectorOverEditor}>
              <EditorPanel />
            </div>
          </Suspense>
        </ErrorBoundary>
        {isInspectorOverEditor && (
          <div className="absolute inset-0 z-10">
            <InspectorView />
          </div>
        )}
      </>
    ),
  }
}

const INSPECTOR_WIDTH = 300

/**
 * The inspector's side panel. Presenter mode widens it for the larger type, and does not save that
 * width.
 */
function inspectorPanel(isPresenting: boolean): SidePanel {
  return {
    id: isPresenting ? 'inspector-panel-presenting' : 'inspector-panel',
    label: 'Inspector width',
    width: isPresenting
      ? Math.round(INSPECTOR_WIDTH * typeScale())
      : readSetting('size.inspector', INSPECTOR_WIDTH),
    min: 240,
    onResizeEnd: (width) => isPresenting || writeSetting('size.inspector', width),
    content: <InspectorView />,
  }
}

function InspectorView() {
  return (
    <ErrorBoundary what="The inspector">
      <Suspense fallback={<div className="h-full bg-surface" />}>
        <div className="enlarged h-full">
          <Inspector />
        </div>
      </Suspense>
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
