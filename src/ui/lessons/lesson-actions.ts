// What the user can do within the open step. `opening.ts` moves between steps and lessons.
import type { Move, Script, Text } from '#teaching/lessons/format/lesson'
import { filesOf, isGesture, movesOf, solutionMoves } from '#teaching/lessons/format/moves'
import { revisionOf } from '#teaching/lessons/format/revision'
import { storyControlStore } from '../commands/story'
import { isFastForwarding } from '../session/engine/clock-mode'
import type { Page } from '../session/owners/page'
import { type Session, timeOf } from '../session/owners/session'
import { cancelReplay, endRewind } from '../session/runs/rewind'
import {
  hasSolution,
  lessonStore,
  type PredictedChoice,
  phaseOf,
  stepOf,
  updateOpenLesson,
} from '../session/teaching/open-lesson'
import { storyStore } from '../session/teaching/story-state'
import { arrangeStep } from './arrange-step'
import { recordStep } from './progress'
import { enqueueMoves } from './script-queue'
import { prepareVerdict } from './verdict'

export async function setSpeed({ engine, lab }: Session, speed: number): Promise<void> {
  const state = lab.get()
  if (state && isFastForwarding(state)) engine.lab.cancel()
  // A crash of the engine is reported by its `onFailure`.
  await engine.lab.command([{ type: 'speed', speed }]).catch(() => [])
}

/** Closes Explain and any view of an earlier moment, because only the present can finish a step. */
export async function returnToPresent(page: Page): Promise<void> {
  // The caller sets the speed, so Explain must not restore its own when it closes.
  storyControlStore(page).setState({ resumeSpeed: undefined })
  cancelReplay(page.run)
  endRewind(page.run)
  storyStore(page).getState().close()
}

/** Shows the present, and runs its clock if it is paused. */
export async function resumeClock(page: Page): Promise<void> {
  await returnToPresent(page)
  const session = lessonStore(page).getState().open?.session
  const state = await session?.engine.lab.state().catch(() => undefined)
  if (session && state?.speed === 0) await setSpeed(session, 1)
}

/** Records the prediction, which reveals the rest of the step and runs the clock. */
export function answerQuestion(page: Page, answer: PredictedChoice): void {
  const { open } = lessonStore(page).getState()
  if (!open || phaseOf(open) !== 'question') return
  if (answer !== 'skipped') {
    const predictedIn = revisionOf(open.lesson)
    recordStep(page, open.source.id, open.status.step, { prediction: answer, predictedIn })
  }
  updateOpenLesson(page, { answer })
  arrangeStep({ ...open, answer })
  prepareVerdict(open)
  void resumeClock(page)
}

/** Opens the files and types the scripts into the terminal, after any that are still running. */
async function runMoves(page: Page, moves: readonly Move[]): Promise<void> {
  await resumeClock(page)
  const { open } = lessonStore(page).getState()
  if (!open) return
  // A Run button outside presenter mode starts the step, too.
  if (open.slide !== 'answer') updateOpenLesson(page, { slide: 'run' })
  enqueueMoves(page, moves, timeOf(open.session))
}

/** Runs one script of a section, with the latest version of each file that precedes it there. */
export function runScript(page: Page, script: Script, section: Text): Promise<void> {
  const files = filesOf(section).filter(({ line }) => line < script.line)
  const latest = new Map(files.map((file) => [file.name, file]))
  const hasScriptsLeft = movesOf(section).some(
    (move) => move.type === 'script' && move.line > script.line && !isGesture(move),
  )
  updateOpenLesson(page, { hasScriptsLeft })
  return runMoves(page, [...latest.values(), script])
}

export function runSolution(page: Page): Promise<void> {
  const { open } = lessonStore(page).getState()
  if (!open) return Promise.resolve()
  showSolution(page)
  return runMoves(page, solutionMoves(stepOf(open)))
}

export function showSolution(page: Page): void {
  const { open } = lessonStore(page).getState()
  if (!open || !hasSolution(open)) return
  updateOpenLesson(page, { isSolutionShown: true })
  if (phaseOf(open) === 'done') return
  recordStep(page, open.source.id, open.status.step, { isSolutionShown: true })
}

export function showHint(page: Page): void {
  const { open } = lessonStore(page).getState()
  if (!open || open.hintsShown >= stepOf(open).hints.length) return
  const hintsShown = open.hintsShown + 1
  recordStep(page, open.source.id, open.status.step, { hintsUsed: hintsShown })
  updateOpenLesson(page, { hintsShown })
}
