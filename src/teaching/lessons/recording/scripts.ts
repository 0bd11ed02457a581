// Divides a run's commands into the scripts of the `Start` and the steps.
import { seconds } from '#engine/sim/time'
import { formatCommandLine } from '#engine/std/command-line'
import { fileNameLengthMax } from '../format/limits'
import { GeneratedNames } from './generated-names'
import { withInput } from './input-commands'
import type { JournalEntry } from './journal-commands'
import { type StepBoundary, settleTimeout } from './recording'

export interface DraftFile {
  readonly path: string
  readonly text: string
}

/** A command, or a file to write. */
export type DraftMove = string | DraftFile

export interface RecordedScript {
  /** The files that the moves use, as they were before the teacher edited them in this step. */
  readonly givenFiles: readonly DraftFile[]
  readonly moves: readonly DraftMove[]
  /** A sentence for each action that is missing from the moves. */
  readonly warnings: readonly string[]
}

export const settleCommand = `lab settle --within ${settleTimeout}`
const onlyReads =
  /^(timeout \d+ )?(kubectl (get|describe|logs|top|explain|events|diff|version|api-\w+|auth can-i|rollout history)|lab (request|eval|help)|ls|cat|pwd|help|watch)( [^;&|>\n]*)?$/
const neverEnds = /^(watch |kubectl (get .* (-w|--watch)|logs .*(-f|--follow))( |$))/
const isLessonFileName = (path: string): boolean =>
  /^\w[\w.-]*(\/\w[\w.-]*)*$/.test(path) && path.length <= fileNameLengthMax

/** Returns one script for each mark, with the commands since the previous mark. */
export function scriptsOf(
  entries: readonly JournalEntry[],
  marks: readonly StepBoundary[],
): readonly RecordedScript[] {
  const files = new Files()
  return marks.map(({ inputCount }, position) => {
    const atStart = marks[position - 1]
    const names = new GeneratedNames(marks, atStart)
    const given = new Map<string, DraftFile>()
    const moves: DraftMove[] = []
    const warnings = new Set<string>()
    let lastChange: JournalEntry | undefined
    for (const entry of entries) {
      const { type, text, path = '', index } = entry
      if (index < (atStart?.inputCount ?? 0) || index >= inputCount) continue
      if (type === 'file') files.write({ path, text })
      if (type === 'unrecordable') warnings.add(text)
      const isRead = onlyReads.test(text)
      if (type !== 'command' || text === '' || neverEnds.test(text) || (isRead && !atStart))
        continue
      const wait = isRead ? [] : waitBetween(lastChange, entry)
      if (wait.length === 0 && overwrites(text, moves.at(-1))) moves.pop()
      moves.push(...wait)
      if (!isRead) lastChange = entry
      moves.push(...files.movesBefore(text, atStart && given), ...names.rewrite(text))
    }
    if (!atStart && moves.length > 0) moves.push(settleCommand)
    return {
      givenFiles: [...given.values()],
      moves: [...names.firstLines, ...moves],
      warnings: [...warnings],
    }
  })
}

/** The number that a stepper or a slider sets. */
const settingValue =
  /(?<=^kubectl scale .*--replicas=|Replicas":|^lab startTraffic .*--perSecond )\d+/

/** Whether a command only sets another number than the previous move, as quick presses of + do. */
function overwrites(command: string, previous: DraftMove | undefined): boolean {
  if (typeof previous !== 'string' || !settingValue.test(command)) return false
  return previous.replace(settingValue, '') === command.replace(settingValue, '')
}

/** The script waits where the teacher did: until the cluster was idle, or else for as long. */
function waitBetween(earlier: JournalEntry | undefined, later: JournalEntry): readonly string[] {
  const gapSeconds = Math.floor((later.at - (earlier ?? later).at) / seconds(1))
  if (gapSeconds < 2) return []
  return [later.isClusterBusy ? `sleep ${Math.min(gapSeconds, 60)}` : settleCommand]
}

/** The page writes all tabs before each command. A lesson gets only those that a command names. */
class Files {
  readonly #latest = new Map<string, string>()
  readonly #inLesson = new Map<string, string>()
  /** The words of earlier commands. One of those may have created a file, as `> web.yaml` does. */
  readonly #earlierWords = new Set<string>()

  write({ path, text }: DraftFile): void {
    this.#latest.set(path, text)
  }

  /** Returns the moves that bring a command's files up to date. Adds to a step's `given` files. */
  movesBefore(command: string, given: Map<string, DraftFile> | undefined): readonly DraftMove[] {
    const words = command.split(/[\s'"=<]+/).map((word) => word.replace(/^(\.|~)\/(?=.)|\/$/g, ''))
    const isNamed = (path: string) =>
      words.includes(path) ||
      words.includes('.') ||
      command.includes(`'${path}'`) ||
      words.some(
        (word) =>
          word.split('/')[0] === path.split('/')[0] && path.includes('/') && !path.startsWith('/'),
      )
    const moves = [...this.#latest].flatMap(([path, text]): DraftMove[] => {
      const earlier = this.#inLesson.get(path)
      if (!isNamed(path) || earlier === text || path.includes('/.')) return []
      this.#inLesson.set(path, text)
      if (!isLessonFileName(path)) return [withInput(`cat > ${formatCommandLine([path])}`, text)]
      if (!given || (earlier === undefined && this.#earlierWords.has(path))) return [{ path, text }]
      if (!given.has(path)) given.set(path, { path, text: earlier ?? text })
      return earlier === undefined ? [] : [{ path, text }]
    })
    for (const word of words) this.#earlierWords.add(word)
    return moves
  }
}
