import { Suspense, useEffect, useState } from 'react'
import { ErrorBoundary } from '../base/error-boundary'
import { lazyComponent } from '../base/lazy-component'
import { small } from '../base/window-width'
import { startFirstLesson } from '../lessons/learn-actions'
import { recordingStore } from '../lessons/record/recording-state'
import { ExerciseBar } from '../runs/exercise-bar'
import { PersistenceWarning } from '../runs/persistence-warning'
import { RestoreProblems } from '../runs/restore-report'
import { TaskBar } from '../runs/task-bar'
import { VisitBar } from '../runs/visit-bar'
import { useCapability } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import { Announcer } from '../session/view/announcer'
import { presenterStore } from '../session/view/presenter-mode'
import { viewStore } from '../session/view/view-settings'
import { whatIfStore } from '../session/work/what-if'
import { Welcome } from '../welcome/welcome'
import { welcomeStore } from '../welcome/welcome-state'
import { ClassLayer } from './class-slots'
import { isPanelShown, useOpenPanels } from './panels'
import { TopBar } from './top-bar'
import { EditorTabs, Lazy, Workspace } from './workspace'

const Captions = lazyComponent(() => import('../presenter/captions'))
const PresentedLesson = lazyComponent(() => import('../lessons/presenter/presented-lesson'))
const LessonSheet = lazyComponent(() => import('../lessons/sheet/lesson-sheet'))
const RecordingBar = lazyComponent(() => import('../lessons/record/recording-bar'))
const DrainRows = lazyComponent(() =>
  import('../timeline/drain-rows').then((part) => ({ default: part.DrainRows })),
)
const Timeline = lazyComponent(() => import('../timeline/timeline'))
const ExamWorkspace = lazyComponent(() => import('./exam-workspace'))
const WatchBar = lazyComponent(() => import('../what-if/watch-bar'))
const Overlays = lazyComponent(() => import('./overlays'))

const deployDemo = async (session: Session) => (await import('./deploy-demo')).deployDemo(session)

export function AppShell() {
  const isExam = lessonTabStore.use((state) => state.examView === 'screen')
  useRenderWhenPanelsLoad()
  return (
    <div className="flex h-full flex-col" data-testid="page">
      <ClassLayer />
      {isExam ? (
        <Lazy what="The exam" fallback={null}>
          <ExamWorkspace />
          <PersistenceWarning />
        </Lazy>
      ) : (
        <Layout />
      )}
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
    const loads = [EditorTabs, Timeline, Overlays].map((panel) => panel.preload())
    void Promise.all(loads).then(() => setIsLoaded(true))
  }, [])
}

/** The page layout: the top bar, the stage with its panels, and the timeline or the captions. */
function Layout() {
  const page = usePage()
  const isPresenting = presenterStore.use((state) => state.on)
  const showsTimeline = viewStore.use(({ timelineOpen }) => timelineOpen) && !isPresenting
  // Back and Next lead to the past and the present, so the visit's own bar would only shift the layout.
  const isFollowShown = isPanelShown(page, 'follow', useOpenPanels())
  const isSteppingStory = storyStore.use((state) => state.ownsMoment) && isFollowShown
  const hasWelcome = useCapability('lessons')
  const isFirstScreen =
    welcomeStore.use((state) => state.open && !state.isOpenedByUser) && hasWelcome
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const hasSlides = lessonTabStore.use((state) => state.isOpen && !state.examView)
  const watchedId = whatIfStore.use((state) => state.watchedId)
  const isRecording = recordingStore.use((state) => state.isOn) && hasWelcome
  const isSmall = small.use()
  const captions = (
    <Captions>
      <DrainRows />
    </Captions>
  )
  return (
    <>
      <ErrorBoundary what="The top bar">
        <TopBar />
      </ErrorBoundary>

      <Suspense>{isRecording && <RecordingBar />}</Suspense>
      <TaskBar />
      <ExerciseBar />
      <RestoreProblems />
      <Workspace />
      {hasWelcome && <Welcome onDeploy={deployDemo} onStartLesson={() => startFirstLesson(page)} />}
      <PersistenceWarning />
      {!isSteppingStory && !watchedId && <VisitBar />}
      <Suspense>{watchedId && <WatchBar id={watchedId} />}</Suspense>
      {showsTimeline && (
        <ErrorBoundary what="The timeline">
          <Suspense fallback={<footer className="h-[45px] border-t border-line bg-surface" />}>
            <Timeline hidesHistory={isFirstScreen} />
          </Suspense>
        </ErrorBoundary>
      )}
      {isPresenting && (
        <ErrorBoundary what="The captions">
          <Suspense fallback={<div className="captions" />}>
            {hasSlides && !isSmall ? <PresentedLesson captions={captions} /> : captions}
          </Suspense>
        </ErrorBoundary>
      )}
      {hasLesson && isSmall && (
        <ErrorBoundary what="The lesson">
          <Suspense>
            <LessonSheet />
          </Suspense>
        </ErrorBoundary>
      )}
    </>
  )
}
