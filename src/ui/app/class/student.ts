// Connects a student's playground to the class. Its storage has only the work of this class.

import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { plainText } from '#teaching/lessons/format/plain-text'
import { SENTENCE_LENGTH_MAX, TITLE_LENGTH_MAX } from '#teaching/live-class/limits'
import { JOIN_PATH } from '#teaching/live-class/messages'
import { clip, type LessonName, type StudentPlace } from '#teaching/live-class/state'
import type { StudentClient } from '#teaching/live-class/student-client'
import { deliverProgress } from '../../base/modes/carried-progress'
import { findMembership } from '../../base/modes/class-members'
import { connectStudent } from '../../join/memberships'
import { studentStore } from '../../lessons/homework/homework-dialog'
import { openProgress } from '../../lessons/homework/move-progress'
import { questionOf } from '../../lessons/presenter/votes'
import { progressIn } from '../../lessons/progress'
import type { Page } from '../../session/owners/page'
import { homeStore, perHome } from '../../session/owners/stores'
import { frontLessonOf } from '../../session/teaching/open-example'
import { type OpenLesson, phaseOf, stepOf } from '../../session/teaching/open-lesson'
import { continueLesson, openDestination, parseDestination } from './destination'
import { serializeOwnCluster } from './own-cluster'
import { syncPredictions } from './prediction-vote'
import { handInResults } from './record/hand-in'

/** Goals can change many times a second, so the page reports its place on a timer. */
const REPORT_INTERVAL_MS = 1000
/** The time on a step is rounded to this, so that an idle page sends little. */
const SECONDS_STEP = 10

/** Whether to tell the student that the teacher has opened a copy of their cluster. */
export const copyNoticeStore = homeStore(() => ({ isShown: false }))

/** Undefined if this browser hasn't joined the class. The page then goes to the form. */
export const studentOf = perHome((page): StudentClient | undefined => {
  const membership = findMembership()
  if (!membership) return void location.replace(JOIN_PATH)
  const delivered = deliverProgress(membership, (file) => openProgress(page, file))
    .catch(reportError)
    .then(() => continueLesson(page))
    .catch(reportError)
  const client = connectStudent(membership, page.ended, {
    readFile: () => readRun(page).catch(reportFailure),
    open: (text) => delivered.then(() => openDestination(page, text)).catch(reportError),
    isExample: (text) => 'example' in (parseDestination(text) ?? {}),
  })
  studentStore(page).setState({ name: membership.name })
  const timer = setInterval(() => reportPlace(page, client), REPORT_INTERVAL_MS)
  page.onClose(() => clearInterval(timer))
  syncPredictions(page, client)
  void handInResults(page, client)
  return client
})

function reportFailure(error: unknown): '' {
  reportError(error)
  return ''
}

async function readRun(page: Page): Promise<string> {
  const text = await serializeOwnCluster(page)
  copyNoticeStore(page).setState({ isShown: true })
  return text
}

const nameOf = ({ source, lesson }: OpenLesson): LessonName => ({
  id: source.id,
  title: clip(
    hasTrait(lesson, 'ownPage') ? `Example: ${lesson.title}` : lesson.title,
    TITLE_LENGTH_MAX,
  ),
})

function reportPlace(page: Page, client: StudentClient): void {
  // The student's other tab has the class, and stores its membership.
  if (client.store.getState().status === 'replaced') return
  const open = frontLessonOf(page)
  client.report(open && placeOf(open, secondsOnStep(client, open)))
}

/** The time at which the step opened is stored, so that a reload doesn't reset it. */
function secondsOnStep(client: StudentClient, open: OpenLesson): number {
  const { membership } = client.store.getState()
  const step = questionOf(open)
  const opened = membership.opened?.step === step ? membership.opened : { step, atMs: Date.now() }
  if (opened !== membership.opened) client.update({ opened })
  const seconds = Math.max(0, Date.now() - opened.atMs) / 1000
  return SECONDS_STEP * Math.floor(seconds / SECONDS_STEP)
}

function placeOf(open: OpenLesson, seconds: number): StudentPlace {
  const { lesson, status } = open
  const isAtRules = lesson.exam && !progressIn(open.session.page, open.source.id).sitting
  const phase = isAtRules ? 'rules' : phaseOf(open)
  const holding = status.mistakes.findIndex(({ holds }) => holds)
  const index = holding >= 0 ? holding : (status.mistakesMade.at(-1) ?? -1)
  const message = stepOf(open).mistakes[index]?.message
  // An example has no work to do, so a student is never stuck in it.
  const goals = hasTrait(lesson, 'grading') ? status.goals : []
  return {
    lesson: nameOf(open),
    step: status.step,
    stepCount: lesson.exam ? 1 : lesson.steps.length,
    phase,
    goalsMet: goals.filter(({ holds }) => holds).length,
    goalCount: goals.length,
    hints: open.hintsShown,
    isSolutionShown: open.isSolutionShown && hasTrait(lesson, 'grading'),
    seconds,
    mistake: message && {
      index,
      text: clip(plainText(message.sentence), SENTENCE_LENGTH_MAX),
      holds: holding >= 0 && phase !== 'done',
    },
  }
}
