import type { LinesInspection } from '../../lab/inspections/lines'
import type { ActionId } from '../../sim/actions'
import type { GapEntry, GapRecord } from '../../sim/gap-record'
import { type Bytes, textOf } from '../../std/bytes'
import type { CommandRecording } from '../../userland/shell/process'

/** The oldest lines beyond this number are dropped. */
const linesMax = 200
const outputBytesMax = 1_000

interface Entry {
  readonly id: number
  readonly line: string
  readonly action: ActionId | undefined
  output: Bytes
  code?: number
  /** Undefined while the line runs. */
  gaps?: readonly GapEntry[]
}

/** The outcomes of the latest typed lines. It doesn't affect the run. */
export class LineLog {
  readonly #entries: Entry[] = []
  readonly #gaps: GapRecord
  #lastId = 0

  constructor(gaps: GapRecord) {
    this.#gaps = gaps
  }

  record(line: string, action: ActionId | undefined): CommandRecording {
    const entry: Entry = { id: ++this.#lastId, line, action, output: '' }
    if (this.#entries.push(entry) > linesMax) this.#entries.shift()
    return {
      write(bytes) {
        entry.output = (entry.output + bytes.slice(-outputBytesMax)).slice(-outputBytesMax)
      },
      finish: (code) => {
        entry.code = code
        entry.gaps = this.#gapsOf(entry)
      },
    }
  }

  inspect(after: number): LinesInspection {
    const lines = this.#entries
      .filter(({ id }) => id > after)
      .map((entry) => ({
        ...entry,
        output: textOf(entry.output),
        gaps: entry.gaps ?? this.#gapsOf(entry),
      }))
    return { kind: 'lines', lastId: this.#lastId, lines }
  }

  #gapsOf({ action }: Entry): GapEntry[] {
    return action === undefined ? [] : this.#gaps.since().filter((gap) => gap.action === action)
  }
}
