import type { Status } from '../../api/generated/meta-v1'
import type { ObjectOutcome } from '../../client/connection'
import { type ProgramBody, shellPath } from '../../lab/lab'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { useTypedLines } from './typed-lines'

/** The prefix that kubectl prints before an error message. */
const prefix = /^(error: |Error from server( \(\w+\))?: )/

/**
 * Runs kubectl on the user's simulated computer, and adds the command to the shell history. On
 * failure it shows the error as a notice and returns false.
 */
export async function kubectl(session: Session, words: readonly string[]): Promise<boolean> {
  const { code, errors } = await startKubectl(session, words).ended
  if (code === 0) return true
  if (!session.ended.aborted) useUi.getState().notify(withoutPrefix(errors), 'bad')
  return false
}

/** Strips kubectl's prefix from its error output, which leaves the message itself. */
export const withoutPrefix = (errors: string) => errors.trim().replace(prefix, '')

/** The `-n` arguments for a namespace. None for `default`, as a user would type it. */
export const inNamespace = (namespace: string): readonly string[] =>
  namespace === 'default' ? [] : ['-n', namespace]

interface Ended {
  readonly code: number
  readonly errors: string
}

export interface Running {
  readonly ended: Promise<Ended>
  /** Stops the program, as closing its terminal would. */
  stop(): void
}

/**
 * Starts a long-running kubectl command, and adds it to the shell history. `onLine` receives each
 * line of stdout and stderr.
 */
export function startKubectl(
  session: Session,
  words: readonly string[],
  onLine?: (line: string) => void,
): Running {
  const command = ['kubectl', ...words]
  useTypedLines.getState().add(lineOf(command))
  return startProgram(session, { command }, { onLine })
}

/** A command to run on the user's simulated computer, with the files to write there first. */
export interface StartedProgram extends ProgramBody {
  readonly command: readonly string[]
}

interface Hearer {
  readonly onLine?: ((line: string) => void) | undefined
  /** Called with the result for each object of a manifest that kubectl processes. */
  readonly onOutcome?: (outcome: ObjectOutcome) => void
}

/** Starts a program on the user's simulated computer, without adding it to the shell history. */
export function startProgram(
  { engine }: Session,
  { command, files }: StartedProgram,
  { onLine = () => {}, onOutcome }: Hearer,
): Running {
  const body = files && { body: { files } }
  const request = { method: 'POST', path: shellPath, command, ...body } as const
  const rest = { 1: '', 2: '' }
  let errors = ''
  let stop = () => {}
  const ended = new Promise<Ended>((resolve) => {
    const connection = engine.transport.connect(request, (frame) => {
      if (frame.type === 'bytes' && (frame.channel === 1 || frame.channel === 2)) {
        if (frame.channel === 2) errors += frame.bytes
        const lines = (rest[frame.channel] + frame.bytes).split('\n')
        rest[frame.channel] = lines.pop() ?? ''
        for (const line of lines) onLine(line)
      }
      if (frame.type === 'outcome') onOutcome?.(frame.outcome)
      if (frame.type !== 'done') return
      const { code = 0, message = '' } = frame.response.body as Status
      const isHeard = frame.response.status === 200
      resolve(isHeard ? { code, errors } : { code: 1, errors: message })
    })
    stop = () => {
      connection.send({ type: 'hangUp' })
      resolve({ code: 1, errors })
    }
  })
  return { ended, stop: () => stop() }
}

/** Formats arguments as a shell command line, quoting them where needed. */
export const lineOf = (words: readonly string[]) => words.map(quoted).join(' ')

const quoted = (word: string) =>
  /^[\w./:=@,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
