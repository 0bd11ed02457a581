import { isComplete } from '#engine/userland/shell/language/source'
import { continuationPrompt, prompt, withoutTypography } from '#teaching/workshops/format/prompts'

/**
 * A longer command takes the rest of the paste, because parsing it again after each line would block
 * the page.
 */
const PARSED_LENGTH_MAX = 20_000

const clusterCommand = /^\s*(?:sudo )?(?:kubectl|k|helm|minikube|kind|docker) /
/** A table's header, `pod/web created`, or an ellipsis. */
const outputStart =
  /^\s*(?:[A-Z]{3}[A-Z -]* {2}[A-Z]|[a-z][\w.]*(?:\/\S+| "\S+") (?:created|configured|unchanged|deleted|exposed|scaled|labeled|patched)\b|\.{3}$)/
const tableRow = /^[^#]*[^\s#] {2,}[^\s#\\]/

/**
 * Splits text pasted from a web page or a slide into command lines. Removes prompts, and replaces
 * typographic quotes, spaces and dashes. The last element has no newline after it, so the caller
 * should insert it but not run it.
 */
export function pastedLines(text: string): readonly string[] {
  const plain = withoutTypography(text)
  const lines = plain.replace(/\r\n?/g, '\n').split('\n')
  // `<<-` strips leading tabs, but wouldn't strip the spaces that replace them.
  const indent = /<<-/.test(plain) ? /^\t+/ : /^/
  // Strips control characters, so that a paste can't contain hidden keystrokes.
  const clean = lines.map((line) =>
    line
      .replace(indent, '')
      .replace(/\t/g, '  ')
      .replace(/\p{Cc}/gu, ''),
  )
  return isTranscript(clean) ? commandsOf(clean) : withoutOutput(clean)
}

/** Drops the sample output that follows a command such as kubectl, in a block without prompts. */
function withoutOutput(lines: readonly string[]): readonly string[] {
  if (lines.some((line) => line.includes('<<'))) return lines
  let previous: 'command' | 'output' | 'other' = 'other'
  return lines.filter((line) => {
    const isOutput =
      (previous !== 'other' && outputStart.test(line)) ||
      (previous === 'output' && tableRow.test(line))
    previous = isOutput
      ? 'output'
      : clusterCommand.test(line) && !line.endsWith('\\')
        ? 'command'
        : 'other'
    return !isOutput
  })
}

/** Whether a line has a prompt. The lines of a here-document don't count. */
function isTranscript(lines: readonly string[]): boolean {
  const first = lines.findIndex((line) => prompt.test(line))
  return first >= 0 && !lines.slice(0, first).some((line) => line.includes('<<'))
}

/**
 * Returns the commands of a transcript. A command starts at a prompt and continues until it is
 * complete. The other lines are output, and are dropped.
 */
function commandsOf(lines: readonly string[]): string[] {
  const commands: string[] = []
  let unfinished = ''
  /** Whether the command's further lines have `>` as a prompt. Undefined before the first of them. */
  let hasPrompts: boolean | undefined
  for (const line of lines) {
    let text = line
    if (unfinished !== '') {
      hasPrompts ??= continuationPrompt.test(line)
      if (hasPrompts) text = line.replace(continuationPrompt, '')
    } else if (prompt.test(line)) {
      text = line.replace(prompt, '')
      hasPrompts = undefined
    } else if (line.trim() !== '') continue
    commands.push(text)
    unfinished += `${text}\n`
    if (unfinished.length < PARSED_LENGTH_MAX && isComplete(unfinished)) unfinished = ''
  }
  return commands
}
