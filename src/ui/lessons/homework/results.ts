// The teacher's table of results, and the queue of files that wait for a replay.
import type { Lesson } from '#teaching/lessons/format/lesson'
import { RESULT_BYTES_MAX, tooLargeError } from '#teaching/lessons/results/result-file'
import { type CheckedFile, checkFile, rejectedFile } from '#teaching/lessons/results/result-rows'
import { type ChosenFile, readTextFile, unreadableText } from '../../base/sharing/text-file'
import { formatCount } from '../../base/words'
import type { Page } from '../../session/owners/page'
import { pageStore, perPage } from '../../session/owners/stores'
import { announce } from '../../session/view/announce'
import { openDialog } from '../../session/view/ui-state'
import { pageVerifier } from './page-verifier'

/** The teacher's copy of a lesson. */
interface CheckedLesson {
  readonly text: string
  readonly lesson: Lesson
}

interface Results {
  /** Undefined until the table is first opened. */
  readonly copy?: CheckedLesson
  readonly checked: readonly CheckedFile[]
  /** The files that are being replayed, or wait for it. */
  readonly pending: readonly ChosenFile[]
}

/** The table outlives the lesson, which closes when the teacher opens a student's run. */
export const resultsStore = pageStore<Results>(() => ({ checked: [], pending: [] }))

/** Replays leave one core to the page, and each needs the memory of a cluster. */
const REPLAYS_MAX = Math.max(1, Math.min(4, (navigator.hardwareConcurrency ?? 2) - 1))

/** The files that are being replayed, with the controller that cancels each. */
const replaysOf = perPage(() => new Map<ChosenFile, AbortController>())

/** Shows the table. It is emptied if it was for another lesson, or another version of this one. */
export function showResults(page: Page, copy?: CheckedLesson): void {
  if (copy && copy.text !== resultsStore(page).getState().copy?.text) {
    clearResults(page)
    resultsStore(page).setState({ copy })
  }
  openDialog(page, 'results')
}

export function addResults(page: Page, files: readonly ChosenFile[]): void {
  resultsStore(page).setState(({ pending }) => ({ pending: [...pending, ...files] }))
  startReplays(page)
}

export function cancelReplays(page: Page): void {
  for (const controller of replaysOf(page).values()) controller.abort()
  replaysOf(page).clear()
  resultsStore(page).setState({ pending: [] })
}

export function clearResults(page: Page): void {
  cancelReplays(page)
  resultsStore(page).setState({ checked: [] })
}

function startReplays(page: Page): void {
  const { copy, pending } = resultsStore(page).getState()
  for (const file of pending) {
    if (!copy || replaysOf(page).size >= REPLAYS_MAX) return
    if (replaysOf(page).has(file)) continue
    const controller = new AbortController()
    replaysOf(page).set(file, controller)
    void check(file, copy.lesson, controller.signal).then((checked) => {
      if (!controller.signal.aborted) finish(page, file, checked)
    })
  }
}

async function check(file: ChosenFile, lesson: Lesson, signal: AbortSignal): Promise<CheckedFile> {
  if (file.size > RESULT_BYTES_MAX) return rejectedFile(file.name, tooLargeError)
  try {
    const decoded = await readTextFile(file)
    if ('reason' in decoded) return rejectedFile(file.name, unreadableText(decoded.reason))
    return await checkFile(file.name, decoded.text, pageVerifier(lesson, signal))
  } catch (error) {
    return rejectedFile(file.name, `The file couldn't be read: ${String(error)}`)
  }
}

/** Adds a file's row. It replaces an earlier row of that file, unless that has another student's name. */
function addRow(page: Page, added: CheckedFile): void {
  const isSameFile = ({ fileName, claims }: CheckedFile) =>
    fileName === added.fileName && (!claims || claims.name === added.claims?.name)
  resultsStore(page).setState(({ checked }) => ({
    checked: [...checked.filter((row) => !isSameFile(row)), added],
  }))
}

function finish(page: Page, file: ChosenFile, added: CheckedFile): void {
  replaysOf(page).delete(file)
  addRow(page, added)
  resultsStore(page).setState(({ pending }) => ({ pending: pending.filter((one) => one !== file) }))
  const { checked, pending } = resultsStore(page).getState()
  if (pending.length === 0) announce(page, `${formatCount(checked.length, 'result')} checked.`)
  startReplays(page)
}
