// Opens the lesson of a SCORM package, and keeps its progress in the LMS.
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { variantFor } from '#teaching/lessons/format/variant-number'
import type { PackagedLesson } from '#teaching/lessons/packaged-lesson'
import type { Page } from '../../session/owners/page'
import { proofsOf } from '../../session/runs/proofs'
import type { LessonSource } from '../../session/teaching/open-lesson'
import { addProofs, loadProofs } from '../earned-steps'
import { passMarksStore } from '../exam/pass-marks'
import { studentStore } from '../homework/homework-dialog'
import { mergeSteps } from '../homework/progress-file'
import { openLesson } from '../opening'
import { progressIn, progressStore, updateLessonProgress, updateProgress } from '../progress'
import { betterScore, mergeAttempts, noLessonProgress, noProgress } from '../progress-format'
import { ownLesson } from '../sources'
import type { LessonIdentity } from '../switch-run'
import { leaveLesson } from '../track-lesson'
import { createConfirmedCommit } from './confirmed-commit'
import { countEarlierAttempts } from './earlier-attempts'
import { gradeOf } from './grade'
import type { Lms } from './lms'
import { renderLmsBar, reportStore } from './lms-bar'
import { decodeSuspendData, encodeSuspendData } from './suspend-data'

const RETRY_INTERVAL_MS = 15_000

export async function openPackage(
  page: Page,
  { id, text }: PackagedLesson,
  lms?: Lms,
): Promise<void> {
  const source = id === undefined ? ownLesson(text) : { id, text }
  const parsed = parseLesson(text)
  // The browser tab may have had another student's lesson open.
  leaveLesson(page)
  if (lms) await restoreProgress(page, lms, source)
  if (parsed.ok) {
    if (lms && parsed.lesson.exam) prepareExam(page, lms, source)
    if (lms) startReporting(page, lms, { source, lesson: parsed.lesson })
    renderLmsBar(page, { source, lesson: parsed.lesson, lms })
  }
  await openLesson(page, source)
  // Save result must still open after the activity has closed, when the LMS withholds the files.
  void Promise.allSettled([
    import('../../base/controls/menu-list'),
    import('../homework/homework-dialogs'),
  ])
}

function prepareExam(page: Page, lms: Lms, { id }: LessonSource): void {
  countEarlierAttempts(page, lms.get('cmi.core.student_id'), id)
  const passMark = Number(lms.get('cmi.student_data.mastery_score'))
  if (passMark > 0) passMarksStore(page).setState({ [id]: passMark })
}

/** Merges the LMS's progress into the browser's, whose clusters continue unless they are behind. */
async function restoreProgress(page: Page, lms: Lms, { id, text }: LessonSource): Promise<void> {
  const name = lms.get('cmi.core.student_name').trim() || lms.get('cmi.core.student_id')
  studentStore(page).setState({ name })
  updateProgress(page, (progress) => ({ ...progress, variant: variantFor(name) }))
  const { progress, proofs } = decodeSuspendData(lms.get('cmi.suspend_data'), text)
  await loadProofs(page, id)
  await addProofs(proofs)
  const saved = progress.lessons[id]
  if (!saved) return
  updateLessonProgress(page, id, (local) => {
    const isBehind = Object.entries(saved.steps).some(
      ([step, { isDone }]) => isDone && !local.steps[Number(step)]?.isDone,
    )
    const isRetaken = (saved.sitting?.startedAtMs ?? 0) > (local.sitting?.startedAtMs ?? 0)
    const base = isBehind || isRetaken || local === noLessonProgress ? saved : local
    return {
      ...base,
      steps: mergeSteps(local, saved),
      attempts: mergeAttempts(local.attempts, saved.attempts),
      score: betterScore(local.score, saved.score),
    }
  })
}

/** Commits each change at once, because browsers may block an LMS's requests while a page unloads. */
function startReporting(
  page: Page,
  lms: Lms,
  { source: { id, text }, lesson }: LessonIdentity,
): void {
  const commit = createConfirmedCommit(lms)
  let reported = ''
  const report = (isForced: boolean) => {
    const progress = { ...noProgress, lessons: { [id]: { ...progressIn(page, id), runs: {} } } }
    const proofs = proofsOf(id)
    const key = JSON.stringify([progress, proofs.length])
    if (key === reported && !isForced) return
    reported = key
    const committed = commit({
      'cmi.suspend_data': encodeSuspendData(lms.attemptId, { progress, proofs }, text),
      'cmi.core.exit': 'suspend',
      'cmi.core.session_time': new Date(performance.now()).toISOString().slice(11, 19),
      ...gradeOf(lesson, progressIn(page, id), lms.get),
    })
    const score = lms.get('cmi.core.score.raw')
    void committed.then((isSaved) => reportStore(page).setState({ isSaved, score }))
  }
  report(true)
  progressStore(page).subscribe(() => report(false))
  const retry = () => report(!reportStore(page).getState().isSaved)
  setInterval(retry, RETRY_INTERVAL_MS)
  addEventListener('online', retry)
  addEventListener('pagehide', () => {
    report(true)
    lms.finish()
  })
}
