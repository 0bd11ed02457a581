import { firstOf, type Task, wait } from '../../sim/task'
import { bytesOf, textOf } from '../../std/bytes'
import { errorText } from '../../userland/files/errno'
import type { Process, Terminal } from '../../userland/shell/process'
import { keyboardOf } from '../../userland/shell/programs/text/terminal-streams'
import type { Input } from '../../userland/shell/streams'
import { type EditorBridge, editorBridges } from '../login/editor-bridge'
import { editableSizeMax, isChartFile, isSyncedFile } from './synced-files'

/** The program names that open the page's editor. */
export const editorNames = ['vi', 'vim', 'nano', 'code']

const noEditor =
  "there is no editor here, only in the page's terminal. Change files with sed -i; " +
  "for kubectl edit, set KUBE_EDITOR='sed -i …'"
const takesValue = /^(-[cSTu]|--cmd)$/

interface EditorArgs {
  readonly paths: readonly string[]
  /** The line to put the cursor on, from `+12` or `code --goto web.yaml:12`. */
  readonly line?: number
}

/**
 * The program behind `vi`, `nano` and the other editor names. Opens each file in the page's editor,
 * and exits when all have been saved or discarded.
 */
export function* pageEditor(process: Process): Task<number> {
  const bridge = process.terminal && editorBridges.get(process.terminal)
  const keyboard = keyboardOf(process)
  if (!bridge || !keyboard) {
    yield* process.reportError(noEditor)
    return 1
  }
  const { paths, line } = parseEditorArgs(process.args.slice(1))
  if (paths.length === 0) {
    yield* process.reportError(`which file? For example: ${process.args[0]} web.yaml`)
    return 1
  }
  for (const path of paths) {
    const error = yield* editFile(process, { bridge, keys: keyboard.keys }, path, line)
    if (error === undefined) continue
    yield* process.reportError(`${path}: ${error}`)
    return 1
  }
  return 0
}

function parseEditorArgs(args: readonly string[]): EditorArgs {
  const paths: string[] = []
  let line: number | undefined
  let isGoto = false
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string
    const [, path, lineNumber] = (isGoto && /^(.+?):(\d+)(?::\d+)?$/.exec(arg)) || []
    if (/^\+\d+/.test(arg)) line = Number.parseInt(arg.slice(1), 10)
    else if (takesValue.test(arg)) index++
    else if (path !== undefined) {
      paths.push(path)
      line = Number(lineNumber)
    } else if (!/^[-+]./.test(arg)) paths.push(arg)
    isGoto = arg === '-g' || arg === '--goto'
  }
  return { paths, ...(line ? { line } : {}) }
}

interface EditDeps {
  readonly bridge: EditorBridge
  readonly keys: Input
}

/**
 * Edits one file, and reopens it with the error if saving fails. Returns an error message if the
 * file can't be opened, and otherwise undefined.
 */
function* editFile(
  process: Process,
  deps: EditDeps,
  path: string,
  line: number | undefined,
): Task<string | undefined> {
  const { files } = process
  const read = files.read(path)
  if (!read.ok && read.error !== 'ENOENT') return errorText(read.error)
  const before = read.ok ? read.value : ''
  if (before.length > editableSizeMax) return 'this file is too large for the editor'
  if (before.includes('\0')) return 'this file is not a text'
  const shared = syncedFileName(process, path)
  let text = textOf(before)
  let problem: string | undefined
  for (;;) {
    const edited = yield* edit(process, deps, {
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
  { bridge, keys }: EditDeps,
  request: Parameters<EditorBridge['open']>[0],
): Task<string | undefined> {
  const terminal = process.terminal as Terminal
  const wasRaw = terminal.isRaw
  const hint = 'Save in the editor. Ctrl+C discards.'
  // The hint must fit in one terminal row, so that it can be erased afterwards.
  yield* process.print(`\x1b[2m${hint.slice(0, terminal.columns - 1)}\x1b[0m`)
  terminal.isRaw = true
  const open = bridge.open(request)
  let readTask = keys.read()
  let step = readTask.next()
  try {
    while (!open.edited.done) {
      if (!step.done) {
        if (!step.value.done) yield* wait(firstOf(open.edited, step.value))
        if (step.value.done) step = readTask.next(step.value.value)
        continue
      }
      if (step.value === '' || step.value.includes('\x03')) return undefined
      readTask = keys.read()
      step = readTask.next()
    }
    return open.edited.value
  } finally {
    // Cancel the pending read, so that later keystrokes go to the next reader.
    readTask.return('')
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
function syncedFileName({ files, variables }: Process, path: string): string | undefined {
  const found = files.find(path)
  const home = `${variables.get('HOME')}/`
  if (!found.ok || !found.value.path.startsWith(home)) return undefined
  const name = found.value.path.slice(home.length)
  return isSyncedFile(name) || isChartFile(files, home, name) ? name : undefined
}
