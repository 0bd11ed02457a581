import './bottom-bar.css'
import { Suspense, useEffect, useState } from 'react'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { small } from '../base/window-width'
import { recordingStore } from '../lessons/record/recording-state'
import { ExerciseBar } from '../runs/exercise-bar'
import { PersistenceWarning } from '../runs/persistence-warning'
import { RestoreProblems } from '../runs/restore-report'
import { TaskBar } from '../runs/task-bar'
import { useCapability } from '../session/capabilities'
import { usePage, useRun } from '../session/owners/contexts'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { useIsSetAside } from '../session/teaching/open-example'
import { Announcer } from '../session/view/announcer'
import { presenterStore } from '../session/view/presenter-mode'
import { ClassLayer } from './class-slots'
import { captureInput } from './input/capture-input'
import { TopBar } from './top-bar'
import { EditorTabs, Lazy, Workspace } from './workspace'

const PresentedLesson = lazyComponent(() => import('../lessons/presenter/presented-lesson'))
const LessonSheet = lazyComponent(() => import('../lessons/sheet/lesson-sheet'))
const RecordingBar = lazyComponent(() => import('../lessons/record/recording-bar'))
const BottomBar = lazyComponent(() => import('./bottom-bar'))
const ExamWorkspace = lazyComponent(() => import('./exam-workspace'))
const Overlays = lazyComponent(() => import('./overlays'))

export function AppShell() {
  const isExam = lessonTabStore.use((state) => state.examView === 'screen')
  const page = usePage()
  const isAside = useIsSetAside(page)
  // An effect could run after the first picture.
  captureInput(page)
  useStandstill(isAside)
  useRenderWhenPanelsLoad()
  return (
    <div
      className="flex h-full flex-col zoomed:relative zoomed:overflow-x-hidden"
      data-testid={isAside ? undefined : 'page'}
      hidden={isAside}
    >
      {!isAside && <ClassLayer />}
      {isExam ? (
        <Lazy what="The exam" fallback={null}>
          <ExamWorkspace />
        </Lazy>
      ) : (
        <Layout isAside={isAside} />
      )}
      {!isAside && <PersistenceWarning />}
      {!isAside && <Announcer />}
      <ErrorBoundary what="A menu or dialog">
        <Suspense>{!isAside && <Overlays />}</Suspense>
      </ErrorBoundary>
    </div>
  )
}

/** Stops the clock of a cluster that an example covers. That is no input, so its run stays the same. */
function useStandstill(isAside: boolean): void {
  const { engine } = useRun((run) => run.present)
  useEffect(() => {
    if (!isAside) return undefined
    const options = { type: 'configure', holdsAutoPauses: false, skipsWaits: 'never' } as const
    engine.lab.pace({ ...options, isSetAside: true })
    return () => engine.lab.pace(options)
  }, [engine, isAside])
}

/** React delays a suspended component until 300 ms after the last fallback, but not in an update. */
function useRenderWhenPanelsLoad(): void {
  const [, setIsLoaded] = useState(false)
  useEffect(() => {
    const loads = [EditorTabs, BottomBar, Overlays].map((panel) => panel.preload())
    void Promise.all(loads).then(() => setIsLoaded(true))
  }, [])
}

/**
 * The page's four places: the top bar, the side panel, the stage and the bottom bar. Behind an example,
 * only the workspace stays mounted, because its terminal holds the user's shells.
 */
function Layout({ isAside }: { readonly isAside: boolean }) {
  return (
    <>
      {!isAside && <AboveWorkspace />}
      <Workspace isAside={isAside} />
      {!isAside && <BelowWorkspace />}
    </>
  )
}

function AboveWorkspace() {
  const isPresenting = presenterStore.use((state) => state.on)
  const canRecord = useCapability('lessons')
  const isRecording = recordingStore.use((state) => state.isOn) && canRecord
  return (
    <>
      <ErrorBoundary what="The top bar">
        {isPresenting ? (
          <header className="sr-only">
            <h1>Kubarium, presenter mode</h1>
          </header>
        ) : (
          <TopBar />
        )}
      </ErrorBoundary>
      <Suspense>{isRecording && <RecordingBar />}</Suspense>
      <TaskBar />
      <ExerciseBar />
    </>
  )
}

function BelowWorkspace() {
  const hasLessons = useCapability('lessons')
  const isPresenting = presenterStore.use((state) => state.on)
  const hasLesson = lessonTabStore.use((state) => state.isOpen) && hasLessons
  const hasSlides = lessonTabStore.use((state) => !state.examView) && hasLesson
  const isSmall = small.use()
  return (
    <>
      <Lazy what="The lesson" fallback={null}>
        {isPresenting && hasSlides && !isSmall && <PresentedLesson />}
      </Lazy>
      <Lazy what="The bottom bar" fallback={<BottomBarSkeleton />}>
        <BottomBar />
      </Lazy>
      <Lazy what="The lesson" fallback={null}>
        {hasLesson && isSmall && <LessonSheet />}
      </Lazy>
      <RestoreProblems />
    </>
  )
}

function BottomBarSkeleton() {
  return (
    <footer className="shrink-0 border-t border-line bg-surface">
      <div className="bottom-bar enlarged" />
    </footer>
  )
}
