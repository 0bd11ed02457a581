import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import type { Process } from '../../shell/process'
import { keyboardOf } from '../../shell/programs/text/terminal-streams'

const passwordBytesMax = 1_024

/** Reads a password from the terminal without echo, like `getpass`. Undefined without a terminal. */
export function* promptForPassword(process: Process, prompt: string): Task<string | undefined> {
  const keyboard = keyboardOf(process)
  if (!keyboard) return undefined
  const { terminal, keys } = keyboard
  const wasRaw = terminal.isRaw
  terminal.isRaw = true
  let password = ''
  try {
    yield* process.errors.write(prompt)
    while (password.length < passwordBytesMax) {
      const key = yield* keys.read(1)
      if (['', '\r', '\n', '\x03', '\x04'].includes(key)) break
      password = key === '\x7f' ? password.slice(0, -1) : password + key
    }
  } finally {
    terminal.isRaw = wasRaw
  }
  yield* process.errors.write('\n')
  return textOf(password)
}
