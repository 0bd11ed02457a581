// The file with which the teacher brings the class to a lesson's step or to a cluster.

import { isSpeed, type RunInput, stepBegunBy } from '#engine/lab/runs/run'
import { isPlainObject } from '#engine/std/plain-object'
import { type ClassRules, parseRules } from '#teaching/lessons/exam/class-rules'
import { parseJson } from '#teaching/live-class/messages'
import { readSetting, writeSetting } from '../../base/saved-data'
import { isPracticing, receiveRules } from '../../lessons/exam/attempts'
import { openLesson } from '../../lessons/opening'
import { progressIn, updateLessonProgress } from '../../lessons/progress'
import { countOf } from '../../lessons/progress-format'
import { loadRunFile } from '../../lessons/stored-run-file'
import { leaveLesson } from '../../lessons/track-lesson'
import { readRun } from '../../runs/run-files'
import type { Page } from '../../session/owners/page'
import { homeStore } from '../../session/owners/stores'
import { flushRun } from '../../session/runs/persist-run'
import { runNameOf, setRunName } from '../../session/runs/storage'
import { switchRun } from '../../session/runs/switch-run'
import { waitFor } from '../../session/sources/wait-for'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { leaveExample } from '../../session/teaching/open-example'
import { isExamRunning, type LessonSource, lessonStore } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { applySharedPage } from '../apply-shared-page'

/** Without a step, the lesson continues where the student stopped. `run` is a run file's text. */
export type DestinationFile =
  | {
      readonly lesson: LessonSource
      readonly step?: number | undefined
      readonly rules?: ClassRules | undefined
    }
  | { readonly run: string }
  /** It plays in front of the student's work, and changes none of it. */
  | { readonly example: LessonSource; readonly step?: number | undefined }

const KEPT_SUFFIX = ', before the class moved on'

/** `follow` opens the destination that arrived during the student's exam. Undefined if none did. */
export const postponedStore = homeStore<{
  follow?(): void
  /** Whether that destination is the exam that the student is practicing. */
  readonly isPractice?: boolean
}>(() => ({}))

/** Undefined unless the text is such a file. */
export function parseDestination(text: string): DestinationFile | undefined {
  const value = parseJson(text)
  const { example, lesson = example, step, rules, run } = isPlainObject(value) ? value : {}
  if (typeof run === 'string') return { run }
  if (!isPlainObject(lesson) || typeof lesson.id !== 'string') return undefined
  if (typeof lesson.text !== 'string' || !/^[\w:-]{1,80}$/.test(lesson.id)) return undefined
  if (example) return { example: { id: lesson.id, text: lesson.text }, step: countOf(step) }
  // A teacher's tab may still hold a destination from before there were `rules`.
  const allowsOneAttempt =
    typeof lesson.allowsOneAttempt === 'boolean' ? lesson.allowsOneAttempt : undefined
  return {
    lesson: { id: lesson.id, text: lesson.text, allowsOneAttempt },
    step: countOf(step),
    rules: parseRules(rules),
  }
}

/** Opens the lesson in which the student last closed the page. An exam whose time is up then gets its score. */
export async function continueLesson(page: Page): Promise<void> {
  const last = parseDestination(readSetting('classLesson'))
  const store = lessonStore(page)
  store.subscribe(({ open, opening }, before) => {
    if (open?.source === before.open?.source || (!open && opening)) return
    const lesson = open && { id: open.source.id, text: open.source.text }
    writeSetting('classLesson', lesson ? JSON.stringify({ lesson }) : '')
  })
  const hasOther =
    lessonTabStore(page).getState().isOpen || store.getState().opening || location.hash
  if (last && 'lesson' in last && !hasOther) await openLesson(page, last.lesson)
}

/** Opens a destination in a student's page. The student's own runs stay under Runs. */
export async function openDestination(page: Page, text: string): Promise<void> {
  const file = parseDestination(text)
  if (!file) return
  const [lesson, tab] = [lessonStore(page), lessonTabStore(page)]
  // After a reload, the tab's lesson is still opening.
  await waitFor([lesson, tab], () => {
    const { open, failure } = lesson.getState()
    return !tab.getState().isOpen || Boolean(open ?? failure)
  })
  const { open } = lesson.getState()
  if ('lesson' in file && file.rules) applyRules(page, file.lesson.id, file.rules)
  // A student who has only practiced the exam still has to come to its start.
  const needsStart = 'lesson' in file && isPracticing(progressIn(page, file.lesson.id))
  const isThere = 'lesson' in file && open?.source.id === file.lesson.id && !needsStart
  const isSitting = open && isExamRunning(open) && progressIn(page, open.source.id).sitting
  postponedStore(page).setState({}, true)
  if (isSitting && isThere) return
  if (isSitting) {
    const isPractice = isPracticing(progressIn(page, open.source.id))
    // A later destination drops `follow`, so that only the latest one opens.
    await new Promise<void>((follow) => postponedStore(page).setState({ follow, isPractice }))
    return openDestination(page, text)
  }
  if ('example' in file)
    return page.features.playExample?.({ source: file.example, step: file.step, skipsIntro: true })
  leaveExample(page)
  if (isThere && (file.step === undefined || open.status.step === file.step)) {
    // The teacher may have changed what the lesson leaves out.
    return openLesson(page, file.lesson)
  }
  await flushRun(page)
  // A lesson keeps its own run until another attempt replaces it.
  if (!open) await keepRun(page.run.start.id)
  if ('run' in file) return openCluster(page, file.run)
  for (const { id } of Object.values(progressIn(page, file.lesson.id).runs)) await keepRun(id)
  await openLesson(page, file.lesson, needsStart ? 0 : file.step)
  notify(page, 'Your teacher brought the class here. Your earlier work is under Menu, Runs.')
}

function applyRules(page: Page, id: string, rules: ClassRules): void {
  updateLessonProgress(page, id, (progress) => receiveRules(progress, rules))
}

async function openCluster(page: Page, text: string): Promise<void> {
  const next = await readRun("Your teacher's cluster", text)
  if (typeof next === 'string') return notify(page, next, 'bad')
  const note = "This is a copy of your teacher's cluster. Your own is under Menu, Runs."
  leaveLesson(page)
  await switchRun(page.run, { ...applySharedPage(page, next), note })
}

/** Names a run in which the student has done something, because a named run is never deleted. */
async function keepRun(id: string | undefined): Promise<void> {
  const run = await loadRunFile(id)
  if (id === undefined || !run || !hasOwnInput(run.inputs)) return
  const name = await runNameOf(id)
  if (!name.endsWith(KEPT_SUFFIX)) await setRunName(id, `${name || 'My cluster'}${KEPT_SUFFIX}`)
}

/** The inputs before a lesson's first step belong to its `Start`. */
function hasOwnInput(inputs: readonly RunInput[]): boolean {
  const own = inputs.slice(inputs.findIndex(stepBegunBy) + 1)
  return own.some((input) => !isSpeed(input) && !stepBegunBy(input))
}
