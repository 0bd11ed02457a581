// Opens lessons, and moves between their steps.

import { isSpeed, stepBegunBy } from '#engine/lab/runs/run'
import type { RunFile } from '#engine/lab/runs/run-file'
import { jsonEqual } from '#engine/std/json-equal'
import type { Lesson, Step } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { parseVariant } from '#teaching/lessons/format/parse-variant'
import { revisionOf } from '#teaching/lessons/format/revision'
import { firstVariant } from '#teaching/lessons/format/variant-number'
import { originOf } from '#teaching/lessons/play/start'
import { checksOf } from '#teaching/lessons/play/step'
import { predictedChoices } from '#teaching/lessons/predictions/stored-choice'
import { findRevision } from '#teaching/lessons/revisions'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { perPage } from '../session/owners/stores'
import { postponedRunStore } from '../session/runs/postponed-run'
import { deleteProofs, findProof, proofsOf } from '../session/runs/proofs'
import {
  type LessonSource,
  lessonStore,
  newStepView,
  type OpenLesson,
  phaseOf,
  type StepView,
} from '../session/teaching/open-lesson'
import { raisePanel } from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { notify } from '../session/view/ui-state'
import { clearEarnedSteps } from './attempt-runs'
import { loadProofs } from './earned-steps'
import { isPracticing } from './exam/attempts'
import { pauseExamWhileOpening } from './exam/restoring'
import { limitAttempts } from './exam/sitting'
import { showError } from './homework/homework-dialog'
import { returnToPresent } from './lesson-actions'
import { progressIn } from './progress'
import { isRunOf, newCluster, resumedRun, rewoundRun, runAfterProof, waitUntilUp } from './setups'
import { loadRunFile } from './stored-run-file'
import {
  type LessonIdentity,
  OpeningTask,
  type SwitchTarget,
  switchToLessonRun,
} from './switch-run'
import { readTabLesson } from './tab-lesson'
import { leaveLesson, statusIn } from './track-lesson'
import {
  conflictsWithPresenter,
  variantForNewAttempt,
  variantToOpen,
  withNextExamVariant,
  withVariant,
} from './variants'
import { verdictOf } from './verdict'

/**
 * Opens a lesson at a step, in a new cluster. Without `step`, it continues where the user left off, in
 * the same run if that is still stored.
 */
export async function openLesson(page: Page, source: LessonSource, step?: number): Promise<void> {
  const lesson = parseOrReport(page, source)
  if (!lesson) return
  if (hasTrait(lesson, 'ownPage')) return page.features.playExample?.({ source, step })
  if (lesson.exam) limitAttempts(page, source)
  const { open, opening } = lessonStore(page).getState()
  if (step === undefined && open?.source.id === source.id && open.source.text === source.text) {
    lessonStore(page).setState({ failure: undefined })
    opening?.cancel()
    raisePanel(page, 'lesson')
    return
  }
  const task = new OpeningTask(page, lesson.title)
  const subject = { source, lesson }
  pauseExamWhileOpening(task, subject)
  const wanted = Math.max(
    0,
    Math.min(step ?? progressIn(page, source.id).latestStep, lesson.steps.length - 1),
  )
  await loadProofs(page, source.id)
  // An exam that hasn't started gets a new cluster, because the user may have changed the old one.
  const progress = progressIn(page, source.id)
  const resumes = lesson.exam ? progress.sitting && !isPracticing(progress) : step === undefined
  const first = lesson.exam ? 0 : wanted
  await (resumes ? resume(task, subject, first) : beginAt(task, subject, first))
}

/** Continues the attempt in a step's cluster. If its run is gone, the step's proof takes its place. */
async function resume(task: OpeningTask, subject: LessonIdentity, step: number): Promise<void> {
  const { page } = task
  const { source, lesson } = subject
  const first = originOf(lesson, step).firstStep
  const { id, revision, variant } = progressIn(page, source.id).runs[first] ?? {}
  if (conflictsWithPresenter(page, variant) && !lesson.exam) return beginAt(task, subject, step)
  const viewOf = await loadStoredViews(task, subject)
  if (!viewOf) return
  const isCurrent = id !== undefined && id === page.run.start.id
  const canAdopt = isCurrent && revision === revisionOf(lesson)
  if (canAdopt && (await adoptCurrentRun(task, withVariant(subject, variant), viewOf))) return
  const run = await loadRunFile(id)
  const recording = run ? { run, revision, variant } : findProof(source.id, step)
  if (!recording) return beginAt(task, subject, step)
  const recorded = withVariant(subject, recording.variant)
  const setup = await resumedRun(recorded.lesson, recording, run && !isCurrent ? id : undefined)
  const isRepeated = await switchToRecording(task, { ...recorded, setup, viewOf }, step)
  if (isRepeated) await dropRefutedProof(page, subject, recording.run)
}

/**
 * Shows the user's earlier work, and returns whether all of it was repeated. If its replay fails, `step`
 * begins in a new cluster, so that the lesson still opens.
 */
async function switchToRecording(task: OpeningTask, target: SwitchTarget, step: number) {
  const { page } = task
  const played = await switchToLessonRun(task, target)
  const cause = played?.problem?.message ?? played?.divergence
  if (!played || cause === undefined) return played !== undefined
  if (
    !played.problem ||
    (await beginInNewCluster(new OpeningTask(page, target.lesson.title), target, step))
  ) {
    showError(
      page,
      "Your cluster isn't as you left it",
      `This version of Kubarium couldn't repeat all of your earlier work. ${cause} The steps that you finished stay in your result.`,
    )
  }
  return false
}

/**
 * Format 1 kept a step marked as done after a retry had replaced its run. Drops the proof that was
 * migrated from such a run, now that its replay has left the step open.
 */
async function dropRefutedProof(
  page: Page,
  { source, lesson }: LessonIdentity,
  replayed: RunFile,
): Promise<void> {
  const { open } = lessonStore(page).getState()
  if (open?.source !== source || phaseOf(open) === 'done') return
  const findRefuted = () => {
    const proof = findProof(source.id, open.status.step)
    return proof && !proof.revision && proof.run.traceHash === replayed.traceHash
      ? proof
      : undefined
  }
  if (!findRefuted()) return
  const first = findRevision(source.id, undefined)
  // If the download fails, the proof stays until the lesson opens again.
  const text = first ? await first.loadText().catch(() => undefined) : source.text
  if (text === undefined) return
  // A step whose goals have changed since then may be open although it was solved.
  const goalsIn = ({ steps }: Lesson) => steps[open.status.step]?.goals.map(({ check }) => check)
  const recorded = parseLesson(text)
  if (!recorded.ok || !jsonEqual(goalsIn(recorded.lesson), goalsIn(lesson))) return
  // The user may have earned the step during the download.
  const refuted = findRefuted()
  if (refuted) await deleteProofs([refuted])
}

/** Begins a step in another cluster. A proof leads past the earlier steps that have no solution. */
async function beginAt(task: OpeningTask, subject: LessonIdentity, wanted: number): Promise<void> {
  const { page } = task
  const { lesson } = subject
  const proof = proofOnTheWay(subject, originOf(lesson, wanted).firstStep, wanted)
  if (!proof) return void (await beginInNewCluster(task, subject, wanted))
  const recorded = withVariant(subject, proof.variant)
  const setup = await runAfterProof(
    recorded.lesson,
    proof,
    lastReachableStep(page, lesson, proof.step + 1, wanted),
  )
  await switchToRecording(task, { ...recorded, setup, viewOf: () => newStepView }, wanted)
}

/** False if the setup failed or was cancelled. */
async function beginInNewCluster(task: OpeningTask, subject: LessonIdentity, wanted: number) {
  const { page } = task
  const { source, lesson } = subject.lesson.exam ? withNextExamVariant(page, subject) : subject
  const step = lastReachableStep(page, lesson, originOf(lesson, wanted).firstStep, wanted)
  const setup = await newCluster(lesson, step)
  const played = await switchToLessonRun(task, {
    source,
    lesson,
    setup,
    viewOf: () => newStepView,
    isNewAttempt: true,
  })
  return played !== undefined && !played.problem
}

/** The proof of the last earned step without a solution, from `first` to just before `wanted`. */
function proofOnTheWay({ source, lesson }: LessonIdentity, first: number, wanted: number) {
  return proofsOf(source.id).findLast(
    ({ step }) => step >= first && step < wanted && !isPlayable(lesson.steps[step]!),
  )
}

/** Opens the first step in a new cluster, and then removes the earned steps. The caller confirms. */
export async function restartLesson(open: OpenLesson): Promise<void> {
  const { page } = open.session
  const { source, lesson } = withVariant(open, variantForNewAttempt(page, open.source.id))
  const isOpen = await beginInNewCluster(
    new OpeningTask(open.session.page, lesson.title),
    { source, lesson },
    0,
  )
  if (isOpen) await clearEarnedSteps(open)
}

/** Lets presenter mode change the open lesson's variant. */
export const watchPresenterMode = perPage((page) =>
  presenterStore(page).subscribe(({ on }, before) => {
    if (on && !before.on) void presentFirstValues(page)
  }),
)

/** Opens the step again with the first values, unless that would discard the user's work. */
async function presentFirstValues(page: Page): Promise<void> {
  const { open, opening } = lessonStore(page).getState()
  if (!open || opening || open.lesson.exam) return
  if (!conflictsWithPresenter(page, open.lesson.variant?.number)) return
  const { inputs } = await open.session.engine.lab.run().catch(() => ({ inputs: [] }))
  if (inputs.slice(inputs.findIndex(stepBegunBy) + 1).every(isSpeed)) {
    const subject = withVariant(open, firstVariant)
    await beginInNewCluster(new OpeningTask(page, subject.lesson.title), subject, open.status.step)
  } else notify(page, 'This attempt has your own values. Restart it for the first ones.')
}

/**
 * Opens a step of the open lesson. Within one cluster, the user's work in the steps before it is kept,
 * and the solutions of those that aren't done are played.
 */
export async function openStep(page: Page, wanted: number): Promise<void> {
  const { open, opening } = lessonStore(page).getState()
  if (!open || opening || open.lesson.exam) return
  const { source, lesson, status } = open
  if (originOf(lesson, wanted).firstStep !== originOf(lesson, status.step).firstStep) {
    return openLesson(page, source, wanted)
  }
  const firstUndone = status.step + (phaseOf(open) === 'done' ? 1 : 0)
  if (proofOnTheWay(open, firstUndone, wanted)) return openLesson(page, source, wanted)
  const to = lastReachableStep(page, lesson, firstUndone, wanted)
  if (to === status.step && to !== wanted) return
  if (to === firstUndone && to > status.step) return beginNextStep(open)
  const task = new OpeningTask(page, lesson.title)
  const setup = await rewoundRun(open, { from: Math.min(to, firstUndone), to })
  await switchToLessonRun(task, { source, lesson, setup, viewOf: () => newStepView })
}

/** An experiment that differed is retried in a new cluster, because an earlier step may be the cause. */
export async function retryStep(page: Page): Promise<void> {
  const { open, opening } = lessonStore(page).getState()
  if (!open || opening) return
  const { step } = open.status
  await (verdictOf(open)?.type === 'differed'
    ? openLesson(page, open.source, step)
    : openStep(page, step))
}

/** Opens the next step. Does nothing in the last one. */
export async function nextStep(page: Page): Promise<void> {
  const { open } = lessonStore(page).getState()
  if (open && open.status.step < open.lesson.steps.length - 1)
    await openStep(page, open.status.step + 1)
}

/** The sessions to which a `beginStep` is on its way, so that a double click sends only one. */
const beginningStep = new WeakSet<Session>()

async function beginNextStep({ lesson, session, status }: OpenLesson): Promise<void> {
  if (beginningStep.has(session)) return
  beginningStep.add(session)
  const step = status.step + 1
  await returnToPresent(session.page)
  session.engine.lab.cancel()
  await session.engine.lab
    .command([
      { type: 'speed', speed: lesson.steps[step]?.prediction ? 0 : 1 },
      { type: 'beginStep', ...checksOf(lesson.steps[step]!, step) },
    ])
    .catch(() => [])
  beginningStep.delete(session)
}

/** Continues the lesson that the tab showed before a reload. Does nothing if one is already open. */
export async function continueAfterReload(page: Page): Promise<void> {
  const { open, opening, failure } = lessonStore(page).getState()
  if (open || opening || failure) return
  const stored = readTabLesson()
  const parsed = stored && parseLesson(stored.source.text, stored.variant)
  if (!stored || !parsed?.ok) return leaveLesson(page)
  const { source, step, view, wayBack } = stored
  const task = new OpeningTask(page, parsed.lesson.title)
  lessonStore(page).setState({ wayBack })
  const subject = { source, lesson: parsed.lesson }
  pauseExamWhileOpening(task, subject)
  const storedViewOf = await loadStoredViews(task, subject)
  if (!storedViewOf) return
  const viewOf = (at: number) => (at === step ? view : storedViewOf(at))
  await loadProofs(page, source.id)
  if (await adoptCurrentRun(task, subject, viewOf)) return
  if (!task.signal.aborted) await resume(task, subject, step)
}

/** Opens the lesson on the run that the tab already holds. False if that is no run of the lesson. */
async function adoptCurrentRun(
  task: OpeningTask,
  subject: LessonIdentity,
  viewOf: (step: number) => StepView,
): Promise<boolean> {
  const { page } = task
  postponedRunStore(page).getState().startOwnRun?.()
  const session = page.run.present
  const end = page.run.start.past?.time
  await waitUntilUp(session, (time) => end && task.setProgress(Math.min(1, time / end)))
  const run = await session.engine.lab.run().catch(() => undefined)
  const status = statusIn(session)
  if (task.signal.aborted || !run || !status || !isRunOf(subject.lesson, run)) return false
  const open = { ...subject, session, status, ...viewOf(status.step) }
  lessonStore(session.page).setState({ open })
  task.finish()
  return true
}

/** Undefined if the task ends first: a prediction from an earlier revision needs a download. */
async function loadStoredViews(
  task: OpeningTask,
  { source, lesson }: LessonIdentity,
): Promise<SwitchTarget['viewOf'] | undefined> {
  const { page } = task
  const choices = predictedChoices(lesson, progressIn(page, source.id).steps)
  const answers = await task.waitForDownload(choices)
  if (!answers) return undefined
  return (step) => {
    const { hintsUsed = 0, isSolutionShown = false } = progressIn(page, source.id).steps[step] ?? {}
    return { ...newStepView, answer: answers[step], hintsShown: hintsUsed, isSolutionShown }
  }
}

/** Undefined if the text has problems, which the Lesson tab then lists. */
function parseOrReport(page: Page, { id, text }: LessonSource): Lesson | undefined {
  const first = parseLesson(text)
  const parsed =
    first.ok && first.lesson.variant ? parseVariant(first.lesson, variantToOpen(page, id)) : first
  if (parsed.ok) return parsed.lesson
  new OpeningTask(page, 'This lesson has errors').fail(parsed.problems)
  return undefined
}

function isPlayable(step: Step): boolean {
  const onlyWatches =
    step.show !== undefined && step.solutions.length === 0 && step.instructions.length === 0
  return onlyWatches || solutionMoves(step).some(({ type }) => type === 'script')
}

/** Returns `wanted`, or the first step from `first` on that has no solution to play, with a notice. */
function lastReachableStep(page: Page, lesson: Lesson, first: number, wanted: number): number {
  const blocked = lesson.steps.findIndex(
    (step, index) => index >= first && index < wanted && !isPlayable(step),
  )
  if (blocked === -1) return wanted
  notify(page, `Finish step ${blocked + 1} first. It comes without a solution.`)
  return blocked
}
