import type { Shell } from '../shell'
import { commandNames, fileNames, variableNames } from './names'
import { type TypedWord, typedWords } from './typed-words'

/** The word at which the user pressed Tab, with its context and default completions. */
export interface CompletionContext {
  /** The offset in the command line at which the word being completed starts. */
  readonly from: number
  /**
   * The command's words before the word being completed, with aliases expanded. Empty if the
   * completion does not depend on the command.
   */
  readonly before: readonly string[]
  /** The part of the word typed so far. */
  readonly prefix: string
  /**
   * The completions that need no knowledge of the command: names of commands, variables or files.
   */
  readonly candidates: readonly string[]
}

/**
 * Commands and keywords that are followed by another command, as in `sudo kubectl …` or `watch -n 1
 * kubectl …`.
 */
const wrappers = /^(sudo|watch|time|xargs|nohup|exec|command|env|then|do|else|while|until|if|!|\{)$/
const directoryCommands = /^(cd|pushd|rmdir)$/

/**
 * Deduplicates and sorts completions. Drops those with control characters, which would inject
 * keystrokes into the line.
 */
export const sanitizeCompletions = (words: readonly string[]): readonly string[] =>
  [...new Set(words)].filter((word) => !/\p{Cc}/u.test(word)).sort()

export function completionContextOf(shell: Shell, line: string): CompletionContext {
  const words = typedWords(line)
  const last = words.at(-1) as TypedWord
  const typed = line.slice(last.from)
  const preceding = words.slice(0, -1).map(({ text }) => text)
  const before = commandOf(shell, preceding)
  const position = { from: last.from, prefix: last.text }
  const variables = last.quote === "'" ? undefined : variableNames(shell, typed)
  if (variables) return { ...position, before: [], candidates: sanitizeCompletions(variables) }
  if (before.length === 0 && !last.isFile && !last.text.includes('/')) {
    return { ...position, before, candidates: sanitizeCompletions(commandNames(shell, last.text)) }
  }
  const defaultCompletions = fileNames(shell, last, typed, directoryCommands.test(before[0] ?? ''))
  return {
    ...position,
    before: last.isFile ? [] : before,
    candidates: sanitizeCompletions(defaultCompletions),
  }
}

/**
 * Returns the words of the actual command, without leading assignments and wrappers such as `sudo`,
 * and with its alias expanded.
 */
function commandOf(shell: Shell, words: readonly string[]): readonly string[] {
  let index = 0
  for (let isWrapped = false; index < words.length; index++) {
    const word = words[index] as string
    if (wrappers.test(word)) isWrapped = true
    else if (!/^\w+=/.test(word) && !(isWrapped && /^(-|\d+(\.\d+)?$)/.test(word))) break
  }
  const [name, ...rest] = words.slice(index)
  if (name === undefined) return []
  const alias = shell.aliases.get(name)?.text.trim().split(/\s+/)
  return alias && alias[0] !== name ? [...commandOf(shell, alias), ...rest] : [name, ...rest]
}
