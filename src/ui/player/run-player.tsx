import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { EngineClient } from '#hosts/worker/client'
import { lazyComponent } from '../base/loading/lazy-component'
import { speedActions } from '../clock/clock-actions'
import { setSpeed, togglePause } from '../clock/speed'
import { bindKeys, shortcutHandler } from '../commands/keys'
import { UndoButton } from '../commands/notice-line'
import { undoLatest } from '../commands/undo-history'
import { statusOf, statusText } from '../kinds/cluster/current-status'
import { MessageList } from '../narrator/message-row'
import { EngineFailure, type StoppedEngine } from '../runs/engine-failure'
import { ExerciseBar } from '../runs/exercise-bar'
import { isRunLink } from '../runs/link'
import { RestoreProblems, showRestoreReport } from '../runs/restore-report'
import type { ClockSpeed } from '../session/engine/clock-mode'
import { isUp } from '../session/engine/lab-store'
import { openBootSession } from '../session/moments/boot-session'
import { bootMomentFor } from '../session/moments/built-moments'
import { Rewinder } from '../session/moments/rewinder'
import { openSession } from '../session/open-session'
import { useRun, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { PageProvider } from '../session/owners/page-provider'
import { Run } from '../session/owners/run'
import type { Session } from '../session/owners/session'
import { perRun } from '../session/owners/stores'
import type { RunStart } from '../session/runs/run-start'
import { withHistorySkipped } from '../session/runs/tab-run'
import { useValue } from '../session/sources/hooks'
import { setExercise } from '../session/teaching/spoilers'
import { parseArrangement } from '../session/view/arrangement-state'
import {
  chooseView,
  nextArrangement,
  toggleTables,
  useStageView,
} from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { ArrangedStage, preloadMachinesStage } from '../stage/arranged-stage'
import { Controls } from './controls'
import { isInView, subscribeToView } from './in-view'
import { PlayerStage } from './player-stage'
import { LatestNews, TextBox } from './text-box'

const TablesView = lazyComponent(() => import('../tables/tables-view'))

/** Plays the run in a URL fragment, or else a new cluster, which `engine` may be booting already. */
export async function startRunPlayer(
  page: Page,
  hash: string,
  engine?: EngineClient,
): Promise<ReactNode> {
  const note = hash && "This link doesn't work. This is a new cluster."
  const shared = isRunLink(hash) ? await readRunLink(hash) : undefined
  const start = shared ?? {
    spec: defaultSpec,
    id: undefined,
    note,
    bootMoment: bootMomentFor(defaultSpec),
  }
  openRun(page, start, engine)
  await preloadMachinesStage()
  return (
    <PageProvider page={page}>
      <RunPlayer first={start} hash={hash} />
    </PageProvider>
  )
}

/** Undefined if the link is damaged. */
async function readRunLink(hash: string): Promise<RunStart | undefined> {
  const [{ parseRunLink }, { runStartFrom }] = await Promise.all([
    import('../runs/run-link'),
    import('../runs/run-files'),
  ])
  const parsed = await parseRunLink(hash)
  return parsed.ok ? runStartFrom(parsed.run) : undefined
}

const rewinderOf = perRun((run) => new Rewinder(run))
/** Mounts the stage anew for each run, whose stores it fills when it mounts. */
const stageKeyOf = perRun((run) => run.present.id)

function openRun(page: Page, start: RunStart, engine = page.startEngine(start.spec, start)): void {
  const { bootMoment, past, isHistorySkipped } = start
  const session = bootMoment
    ? openBootSession(page, engine, bootMoment)
    : openSession(page, engine, start)
  page.run = new Run(start, session)
  setExercise(page, start.exerciseFrom)
  chooseView(page, parseArrangement(start.arrangement))
  engine.lab.record({ captions: true })
  const skippedTo = isHistorySkipped ? past?.restore : undefined
  // A crash of the engine is reported by its `onFailure`.
  engine.lab.restoreReport().then(
    (report) => showRestoreReport(page, { report, skippedTo, unopenedTabs: [] }),
    () => {},
  )
}

function replaceRun(run: Run, start: RunStart): void {
  run.close()
  openRun(run.page, start)
}

function RunPlayer({ first, hash }: { readonly first: RunStart; readonly hash: string }) {
  const run = useRun((run) => run)
  const session = useSession()
  const rewinder = rewinderOf(run)
  const [failure, setFailure] = useState<StoppedEngine>()
  const { canStepBack, caption } = useValue(rewinder)
  const view = useStageView()
  useEffect(() => pauseOutOfView(session), [session])
  useEffect(() => {
    setFailure(undefined)
    session.engine.onFailure((message) => {
      const { past, outcome } = run.start
      const canSkipHistory = past?.restore && outcome && !isUp(session.lab.get())
      if (canSkipHistory) replaceRun(run, withHistorySkipped(run.start))
      else setFailure({ message })
    })
  }, [session, run])
  const actions = useMemo(
    () => ({
      back: () => void rewinder.stepCaption(-1),
      next: () => void rewinder.stepCaption(1),
      restart: () => replaceRun(run, first),
      togglePause: () => togglePause(run.shown),
    }),
    [rewinder, run, first],
  )
  useEffect(() => bindPlayerKeys(session, actions.back), [session, actions])
  return (
    <>
      <ExerciseBar />
      <RestoreProblems />
      <MessageList />
      <PlayerStage key={stageKeyOf(run)}>
        {view === 'tables' ? <TablesView /> : <ArrangedStage />}
      </PlayerStage>
      <footer className="player-footer enlarged" data-testid="embedded">
        <TextBox>
          {first.note && <p className="player-note">{first.note}</p>}
          <LatestNews caption={caption} />
          <StatusLine />
        </TextBox>
        <Controls hash={hash} canGoBack={canStepBack} canGoOn actions={actions}>
          <span className="max-sm:hidden">
            <UndoButton />
          </span>
        </Controls>
      </footer>
      {failure && <EngineFailure {...failure} onRestart={actions.restart} />}
    </>
  )
}

function StatusLine() {
  const session = useSession()
  const { state } = useValue(session.api)
  const status = useValue(statusOf(session))
  const [tone, sentence] = [status.tone, statusText(status)]
  return (
    <p className="text-xs text-muted" data-testid="api" data-state={state} data-tone={tone}>
      {sentence}
    </p>
  )
}

/** Binds the main page's keys for the clock's speed, the view, going back and Undo. */
function bindPlayerKeys(session: Session, back: () => void): () => void {
  const { page } = session
  const delayed = [...speedActions(session), { binding: 'b', run: back }].flatMap(
    ({ binding, run }) =>
      binding ? [[binding, shortcutHandler(page, run, { isDelayed: true })]] : [],
  )
  return bindKeys(page, {
    ...Object.fromEntries(delayed),
    a: shortcutHandler(page, () => nextArrangement(page)),
    t: shortcutHandler(page, () => toggleTables(page)),
    p: shortcutHandler(page, presenterStore(page).getState().toggle),
    '$mod+KeyZ': shortcutHandler(page, () => undoLatest(session)),
  })
}

function pauseOutOfView(session: Session): () => void {
  /** Undefined unless this function has paused the clock. */
  let resumeSpeed: ClockSpeed | undefined
  const update = () => {
    const speed = session.lab.get()?.speed
    if (isInView() ? !resumeSpeed : resumeSpeed || !speed) return
    setSpeed(session, resumeSpeed ?? 0)
    resumeSpeed = isInView() ? undefined : speed
  }
  const subscriptions = [subscribeToView(update), session.lab.subscribe(update)]
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}
