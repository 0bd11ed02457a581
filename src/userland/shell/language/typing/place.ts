import type { Shell } from '../shell'
import { commandNames, fileNames, variableNames } from './names'
import { type TypedWord, typedWords } from './typed-words'

/** What Tab was pressed for. */
export interface TypedPlace {
  /** Where the word begins in the line. */
  readonly from: number
  /** The command's words before it, with aliases resolved; none where it has no say. */
  readonly before: readonly string[]
  /** The word so far. */
  readonly start: string
  /** What may stand there without knowing the command. */
  readonly usual: readonly string[]
}

/** They run the command that their words name: `sudo kubectl …`, `watch -n 1 kubectl …`. */
const runners = /^(sudo|watch|time|xargs|nohup|exec|command|env|then|do|else|while|until|if|!|\{)$/
const folderTakers = /^(cd|pushd|rmdir)$/

/** Each once, and none that would bring a key into the line that nobody has pressed. */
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

/** Without assignments and what runs another command. */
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
