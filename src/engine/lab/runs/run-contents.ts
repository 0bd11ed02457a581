// What a run's inputs hold, for a teacher who is about to share it, reads a student's, or records a lesson.

import { textOf } from '../../std/bytes'
import { formatCommandLine } from '../../std/command-line'
import type { ProgramBody } from '../lab'
import type { RecordedRun, RunInput } from './run'
import { blankUnreadTexts } from './unread-texts'

const sortedSet = (names: readonly string[]): readonly string[] => [...new Set(names)].sort()

/** The files that an input writes to the user's computer, each as its path and its text. */
export function filesWrittenBy(input: RunInput): readonly (readonly [string, string])[] {
  if ('open' in input)
    return Object.entries((input.open.body as ProgramBody | undefined)?.files ?? {})
  if (!('command' in input)) return []
  const { command } = input
  if (command.type === 'writeFile') return [[command.path, command.text]]
  if (command.type !== 'writeDirectory') return []
  return command.files.map(({ name, data }) => [`${command.path}/${name}`, textOf(data)])
}

/** The tabs that the editor's Build button sent. The command doesn't have the Dockerfile's name. */
function filesBuiltBy(input: RunInput): readonly string[] {
  if (!('command' in input) || input.command.type !== 'buildImage') return []
  return ['Dockerfile', ...Object.keys(input.command.files ?? {})]
}

/** The paths of all files whose text is in a shared run, including those that were deleted later. */
export function filesIn(run: RecordedRun): readonly string[] {
  const { inputs, state } = blankUnreadTexts(run)
  return sortedSet([
    ...inputs.flatMap(filesWrittenBy).flatMap(([path, text]) => (text.trim() ? path : [])),
    ...inputs.flatMap(filesBuiltBy),
    ...(state?.files ?? []).map(({ path }) => path),
  ])
}

/** The user's Secrets as `namespace/name`, including deleted ones, which a replay creates again. */
export function secretsIn({ objects, state }: RecordedRun): readonly string[] {
  const all = [...objects, ...(state?.changes ?? []), ...(state?.deleted ?? [])]
  const secrets = all.filter(({ kind }) => kind === 'Secret')
  return sortedSet(
    secrets.map(({ metadata }) => `${metadata.namespace ?? 'default'}/${metadata.name}`),
  )
}

export interface TypedCommand {
  readonly at: number
  readonly line: string
}

/** The lines that the user sent to a terminal, and the commands that buttons ran. */
export function commandsIn({ inputs }: RecordedRun): readonly TypedCommand[] {
  const unfinished = new Map<number, string>()
  return inputs.flatMap((input) => {
    const { at } = input
    if ('open' in input && input.open.command) {
      return { at, line: formatCommandLine(input.open.command) }
    }
    if (!('said' in input) || input.said.type !== 'bytes') return []
    const lines = `${unfinished.get(input.connection) ?? ''}${input.said.bytes}`.split(/[\r\n]/)
    unfinished.set(input.connection, lines.pop() ?? '')
    return lines.map(editedLine).flatMap((line) => (line.trim() === '' ? [] : { at, line }))
  })
}

/** Applies Backspace and Ctrl+C, and drops other keys that aren't text. */
function editedLine(bytes: string): string {
  const kept: string[] = []
  // biome-ignore lint/suspicious/noControlCharactersInRegex: matches the sequences of arrow keys
  for (const key of textOf(bytes).replace(/\x1b\[[\d;]*[A-Za-z~]/g, '')) {
    if (key === '\x7f') kept.pop()
    else if (key === '\x03') kept.length = 0
    else if (key >= ' ') kept.push(key)
  }
  return kept.join('')
}
