import { splitWords } from '../../lab/lesson-checks/words'
import type { ActionId } from '../../sim/actions'
import type { GapRecord } from '../../sim/gap-record'
import { type Bytes, textOf } from '../../std/bytes'
import type { CommandRecording } from '../../userland/shell/process'
import type { CommandRecorder } from '../login/host-computer'
import { LineLog } from './line-log'

/** The number of different programs, and of typed lines, that are kept. The oldest are dropped. */
const commandsMax = 200
/** The number of bytes that are kept of a command's output, from its start. */
const outputMax = 2 ** 18
/** The number of characters that are kept of a typed line, which may hold a whole manifest. */
const lineLengthMax = 2_000

interface FinishedCommand {
  readonly words: readonly string[]
  readonly code: number
  readonly output: Bytes
}

/** The latest run of each command, keyed by its words, in the order in which they finished. */
type Commands = Map<string, FinishedCommand>

/** The finished commands of the user's computer and ssh sessions, for a lesson check's `ran()`. */
export class CommandLog implements CommandRecorder {
  readonly outcomes: LineLog
  #programs: Commands = new Map()
  #lines: Commands = new Map()

  constructor(gaps: GapRecord) {
    this.outcomes = new LineLog(gaps)
  }

  /** Forgets all commands, including those that are still running. */
  clear(): void {
    this.#programs = new Map()
    this.#lines = new Map()
  }

  recordProgram([path = '', ...args]: readonly string[]): CommandRecording {
    return record(this.#programs, [path.slice(path.lastIndexOf('/') + 1), ...args])
  }

  recordLine(line: string, action: ActionId | undefined): CommandRecording {
    const text = line.slice(0, lineLengthMax)
    const recordings = [this.outcomes.record(text, action), record(this.#lines, splitWords(text))]
    return {
      write(bytes) {
        for (const recording of recordings) recording.write(bytes)
      },
      finish(code) {
        for (const recording of recordings) recording.finish(code)
      },
    }
  }

  /**
   * Returns the latest command that begins with these words or, if there is none, with the last of
   * them as the start of an argument. Programs come before typed lines, because the exit code of
   * `kubectl get pods; sleep 5` is not kubectl's. Undefined if no command matches.
   */
  find(prefix: readonly string[]): { readonly code: number; readonly output: string } | undefined {
    const commands = [...this.#lines.values(), ...this.#programs.values()]
    const last = prefix.length - 1
    const latest = (isLastWhole: boolean) =>
      commands.findLast(({ words }) =>
        prefix.every((word, i) =>
          i < last || isLastWhole ? words[i] === word : words[i]?.startsWith(word),
        ),
      )
    const found = latest(true) ?? (last > 0 ? latest(false) : undefined)
    return found && { code: found.code, output: textOf(found.output) }
  }
}

function record(commands: Commands, words: readonly string[]): CommandRecording {
  let output: Bytes = ''
  return {
    write(bytes) {
      if (output.length < outputMax) output += bytes.slice(0, outputMax - output.length)
    },
    finish(code) {
      const key = words.join(' ')
      commands.delete(key)
      commands.set(key, { words, code, output })
      const [oldest = ''] = commands.keys()
      if (commands.size > commandsMax) commands.delete(oldest)
    },
  }
}
