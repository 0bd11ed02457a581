// Records what each line of a lesson's script printed, for presenter mode and small windows.

import type { Page } from '../session/owners/page'
import { pageStore } from '../session/owners/stores'

/** Only the end of a longer output is kept. The terminal has all of it. */
const OUTPUT_CHARACTERS_MAX = 4000

/** The latest output of each command in the open step, keyed by its line in the lesson's file. */
export const commandOutputsStore = pageStore<{ readonly [line: number]: string }>(() => ({}))

// biome-ignore lint/suspicious/noControlCharactersInRegex: matches a terminal's escape sequences
const ESCAPE_SEQUENCE = /\x1b(\[[0-?]*[ -/]*[@-~]|\][^\x07]*\x07)/g
/** A prompt in the home directory, which may follow output without a newline, or any other prompt. */
const PROMPT = /~\S* \$ $|root@\S+# $|(?<=^|\n)(\S*[$#>]|\/\S* [$#]) $/

/**
 * Converts a shell's raw output to text, without the next prompt. Only a shell in raw mode, as behind
 * ssh, echoes `command`, and that is removed too.
 */
export function plainOutput(raw: string, command: string): string {
  const text = raw.replace(ESCAPE_SEQUENCE, '').replace(/\r+\n/g, '\n')
  const output = text.startsWith(`${command}\n`) ? text.slice(command.length + 1) : text
  const lines = output.replace(PROMPT, '').split('\n')
  // A carriage return starts the line again, as in a progress meter.
  return lines
    .map((line) => line.slice(line.lastIndexOf('\r') + 1))
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd()
}

/** Returns a listener that records the output of the command at a line of the lesson's file. */
export function outputRecorder(
  page: Page,
  command: string,
  line: number,
): (bytes: Uint8Array) => void {
  const decoder = new TextDecoder()
  let raw = ''
  const publish = () => commandOutputsStore(page).setState({ [line]: plainOutput(raw, command) })
  publish()
  return (bytes) => {
    raw += decoder.decode(bytes, { stream: true })
    if (raw.length > OUTPUT_CHARACTERS_MAX) raw = `…${raw.slice(-OUTPUT_CHARACTERS_MAX)}`
    publish()
  }
}
