import { firstOf, type Task, wait } from '../../sim/task'
import { bytesOf, textOf } from '../../userland/files/bytes'
import { errorText } from '../../userland/files/errno'
import type { Process, Program, Terminal } from '../../userland/shell/process'
import { keyboardOf } from '../../userland/shell/programs/text/terminal-streams'
import type { Input } from '../../userland/shell/streams'
import type { Desk } from './desk'
import { editedMax, isShared } from './shared-names'

/** The program names that open the page's editor. */
export const editorNames = ['vi', 'vim', 'nano', 'code']

const noEditor =
  "there is no editor here, only in the page's terminal. Change files with sed -i; " +
  "for kubectl edit, set KUBE_EDITOR='sed -i …'"
const takesValue = /^(-[cSTu]|--cmd)$/

interface Asked {
  readonly paths: readonly string[]
  /** The line to put the cursor on, from `+12` or `code --goto web.yaml:12`. */
  readonly line?: number
}

/**
 * The program behind `vi`, `nano` and the other editor names. Opens each file in the page's editor,
 * and exits when all have been saved or discarded.
 */
export function pageEditor(desks: WeakMap<Terminal, Desk>): Program {
  return function* (process) {
    const desk = process.terminal && desks.get(process.terminal)
    const keyboard = keyboardOf(process)
    if (!desk || !keyboard) {
      yield* process.reportError(noEditor)
      return 1
    }
    const { paths, line } = readWords(process.args.slice(1))
    if (paths.length === 0) {
      yield* process.reportError(`which file? For example: ${process.args[0]} web.yaml`)
      return 1
    }
    for (const path of paths) {
      const fault = yield* editFile(process, { desk, keys: keyboard.keys }, path, line)
      if (fault === undefined) continue
      yield* process.reportError(`${path}: ${fault}`)
      return 1
    }
    return 0
  }
}

function readWords(words: readonly string[]): Asked {
  const paths: string[] = []
  let line: number | undefined
  let isGoto = false
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string
    const [, path, place] = (isGoto && /^(.+?):(\d+)(?::\d+)?$/.exec(word)) || []
    if (/^\+\d+/.test(word)) line = Number.parseInt(word.slice(1), 10)
    else if (takesValue.test(word)) at++
    else if (path !== undefined) {
      paths.push(path)
      line = Number(place)
    } else if (!/^[-+]./.test(word)) paths.push(word)
    isGoto = word === '-g' || word === '--goto'
  }
  return { paths, ...(line ? { line } : {}) }
}

interface Place {
  readonly desk: Desk
  readonly keys: Input
}

/**
 * Edits one file, and reopens it with the error if saving fails. Returns an error message if the
 * file can't be opened, and otherwise undefined.
 */
function* editFile(
  process: Process,
  place: Place,
  path: string,
  line: number | undefined,
): Task<string | undefined> {
  const { files } = process
  const read = files.read(path)
  if (!read.ok && read.error !== 'ENOENT') return errorText(read.error)
  const before = read.ok ? read.value : ''
  if (before.length > editedMax) return 'this file is too large for the editor'
  if (before.includes('\0')) return 'this file is not a text'
  const shared = sharedName(process, path)
  let text = textOf(before)
  let problem: string | undefined
  for (;;) {
    const edited = yield* edit(process, place, {
      path,
      text,
      command: commandOf(process),
      ...(shared === undefined ? {} : { shared }),
      ...(line === undefined ? {} : { line }),
      ...(problem === undefined ? {} : { problem }),
    })
    if (edited === undefined) return undefined
    text = edited === '' || edited.endsWith('\n') ? edited : `${edited}\n`
    const written = files.write(path, bytesOf(text))
    if (written.ok) return undefined
    problem = errorText(written.error)
  }
}

/**
 * Opens a file in the editor and waits for the user. Returns the saved contents, or undefined if
 * the user discards the edit or presses Ctrl+C in the terminal.
 */
function* edit(
  process: Process,
  { desk, keys }: Place,
  asked: Parameters<Desk['put']>[0],
): Task<string | undefined> {
  const terminal = process.terminal as Terminal
  const wasRaw = terminal.isRaw
  const name = asked.path.slice(asked.path.lastIndexOf('/') + 1)
  const hint = `${name} is open in the editor. Save it there, or press Ctrl+C to discard.`
  // Keep the hint on one row, so that it can be erased afterwards.
  yield* process.print(`\x1b[2m${hint.slice(0, terminal.columns - 1)}\x1b[0m`)
  terminal.isRaw = true
  const open = desk.put(asked)
  let reading = keys.read()
  let step = reading.next()
  try {
    while (!open.edited.done) {
      if (!step.done) {
        if (!step.value.done) yield* wait(firstOf(open.edited, step.value))
        if (step.value.done) step = reading.next(step.value.value)
        continue
      }
      if (step.value === '' || step.value.includes('\x03')) return undefined
      reading = keys.read()
      step = reading.next()
    }
    return open.edited.value
  } finally {
    // Cancel the pending read, so that later keystrokes go to the next reader.
    reading.return('')
    open.close()
    terminal.isRaw = wasRaw
    yield* process.print('\r\x1b[K')
  }
}

/**
 * Returns the command that the user typed, such as `kubectl edit …`: the process group leader's
 * arguments, or the editor's own if the leader is a shell.
 */
function commandOf({ pid, args, computer }: Process): string {
  const group = computer.processes.find(pid)?.group
  const first = group === undefined ? undefined : computer.processes.find(group)
  const isShell = /^-?(ba|da|a)?sh$/.test(first?.args[0] ?? 'sh')
  return (isShell ? args : (first?.args ?? args)).join(' ')
}

/**
 * Returns a file's name in the home directory, if the page syncs that file with an editor tab.
 * Undefined for any other file.
 */
function sharedName({ files, variables }: Process, path: string): string | undefined {
  const found = files.find(path)
  const home = `${variables.get('HOME')}/`
  if (!found.ok || !found.value.path.startsWith(home)) return undefined
  const name = found.value.path.slice(home.length)
  return isShared(name) ? name : undefined
}
