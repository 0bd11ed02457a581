// The connection to a program on the user's computer. Only `kubectl.ts` and the review may open one.

import type { Status } from '#engine/api/generated/meta-v1'
import type { ObjectOutcome } from '#engine/client/connection'
import type { AttachedProgramBody } from '#engine/lab/host/attached-program'
import { type ProgramBody, shellPath } from '#engine/lab/lab'
import type { Session } from '../session/owners/session'
import { noteAction } from '../session/work/latest-action'

export interface ProgramExit {
  readonly code: number
  readonly stderr: string
  /** Set if the program never ran, because the user didn't confirm it or couldn't. */
  readonly isDeclined?: true
}

export interface RunningProgram {
  readonly ended: Promise<ProgramExit>
  /** Stops the program, as closing its terminal would. */
  stop(): void
}

export interface ProgramCallbacks {
  /** Called when the program starts. On a real cluster, that is after the user has confirmed it. */
  readonly onStart?: (() => void) | undefined
  /** Called with each line of stdout and stderr. */
  readonly onLine?: ((line: string) => void) | undefined
  /** Called with the result for each object of a manifest that kubectl processes. */
  readonly onOutcome?: ((outcome: ObjectOutcome) => void) | undefined
}

interface ProgramRequest {
  readonly command: readonly string[]
  readonly body?: ProgramBody | AttachedProgramBody
}

/** The prefix that kubectl prints before an error message. */
const ERROR_PREFIX = /^(error: |Error from server( \(\w+\))?: )/
const WARNING_PREFIX = 'Warning: '

/** Strips kubectl's prefix from its error output, which leaves the message itself. */
export const stripErrorPrefix = (stderr: string): string => stderr.trim().replace(ERROR_PREFIX, '')

/** Splits kubectl's error output into its distinct warnings and the rest, without their prefixes. */
export function parseStderr(stderr: string): { warnings: readonly string[]; error: string } {
  const lines = stderr.split('\n')
  const warnings = new Set(lines.filter((line) => line.startsWith(WARNING_PREFIX)))
  return {
    warnings: [...warnings].map((line) => line.slice(WARNING_PREFIX.length)),
    error: stripErrorPrefix(lines.filter((line) => !warnings.has(line)).join('\n')),
  }
}

export function connectProgram(
  session: Session,
  program: ProgramRequest,
  { onLine = () => {}, onOutcome }: ProgramCallbacks,
): RunningProgram {
  const request = { method: 'POST', path: shellPath, ...program } as const
  const partialLines = { 1: '', 2: '' }
  let stderr = ''
  let stop = () => {}
  const ended = new Promise<ProgramExit>((resolve) => {
    const connection = session.engine.transport.connect(request, (frame) => {
      if (frame.type === 'bytes' && (frame.channel === 1 || frame.channel === 2)) {
        if (frame.channel === 2) stderr += frame.bytes
        const lines = (partialLines[frame.channel] + frame.bytes).split('\n')
        partialLines[frame.channel] = lines.pop() ?? ''
        for (const line of lines) onLine(line)
      }
      if (frame.type === 'outcome') onOutcome?.(frame.outcome)
      if (frame.type !== 'done') return
      const { code = 0, message = '' } = frame.response.body as Status
      noteAction(session, frame.response.action)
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
