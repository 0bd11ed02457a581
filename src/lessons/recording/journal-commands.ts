// Reads the commands of a run's journal: those that were typed, and those behind clicks.
import { shellPath } from '../../lab/lab'
import type { Input } from '../../lab/runs/run'
import { editedLine, filesWrittenBy } from '../../lab/runs/run-contents'
import { type Micros, seconds } from '../../sim/time'
import { formatCommandLine } from '../../std/command-line'
import { isPlainObject } from '../../std/plain-object'
import { parseYaml } from '../../std/yaml-text'
import { isComplete } from '../../userland/shell/language/source'
import { labCommandLine, objectCommand, requestCommand } from './input-commands'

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

interface Terminal {
  /** The lines of a command that isn't complete yet, such as a here-document. */
  unfinished: string
  /** The position, among the entries, of the terminal's latest command. */
  latest: number | undefined
}

const interrupt = '\x03'
const command = (text: string): Content => ({ type: 'command', text })
const unrecordable = (text: string): Content => ({ type: 'unrecordable', text })
export const quoteCommand = (text: string): string => `“${text.split('\n')[0]!.slice(0, 80)}”`

export function journalEntries(inputs: readonly Input[]): readonly JournalEntry[] {
  const entries: JournalEntry[] = []
  const terminals = new Map<number, Terminal>()
  for (const [index, input] of inputs.entries()) {
    const isClusterBusy = (input.pending?.objects ?? 0) > 0
    const add = (content: Content) =>
      entries.push({ ...content, index, at: input.at, isClusterBusy })
    for (const [path, text] of filesWrittenBy(input)) add({ type: 'file', path, text })
    if ('open' in input && input.open.path === shellPath && !input.open.command) {
      terminals.set(input.connection, { unfinished: '', latest: undefined })
    }
    const terminal = 'said' in input ? terminals.get(input.connection) : undefined
    const content = terminal ? readTerminal(terminal, input, entries) : readClick(input)
    if (!content) continue
    if (terminal) terminal.latest = entries.length
    add(content)
  }
  return entries
}

function readClick(input: Input): Content | undefined {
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

/** Returns the command that an input completes. Other inputs may rewrite the latest in `entries`. */
function readTerminal(
  terminal: Terminal,
  input: Input,
  entries: JournalEntry[],
): Content | undefined {
  if (!('said' in input)) return undefined
  const { said } = input
  const latest = entries[terminal.latest ?? -1]
  const rewrite = (content: Content): undefined => {
    if (latest) entries[terminal.latest!] = { ...latest, ...content }
  }
  if (said.type === 'edited') return latest && rewrite(editOf(latest.text, said.text))
  if (said.type !== 'bytes' || said.bytes === '\x04') return undefined
  if (said.bytes === interrupt) {
    terminal.unfinished = ''
    if (latest?.type === 'command' && input.pending?.commands)
      rewrite(timeLimited(latest, input.at))
    terminal.latest = undefined
    return undefined
  }
  // The page sends whole lines, except to a program that reads single keys.
  if (!/[\r\n]$/.test(said.bytes)) {
    return latest?.type === 'command' ? rewrite(interactive(latest.text)) : undefined
  }
  const lines = said.bytes
    .slice(0, -1)
    .split(/[\r\n]/)
    .map(editedLine)
  const text = terminal.unfinished + lines.join('\n')
  terminal.unfinished = isComplete(`${text}\n`) ? '' : `${text}\n`
  if (terminal.unfinished !== '' || /^\s*(clear|exit|history|#.*)?\s*$/.test(text)) return undefined
  return command(text.trim().replace(/^k /, 'kubectl '))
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
function timeLimited({ text, at }: JournalEntry, interruptedAt: Micros): Content {
  const limit = Math.min(60, Math.ceil((interruptedAt - at) / seconds(1)) || 1)
  return command(
    `timeout ${limit} ${/[;|&\n]/.test(text) ? formatCommandLine(['bash', '-c', text]) : text}`,
  )
}
