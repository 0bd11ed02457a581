import type { LineOutcome, LinesInspection } from '../../lab/inspections/lines'
import { type Bytes, textOf } from '../../std/bytes'
import type { LineRecording } from '../login/host-computer'

/** The oldest lines beyond this number are dropped. */
const linesMax = 200
const outputBytesMax = 1_000

type Entry = { -readonly [field in keyof LineOutcome]: LineOutcome[field] } & { output: Bytes }

/** The outcomes of the latest typed lines. It doesn't affect the run. */
export class LineLog {
  readonly #entries: Entry[] = []
  #lastId = 0

  record(line: string): LineRecording {
    const entry: Entry = { id: ++this.#lastId, line, output: '' }
    if (this.#entries.push(entry) > linesMax) this.#entries.shift()
    return {
      write(bytes) {
        entry.output = (entry.output + bytes.slice(-outputBytesMax)).slice(-outputBytesMax)
      },
      finish(code) {
        entry.code = code
      },
      noteGap(message) {
        if (entry.code === undefined) entry.gap ??= message
      },
    }
  }

  inspect(after: number): LinesInspection {
    const lines = this.#entries
      .filter(({ id }) => id > after)
      .map((entry) => ({ ...entry, output: textOf(entry.output) }))
    return { kind: 'lines', lastId: this.#lastId, lines }
  }
}
