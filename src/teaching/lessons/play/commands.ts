// Turns moves into lab commands, and describes what the commands did.
import type { LabCommand, TypedLineResult } from '#engine/lab/commands/commands'
import { shortenEnd } from '#engine/std/shorten'
import type { Move } from '../format/lesson'
import { splitCommands } from '../format/script'

/** The lab command for one file or one shell command of a lesson. */
export interface PlannedCommand {
  readonly command: Extract<LabCommand, { type: 'typeLine' | 'writeFile' }>
  readonly line: number
}

/** A shell command that was played, and its outcome. */
export interface PlayedCommand extends TypedLineResult {
  readonly text: string
  readonly line: number
  /** Whether the command didn't end by itself. */
  readonly wasInterrupted: boolean
}

export type OnCommand = (played: PlayedCommand) => void

export function planMoves(moves: readonly Move[], session: string): readonly PlannedCommand[] {
  return moves.flatMap((move): PlannedCommand[] => {
    if (move.type === 'file') {
      return [{ command: { type: 'writeFile', path: move.name, text: move.text }, line: move.line }]
    }
    return splitCommands(move).map(({ text, line }) => ({
      command: { type: 'typeLine', session, line: text },
      line,
    }))
  })
}

/** The number of characters of a command or its output that a problem quotes. */
const excerptLengthMax = 300

function excerpt(text: string): string {
  const line = text.trim().replace(/\s+/g, ' ')
  return shortenEnd(line, excerptLengthMax)
}

export const hasFailed = ({ exitCode, wasInterrupted }: PlayedCommand): boolean =>
  exitCode !== 0 || wasInterrupted

/** Returns a sentence about a command that failed, with the start of its output. */
export function describeFailure(played: PlayedCommand): string {
  const [firstLine = ''] = played.text.split('\n')
  const subject = `The command "${excerpt(firstLine)}" on line ${played.line}`
  if (played.wasInterrupted) return `${subject} didn't end. Limit it with "timeout".`
  const output = excerpt(played.stderr || played.stdout)
  return `${subject} exited with ${played.exitCode}${output ? `: ${output}` : '.'}`
}
