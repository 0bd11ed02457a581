import { isComplete, parseSource, ShellSource } from '#engine/userland/shell/language/source'
import type { Script } from './lesson'

/** One top-level command of a script: a pipeline, a loop, or a line with its here-documents. */
export interface ShellCommand {
  readonly text: string
  readonly line: number
  /** False if the script ends inside the command, for example in a quoted string. */
  readonly isComplete: boolean
}

/**
 * Splits a script into commands, so that each has its own exit code. Drops comment lines. From the
 * line of a syntax error on, the script stays whole.
 */
export function splitCommands({ text, line }: Script): readonly ShellCommand[] {
  const source = new ShellSource(text, line - 1)
  const { statements, syntaxError } = parseSource(source, 'bash')
  const starts = statements.map(({ pos }) => pos)
  if (syntaxError)
    starts.push(statements.length === 0 ? 0 : restStart(text, statements.at(-1)!.end))
  const commands: ShellCommand[] = []
  let start = starts[0] ?? 0
  for (const end of starts.length === 0 ? [] : [...starts.slice(1), text.length]) {
    const command = trimCommand(text.slice(start, end))
    const isClosed = isComplete(`${command}\n`)
    // In `cat <<END; ls`, the here-document of the first command follows the second.
    if (!isClosed && end < text.length) continue
    commands.push({ text: command, line: source.lineAt(start), isComplete: isClosed })
    start = end
  }
  return commands
}

/** Returns the offset of the first line after `offset` that isn't blank or a comment. */
function restStart(text: string, offset: number): number {
  return offset + Math.max(0, text.slice(offset).search(/(?<=\n)[ \t]*[^\s#]/))
}

/** Removes the comment lines and the semicolon that follow a command. */
function trimCommand(text: string): string {
  const lines = text.split('\n')
  const last = lines.findLastIndex((line) => !/^\s*(#|$)/.test(line))
  return lines
    .slice(0, last + 1)
    .join('\n')
    .trim()
    .replace(/(?<!\\);$/, '')
}
