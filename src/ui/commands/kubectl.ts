import type { Status } from '../../api/generated/meta-v1'
import type { ObjectOutcome } from '../../client/connection'
import { type ProgramBody, shellPath } from '../../lab/lab'
import { impersonationFlags } from '../session/acting-user'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { useShellHistory } from './shell-history'

/** The prefix that kubectl prints before an error message. */
const ERROR_PREFIX = /^(error: |Error from server( \(\w+\))?: )/

/**
 * Runs kubectl on the user's simulated computer, and adds the command to the shell history. On
 * failure it shows the error as a notice and returns false.
 */
export async function kubectl(session: Session, args: readonly string[]): Promise<boolean> {
  const { code, stderr } = await startKubectl(session, args).ended
  if (code === 0) return true
  if (!session.ended.aborted) useUi.getState().notify(stripErrorPrefix(stderr), 'bad')
  return false
}

/** Strips kubectl's prefix from its error output, which leaves the message itself. */
export const stripErrorPrefix = (stderr: string) => stderr.trim().replace(ERROR_PREFIX, '')

/** The `-n` arguments for a namespace. None for `default`, as a user would type it. */
export const inNamespace = (namespace: string): readonly string[] =>
  namespace === 'default' ? [] : ['-n', namespace]

interface ProgramExit {
  readonly code: number
  readonly stderr: string
}

export interface RunningProgram {
  readonly ended: Promise<ProgramExit>
  /** Stops the program, as closing its terminal would. */
  stop(): void
}

/**
 * Starts a long-running kubectl command, and adds it to the shell history. `onLine` receives each
 * line of stdout and stderr.
 */
export function startKubectl(
  session: Session,
  args: readonly string[],
  onLine?: (line: string) => void,
): RunningProgram {
  const command = ['kubectl', ...args, ...impersonationFlags()]
  useShellHistory.getState().add(formatCommandLine(command))
  return startProgram(session, { command }, { onLine })
}

/** A command to run on the user's simulated computer, with the files to write there first. */
export interface ProgramInvocation extends ProgramBody {
  readonly command: readonly string[]
}

interface ProgramCallbacks {
  readonly onLine?: ((line: string) => void) | undefined
  /** Called with the result for each object of a manifest that kubectl processes. */
  readonly onOutcome?: (outcome: ObjectOutcome) => void
}

/** Starts a program on the user's simulated computer, without adding it to the shell history. */
export function startProgram(
  { engine }: Session,
  { command, files, staysPaused }: ProgramInvocation,
  { onLine = () => {}, onOutcome }: ProgramCallbacks,
): RunningProgram {
  const body = staysPaused ? { body: { files, staysPaused } } : files && { body: { files } }
  const request = { method: 'POST', path: shellPath, command, ...body } as const
  const partialLines = { 1: '', 2: '' }
  let stderr = ''
  let stop = () => {}
  const ended = new Promise<ProgramExit>((resolve) => {
    const connection = engine.transport.connect(request, (frame) => {
      if (frame.type === 'bytes' && (frame.channel === 1 || frame.channel === 2)) {
        if (frame.channel === 2) stderr += frame.bytes
        const lines = (partialLines[frame.channel] + frame.bytes).split('\n')
        partialLines[frame.channel] = lines.pop() ?? ''
        for (const line of lines) onLine(line)
      }
      if (frame.type === 'outcome') onOutcome?.(frame.outcome)
      if (frame.type !== 'done') return
      const { code = 0, message = '' } = frame.response.body as Status
      const hasExited = frame.response.status === 200
      resolve(hasExited ? { code, stderr } : { code: 1, stderr: message })
    })
    stop = () => {
      connection.send({ type: 'hangUp' })
      resolve({ code: 1, stderr })
    }
  })
  return { ended, stop: () => stop() }
}

/** Formats arguments as a shell command line, quoting them where needed. */
export const formatCommandLine = (args: readonly string[]) => args.map(shellQuote).join(' ')

const shellQuote = (arg: string) =>
  /^[\w./:=@,-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`
