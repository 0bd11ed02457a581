import { type Task, wait } from '../../../../../sim/task'
import { textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import { parseOptions } from '../../../options'
import type { Process } from '../../../process'
import { keyboardOf } from '../../text/terminal-streams'
import { ViEditor } from './editor'
import { runExCommand, type ViSession } from './ex'
import { renderScreen } from './screen'
import { TextBuffer } from './text-buffer'

/** A small `vi`, modeled on busybox's, with the most common commands. */
export function* vi(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'c:RHu:',
    unsimulated: 'R H u',
    usage: '[-c CMD] [-R] [-H] [FILE]...',
  })
  if (typeof options === 'number') return options
  const keyboard = keyboardOf(process)
  if (!keyboard) {
    yield* process.reportError('standard input is not a terminal')
    return 1
  }
  const { terminal, keys } = keyboard
  const { files } = process
  const [path] = options.operands
  const content = path === undefined ? undefined : files.read(path)
  if (content && !content.ok && content.error !== 'ENOENT') {
    yield* process.reportError(`'${path}' ${errorText(content.error)}`)
    return 1
  }
  const text = new TextBuffer(content?.ok ? textOf(content.value) : '')
  const session: ViSession = { files, text, path, message: '', hasQuit: false }
  if (path !== undefined && !content?.ok) session.message = `'${path}' [New file]`
  const editor = new ViEditor(text, (line) => runExCommand(session, line))
  const initialCommand = options.value('c')
  if (initialCommand !== undefined) runExCommand(session, initialCommand)
  const wasRaw = terminal.isRaw
  terminal.isRaw = true
  let top = 0
  try {
    while (!session.hasQuit) {
      const screen = renderScreen(editor, session, { ...terminal, top })
      top = screen.top
      yield* process.print(screen.text)
      const typed = textOf(yield* keys.read())
      if (typed === '') return 1
      session.message = ''
      for (const [key] of typed.matchAll(keyPattern)) {
        const pause = process.busy()
        if (pause) yield* wait(pause)
        if (!session.hasQuit) editor.press(key)
      }
    }
  } finally {
    terminal.isRaw = wasRaw
  }
  yield* process.print(`\x1b[${terminal.rows};1H\x1b[K`)
  return 0
}

/** Matches one keystroke: a single character, or an escape sequence such as an arrow key's. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences start with ESC
const keyPattern = /\x1b[[O](?:\d*~|[A-Z])|[\s\S]/gu
