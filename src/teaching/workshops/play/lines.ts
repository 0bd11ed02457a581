// Runs lines in shells without a terminal. They are inputs of the run, so they survive a reload.
import type { TypedLine } from '#engine/lab/commands/commands'
import type { GapsInspection } from '#engine/lab/inspections/gaps'
import type { LineOutcome, LinesInspection } from '#engine/lab/inspections/lines'
import type { LabChannel } from '#engine/lab/lab'

/** A check that polls for a rollout may need several minutes of the cluster's time. */
export const lineMinutesMax = 5

/** Returns the outcomes of the lines after the id `after`. Without it, only `lastId` is of use. */
export async function readLines(
  lab: LabChannel,
  after = Number.MAX_SAFE_INTEGER,
): Promise<LinesInspection> {
  const found = await lab.inspect({ kind: 'lines', after })
  return found?.kind === 'lines' ? found : { kind: 'lines', lastId: 0, lines: [] }
}

/** Returns the gap record's entries that were reached after `after`. Without it, only `reachedCount` is of use. */
export async function readGaps(
  lab: LabChannel,
  after = Number.MAX_SAFE_INTEGER,
): Promise<GapsInspection> {
  const found = await lab.inspect({ kind: 'gaps', after })
  return found?.kind === 'gaps' ? found : { kind: 'gaps', reachedCount: 0, entries: [] }
}

export interface StartedLine {
  /** Runs the clock until the line ends, for at most a duration such as `2m`. It may still run then. */
  wait(within: string): Promise<LineOutcome>
  stop(): Promise<unknown>
}

/** Starts a line in the shell `session`, which must be idle. */
export async function startLine(lab: LabChannel, typed: TypedLine): Promise<StartedLine> {
  const { session, line } = typed
  const { lastId } = await readLines(lab)
  await lab.command([{ type: 'typeLine', ...typed, within: '10ms' }])
  return {
    async wait(within) {
      const [result] = await lab.command([{ type: 'awaitLine', session, within }])
      const { lines } = await readLines(lab, lastId)
      // On a machine that is off, no shell runs the line.
      const { stderr = '', exitCode } = (result?.ok && result.typed) || {}
      const outcome = lines.find((other) => line.startsWith(other.line))
      return { id: lastId, line, output: stderr, code: exitCode, gaps: [], ...outcome }
    },
    stop: () => lab.command([{ type: 'closeShell', session }]),
  }
}

let sessionCount = 0

/** Runs a line to its end. `code` is undefined if it was stopped after `lineMinutesMax`, or canceled. */
export async function runLine(lab: LabChannel, line: string): Promise<LineOutcome> {
  // A reload resets the count, and may have left an earlier session busy.
  const { lastId } = await readLines(lab)
  const started = await startLine(lab, { session: `workshop-${lastId}-${++sessionCount}`, line })
  const outcome = await started.wait(`${lineMinutesMax}m`)
  await started.stop()
  return outcome
}

/** Removes a terminal's escape sequences. */
export const plainOutput = (output: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they begin with Escape
  output.replace(/\x1b(\[[\d;?]*[A-Za-z]|\(B)|\r/g, '')

const excerptLinesMax = 3
const excerptLineLengthMax = 400
const errorLine = /^(error\b|fail|❌|✗|The \w+ "[^"]*" is invalid)/i

/** Returns the last lines of a command's output. If they have no error, an earlier one comes first. */
export function excerptOf(output: string): string {
  const lines: readonly string[] = plainOutput(output).match(/\S.*/g) ?? []
  const last = lines.slice(-excerptLinesMax)
  const error = lines.findLast((line) => errorLine.test(line))
  const excerpt = error && !last.includes(error) ? [error, '…', ...last.slice(-1)] : last
  return excerpt.map((line) => line.slice(0, excerptLineLengthMax)).join('\n')
}
