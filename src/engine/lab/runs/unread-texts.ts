// The page copies every open tab into a run before a command. This module takes the texts that
// nothing has read out again, so that they don't leave the browser.
import { bytesOf } from '../../std/bytes'
import type { RecordedRun, RunInput } from './run'

/**
 * Replaces the run's unread texts with spaces, except for `sharedTexts`. Every input stays, and
 * every file keeps its size, which `ls -l` may have printed. So the run replays to the same trace.
 */
export function blankUnreadTexts<T extends RecordedRun>(
  run: T,
  sharedTexts: readonly unknown[] = [],
): T {
  if (!run.state?.unread) return run
  const { unread, ...state } = run.state
  const positions = new Set(unread.inputs)
  const blank = (input: RunInput): RunInput => {
    if (!('command' in input) || input.command.type !== 'writeFile') return input
    const { text } = input.command
    if (sharedTexts.includes(text)) return input
    return { ...input, command: { ...input.command, text: ' '.repeat(bytesOf(text).length) } }
  }
  return {
    ...run,
    inputs: run.inputs.map((input, position) => (positions.has(position) ? blank(input) : input)),
    state: { ...state, files: state.files.filter(({ path }) => !unread.files.includes(path)) },
  }
}
