import type { Status } from '../../api/generated/meta-v1'
import type { ObjectOutcome } from '../../client/connection'
import { type ProgramBody, shellPath } from '../../lab/lab'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { useTypedLines } from './typed-lines'

/** What kubectl says before the server's own words. */
const prefix = /^(error: |Error from server( \(\w+\))?: )/

/**
 * Runs a command on the user's computer in the cluster, as if it had been typed there: the terminal
 * offers its line again. False when it failed; the person has been told why.
 */
export async function kubectl(session: Session, words: readonly string[]): Promise<boolean> {
  const { code, errors } = await startKubectl(session, words).ended
  if (code === 0) return true
  if (!session.ended.aborted) useUi.getState().notify(withoutPrefix(errors), 'bad')
  return false
}

/** The server's words, or kubectl's own. */
export const withoutPrefix = (errors: string) => errors.trim().replace(prefix, '')

/** `-n` only where it is needed, as a person types it. */
export const inNamespace = (namespace: string): readonly string[] =>
  namespace === 'default' ? [] : ['-n', namespace]

interface Ended {
  readonly code: number
  readonly errors: string
}

export interface Running {
  readonly ended: Promise<Ended>
  /** As closing its terminal would. */
  stop(): void
}

/** The same for a command that takes its time: `onLine` hears what it prints, errors too. */
export function startKubectl(
  session: Session,
  words: readonly string[],
  onLine?: (line: string) => void,
): Running {
  const command = ['kubectl', ...words]
  useTypedLines.getState().add(lineOf(command))
  return startProgram(session, { command }, { onLine })
}

/** A program on the user's computer, with texts that are written there first. */
export interface StartedProgram extends ProgramBody {
  readonly command: readonly string[]
}

interface Hearer {
  readonly onLine?: ((line: string) => void) | undefined
  /** Of each object of a file that kubectl works through. */
  readonly onOutcome?: (outcome: ObjectOutcome) => void
}

/** Runs a program there; the terminal does not offer it again. */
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

/** As a person types these words. */
export const lineOf = (words: readonly string[]) => words.map(quoted).join(' ')

const quoted = (word: string) =>
  /^[\w./:=@,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
