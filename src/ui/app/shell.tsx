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
import { usePage } from '../session/owners/contexts'
import { lessonTabStore } from '../session/teaching/lesson-tab'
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
  // An effect could run after the first picture.
  captureInput(usePage())
  useRenderWhenPanelsLoad()
  return (
    <div
      className="flex h-full flex-col zoomed:relative zoomed:overflow-x-hidden"
      data-testid="page"
    >
      <ClassLayer />
      {isExam ? (
        <Lazy what="The exam" fallback={null}>
          <ExamWorkspace />
        </Lazy>
      ) : (
        <Layout />
      )}
      <PersistenceWarning />
      <Announcer />
      <ErrorBoundary what="A menu or dialog">
        <Suspense>
          <Overlays />
        </Suspense>
      </ErrorBoundary>
    </div>
  )
}

/** React delays a suspended component until 300 ms after the last fallback, but not in an update. */
function useRenderWhenPanelsLoad(): void {
  const [, setIsLoaded] = useState(false)
  useEffect(() => {
    const loads = [EditorTabs, BottomBar, Overlays].map((panel) => panel.preload())
    void Promise.all(loads).then(() => setIsLoaded(true))
  }, [])
}

/** The page's four places: the top bar, the side panel, the stage and the bottom bar. */
function Layout() {
  const isPresenting = presenterStore.use((state) => state.on)
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const hasSlides = lessonTabStore.use((state) => state.isOpen && !state.examView)
  const canRecord = useCapability('lessons')
  const isRecording = recordingStore.use((state) => state.isOn) && canRecord
  const isSmall = small.use()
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
      <Workspace />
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
