// Merges the commands that the shell has reported with those behind the clicks in a run's journal.
import type { TerminalCommand } from '#engine/lab/inspections/inspection'
import { shellPath } from '#engine/lab/lab'
import type { RunInput } from '#engine/lab/runs/run'
import { filesWrittenBy } from '#engine/lab/runs/run-contents'
import { type Micros, seconds } from '#engine/sim/time'
import { formatCommandLine } from '#engine/std/command-line'
import { isPlainObject } from '#engine/std/plain-object'
import { parseYaml } from '#engine/std/yaml-text'
import { labCommandLine, objectCommand, requestCommand, withInput } from './input-commands'

/** A command, a file, or a sentence on an action that can't be recorded. */
export interface JournalEntry {
  readonly type: 'command' | 'file' | 'unrecordable'
  readonly text: string
  /** A file's path. */
  readonly path?: string
  /** The position of the entry's input in the journal. */
  readonly index: number
  readonly at: Micros
  /** Whether pods were starting or a rollout was in progress. */
  readonly isClusterBusy: boolean
}

type Content = Pick<JournalEntry, 'type' | 'text' | 'path'>

const command = (text: string): Content => ({ type: 'command', text })
const unrecordable = (text: string): Content => ({ type: 'unrecordable', text })
export const quoteCommand = (text: string): string => `“${text.split('\n')[0]!.slice(0, 80)}”`

export function journalEntries(
  inputs: readonly RunInput[],
  typed: readonly TerminalCommand[],
): readonly JournalEntry[] {
  const entries: JournalEntry[] = []
  let next = 0
  for (const [index, input] of inputs.entries()) {
    const isClusterBusy = (input.pending?.objects ?? 0) > 0
    const add = (content: Content | undefined, { at }: { at: Micros } = input) =>
      content && entries.push({ ...content, index, at, isClusterBusy })
    for (const [path, text] of filesWrittenBy(input)) add({ type: 'file', path, text })
    add(readClick(input))
    const end = inputs[index + 1]?.at ?? Number.POSITIVE_INFINITY
    for (; (typed[next]?.at ?? end) < end; next++) add(readTyped(typed[next]!), typed[next])
  }
  return entries
}

function readClick(input: RunInput): Content | undefined {
  if ('request' in input) {
    const { method, path, query } = input.request
    if (method === 'GET' || query?.dryRun) return undefined
    const line = requestCommand(input.request)
    return line ? command(line) : unrecordable(`The request ${method} ${path} isn't recorded.`)
  }
  if ('command' in input) {
    if (input.command.type === 'finishDownload') {
      return unrecordable(
        `A lesson can't download ${input.command.url}. Paste the file into a tab.`,
      )
    }
    const line = labCommandLine(input.command)
    return line === undefined ? undefined : command(line)
  }
  if (!('open' in input) || !input.open.command) return undefined
  const { path, command: args } = input.open
  if (path !== shellPath) {
    return unrecordable("A shell in a container isn't recorded. Use kubectl exec POD -- COMMAND.")
  }
  const line = args[0] === 'bash' && args[1] === '-c' ? args[2]! : formatCommandLine(args)
  return line.includes('--dry-run=server') ? undefined : command(line)
}

function readTyped({
  line,
  at,
  input,
  readsKeys,
  interruptedAt,
  edit,
}: TerminalCommand): Content | undefined {
  if (/^(clear|exit|history|#.*)$/.test(line)) return undefined
  const text = line.replace(/^k /, 'kubectl ')
  if (edit) return editOf(text, edit.text)
  if (readsKeys) return interactive(text)
  if (input) return command(withInput(/[;|&#\n]/.test(text) ? `{ ${text}\n}` : text, input))
  return interruptedAt === undefined ? command(text) : timeLimited(text, interruptedAt - at)
}

function interactive(line: string): Content {
  const advice = line.startsWith('ssh')
    ? 'Use ssh MACHINE COMMAND.'
    : 'Use single commands, or a tab of the editor.'
  return unrecordable(`${quoteCommand(line)} is interactive, so it isn't recorded. ${advice}`)
}

/** The page's editor returns the whole text to `kubectl edit`, or none if the user discards it. */
function editOf(line: string, text: string | undefined): Content {
  if (text === undefined) return command('')
  const parsed = /^kubectl .*\b(edit|replace)\b/.test(line) ? parseYaml(text) : undefined
  return parsed?.ok && isPlainObject(parsed.value)
    ? command(objectCommand('replace', parsed.value))
    : interactive(line)
}

/** Replaces the user's Ctrl+C with `timeout`. */
function timeLimited(text: string, duration: Micros): Content {
  const limit = Math.min(60, Math.ceil(duration / seconds(1)) || 1)
  return command(
    `timeout ${limit} ${/[;|&\n]/.test(text) ? formatCommandLine(['bash', '-c', text]) : text}`,
  )
}
