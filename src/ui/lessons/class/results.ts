// The teacher's table of results, and the queue of files that wait for a replay.
import type { Lesson } from '../../../lessons/format/lesson'
import { RESULT_BYTES_MAX, tooLargeError } from '../../../lessons/results/result-file'
import { type CheckedFile, checkFile, rejectedFile } from '../../../lessons/results/result-rows'
import { announce } from '../../base/announce'
import { pageStore } from '../../base/stores'
import { type ChosenFile, readTextFile, unreadableText } from '../../base/text-file'
import { formatCount } from '../../base/words'
import { useUi } from '../../session/ui-state'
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
export const useResults = pageStore<Results>(() => ({ checked: [], pending: [] }))

/** Replays leave one core to the page, and each needs the memory of a cluster. */
const REPLAYS_MAX = Math.max(1, Math.min(4, (navigator.hardwareConcurrency ?? 2) - 1))

/** The files that are being replayed, with the controller that cancels each. */
const replaying = new Map<ChosenFile, AbortController>()

/** Shows the table. It is emptied if it was for another lesson, or another version of this one. */
export function showResults(copy?: CheckedLesson): void {
  if (copy && copy.text !== useResults.getState().copy?.text) {
    clearResults()
    useResults.setState({ copy })
  }
  useUi.getState().openDialog('results')
}

export function addResults(files: readonly ChosenFile[]): void {
  useResults.setState(({ pending }) => ({ pending: [...pending, ...files] }))
  startReplays()
}

export function cancelReplays(): void {
  for (const controller of replaying.values()) controller.abort()
  replaying.clear()
  useResults.setState({ pending: [] })
}

export function clearResults(): void {
  cancelReplays()
  useResults.setState({ checked: [] })
}

function startReplays(): void {
  const { copy, pending } = useResults.getState()
  for (const file of pending) {
    if (!copy || replaying.size >= REPLAYS_MAX) return
    if (replaying.has(file)) continue
    const controller = new AbortController()
    replaying.set(file, controller)
    void check(file, copy.lesson, controller.signal).then((checked) => {
      if (!controller.signal.aborted) finish(file, checked)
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

/** Adds a file's row. It replaces the row of the same file, if that was added before. */
function finish(file: ChosenFile, added: CheckedFile): void {
  replaying.delete(file)
  const isSameFile = ({ fileName, claims }: CheckedFile) =>
    fileName === added.fileName && claims?.name === added.claims?.name
  useResults.setState(({ checked, pending }) => ({
    checked: [...checked.filter((row) => !isSameFile(row)), added],
    pending: pending.filter((other) => other !== file),
  }))
  const { checked, pending } = useResults.getState()
  if (pending.length === 0) announce(`${formatCount(checked.length, 'result')} checked.`)
  startReplays()
}
