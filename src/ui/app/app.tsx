import { Suspense, useEffect } from 'react'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { EngineFailure, type StoppedEngine } from '../runs/engine-failure'
import { Restoring } from '../runs/restoring'
import { useCapability } from '../session/capabilities'
import { isUp } from '../session/engine/lab-store'
import { usePresenterAttribute } from '../session/view/presenter-mode'
import { useThemeAttribute } from '../session/view/theme'
import './replaying.css'
import { SessionContext, usePage, useRun, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { PageProvider } from '../session/owners/page-provider'
import { sessionStore } from '../session/owners/stores'
import { postponedRunStore } from '../session/runs/postponed-run'
import { cancelReplay, rewindStore } from '../session/runs/rewind'
import { restartRun, skipHistory } from '../session/runs/switch-run'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { exampleStore, useIsSetAside } from '../session/teaching/open-example'
import { storyStore } from '../session/teaching/story-state'
import { useExampleLinks } from './example/example-links'
import { AppShell } from './shell'

const StoryDriver = lazyComponent(() => import('../explain-panel/story-driver'))
const LessonDriver = lazyComponent(() => import('../lessons/lesson-driver'))

/** The crash of a session's engine. `failure` is undefined while the engine runs. */
const failureStore = sessionStore<{ readonly failure?: StoppedEngine }>(
  () => ({}),
  (store, { page: { run }, engine, lab }) =>
    engine.onFailure((message, failed) => {
      const { past, outcome } = run.start
      // The engine crashed while replaying a run that another version recorded. Restore only the
      // run's final state, without replaying its inputs.
      if (past?.restore && outcome && !isUp(lab.get())) void skipHistory(run)
      else store.setState({ failure: { message, run: failed } })
    }),
)

/** The root component of the simulator's page. */
export function App({ page }: { readonly page: Page }) {
  return (
    <PageProvider page={page}>
      <Simulator />
      <ExamplePage />
    </PageProvider>
  )
}

/** The page of the example that plays, if there is one. */
function ExamplePage() {
  const page = exampleStore.use(({ shown }) => shown?.page)
  useExampleLinks()
  return (
    page && (
      <PageProvider key={page.id} page={page}>
        <Simulator />
      </PageProvider>
    )
  )
}

function Simulator() {
  const page = usePage()
  const isAside = useIsSetAside(page)
  useThemeAttribute()
  usePresenterAttribute()
  const presentId = useRun((run) => run.present.id)
  const isStoryOpen = storyStore.use((state) => state.request !== undefined)
  const isLessonOpen = lessonTabStore.use((state) => state.isOpen)
  const hasLessons = useCapability('lessons')
  return (
    <>
      <ErrorBoundary key={presentId} what="The page">
        <AppShell />
      </ErrorBoundary>
      <Suspense>{isStoryOpen && !isAside && <StoryDriver />}</Suspense>
      <Suspense>{isLessonOpen && hasLessons && <LessonDriver />}</Suspense>
      {!isAside && <RunStatus />}
    </>
  )
}

/** The progress of a replay, and the alert after a crash. */
function RunStatus() {
  const run = useRun((run) => run)
  const session = useSession()
  const replay = rewindStore.use((state) => state.replay)
  const isPostponed = postponedRunStore.use((state) => state.session === session)
  // An exam shows its replay itself, without the buttons that would replace its cluster.
  const isExam = lessonTabStore.use((state) => state.examView === 'screen')
  const failure = failureStore.use((state) => state.failure)
  const { past, outcome } = run.start
  const restart = () => restartRun(run, session.spec)
  useEffect(() => {
    document.documentElement.dataset.replaying = String(replay !== undefined)
  }, [replay])
  return (
    <>
      {replay && (
        <SessionContext value={replay.session}>
          <Restoring until={replay.until} isRewind onStop={() => cancelReplay(run)} />
        </SessionContext>
      )}
      {past && !run.isRewind && !isPostponed && !isExam && (
        <Restoring
          key={session.id}
          until={past.time}
          isRewind={false}
          onStop={restart}
          onSkip={outcome && (() => skipHistory(run))}
        />
      )}
      {failure && <EngineFailure {...failure} onRestart={restart} />}
    </>
  )
}
