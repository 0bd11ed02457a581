import type { Shell } from '../shell'
import { commandNames, fileNames, variableNames } from './names'
import { type TypedWord, typedWords } from './typed-words'

/** The word at which the user pressed Tab, with its context and default completions. */
export interface TypedPlace {
  /** The offset at which the word starts in the line. */
  readonly from: number
  /**
   * The command's preceding words, with aliases expanded. Empty if the completion does not depend
   * on the command.
   */
  readonly before: readonly string[]
  /** The part of the word typed so far. */
  readonly start: string
  /**
   * The completions that need no knowledge of the command: names of commands, variables or files.
   */
  readonly usual: readonly string[]
}

/**
 * Commands and keywords that are followed by another command, as in `sudo kubectl …` or `watch -n 1
 * kubectl …`.
 */
const runners = /^(sudo|watch|time|xargs|nohup|exec|command|env|then|do|else|while|until|if|!|\{)$/
const folderTakers = /^(cd|pushd|rmdir)$/

/**
 * Deduplicates and sorts completions. Drops those with control characters, which would inject
 * keystrokes into the line.
 */
export const offered = (words: readonly string[]): readonly string[] =>
  [...new Set(words)].filter((word) => !/\p{Cc}/u.test(word)).sort()

export function typedPlace(shell: Shell, line: string): TypedPlace {
  const words = typedWords(line)
  const last = words.at(-1) as TypedWord
  const typed = line.slice(last.from)
  const told = words.slice(0, -1).map(({ text }) => text)
  const before = commandOf(shell, told)
  const place = { from: last.from, start: last.text }
  const variables = last.quote === "'" ? undefined : variableNames(shell, typed)
  if (variables) return { ...place, before: [], usual: offered(variables) }
  if (before.length === 0 && !last.isFile && !last.text.includes('/')) {
    return { ...place, before, usual: offered(commandNames(shell, last.text)) }
  }
  const usual = fileNames(shell, last, typed, folderTakers.test(before[0] ?? ''))
  return { ...place, before: last.isFile ? [] : before, usual: offered(usual) }
}

/**
 * Returns the words of the actual command, without leading assignments and wrappers such as `sudo`,
 * and with its alias expanded.
 */
function commandOf(shell: Shell, words: readonly string[]): readonly string[] {
  let at = 0
  for (let isRun = false; at < words.length; at++) {
    const word = words[at] as string
    if (runners.test(word)) isRun = true
    else if (!/^\w+=/.test(word) && !(isRun && /^(-|\d+(\.\d+)?$)/.test(word))) break
  }
  const [name, ...rest] = words.slice(at)
  if (name === undefined) return []
  const alias = shell.aliases.get(name)?.text.trim().split(/\s+/)
  return alias && alias[0] !== name ? [...commandOf(shell, alias), ...rest] : [name, ...rest]
}
