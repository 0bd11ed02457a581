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
