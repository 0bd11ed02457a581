import { type Task, wait } from '../../../../../sim/task'
import { textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import { parseOptions, reportIgnoredOperands } from '../../../options'
import type { Process } from '../../../process'
import { keyboardOf } from '../../text/terminal-streams'
import { ViEditor } from './editor'
import { keysOf, readTyped } from './keys'
import { renderScreen } from './screen'
import { ViSession } from './session'

/** `vi` and `vim`: the part of Vim that editing YAML needs. */
export function* vi(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'c:RHu:',
    ignored: 'H u',
    usage: '[-c CMD] [-R] [+LINE] [FILE]',
  })
  if (typeof options === 'number') return options
  const [path, ...others] = options.operands.filter((operand) => operand[0] !== '+')
  yield* reportIgnoredOperands(process, others)
  const content = path === undefined ? undefined : process.files.read(path)
  if (content && !content.ok && content.error !== 'ENOENT') {
    yield* process.reportError(`'${path}' ${errorText(content.error)}`)
    return 1
  }
  const session = new ViSession(
    content?.ok ? textOf(content.value) : '',
    process.files,
    process.computer,
  )
  session.path = path
  session.settings.readonly = options.has('R')
  if (content?.ok === false) session.message = `"${path}" [New]`
  const editor = new ViEditor(session)
  const plusCommands = options.operands.flatMap((word) =>
    word[0] === '+' ? word.slice(1) || '$' : [],
  )
  for (const command of [
    ...startupCommands(process, path),
    ...plusCommands,
    ...options.values('c'),
  ])
    for (const key of `${command[0] === '/' ? '' : ':'}${command}\r`) editor.press(key)
  if (session.exitCode !== undefined) return session.exitCode
  const keyboard = keyboardOf(process)
  if (keyboard) return yield* runOnScreen(process, editor, keyboard)
  yield* process.reportError('standard input is not a terminal')
  return 1
}

/** Draws the editor and gives it the keys until it quits. Returns the exit code. */
function* runOnScreen(
  process: Process,
  editor: ViEditor,
  { terminal, keys }: NonNullable<ReturnType<typeof keyboardOf>>,
): Task<number> {
  const { session } = editor
  const wasRaw = terminal.isRaw
  terminal.isRaw = true
  let top = 0
  const draw = () => {
    editor.height = Math.max(1, terminal.rows - 1)
    const screen = renderScreen(editor, { columns: terminal.columns, top })
    top = screen.top
    return process.print(screen.text)
  }
  // A signal handler can't wait, so it only starts the write.
  process.handle('WINCH', () => draw().next())
  try {
    yield* process.print(enterAlternateScreen)
    while (session.exitCode === undefined) {
      yield* draw()
      const typed = yield* readTyped(keys)
      if (typed === '') session.exitCode = 1
      session.message = ''
      for (const key of keysOf(typed, editor.mode === 'insert')) {
        const pause = process.busy()
        if (pause) yield* wait(pause)
        if (session.exitCode === undefined) editor.press(key)
      }
    }
  } finally {
    terminal.isRaw = wasRaw
    yield* process.print(leaveAlternateScreen)
  }
  return session.exitCode
}

const enterAlternateScreen = '\x1b[?1049h'
const leaveAlternateScreen = '\x1b[?1049l'

/** Returns the settings of Vim's plugin for YAML files, and the `set` lines of `~/.vimrc`. */
function startupCommands({ files, variables }: Process, path = ''): readonly string[] {
  const vimrc = files.read(`${variables.get('HOME')}/.vimrc`)
  const withoutComments = vimrc.ok ? textOf(vimrc.value).replace(/".*/g, '') : ''
  const userCommands = withoutComments.match(/\bset?(local)? .+/g)
  return [/\.ya?ml$/.test(path) ? ['set et sw=2 sts=2'] : [], userCommands ?? []].flat()
}
