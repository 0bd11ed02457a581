// Every program of the page's actions starts here. On a real cluster, the user must review it first.

import type { ProgramBody } from '#engine/lab/lab'
import { formatCommandLine } from '#engine/std/command-line'
import { anySignal } from '../base/any-signal'
import { statusOf, statusText } from '../kinds/cluster/current-status'
import type { Session } from '../session/owners/session'
import { notify } from '../session/view/ui-state'
import { impersonationFlags } from '../session/work/acting-user'
import {
  connectProgram,
  type ProgramCallbacks,
  type RunningProgram,
  stripErrorPrefix,
} from './program'
import type { ReviewedWrite } from './review/write'
import { shellHistoryStore } from './shell/shell-history'
import { outdateUndo, whilePending } from './undo-history'

/**
 * Runs kubectl, and adds the command to the shell history. Returns false if the user declines it,
 * or if it fails, in which case the error is shown as a notice.
 */
export async function kubectl(session: Session, args: readonly string[]): Promise<boolean> {
  const { code, stderr, isDeclined } = await whilePending(
    session,
    startKubectl(session, args).ended,
  )
  if (code === 0) return true
  if (!isDeclined && !session.ended.aborted) notifyFailure(session, stripErrorPrefix(stderr))
  return false
}

/** Shows an action's error. If the API is down, the reason comes first, because no error names it. */
export function notifyFailure(session: Session, error: string): void {
  const status = statusOf(session).get()
  outdateUndo(session)
  notify(
    session.page,
    status.tone === 'silent' ? `That failed. ${statusText(status)} (${error})` : error,
    'bad',
  )
}

/** The `-n` arguments for a namespace. */
export const inNamespace = (namespace: string): readonly string[] => ['-n', namespace]

/** Starts a long-running kubectl command, and adds it to the shell history. */
export function startKubectl(
  session: Session,
  args: readonly string[],
  callbacks: ProgramCallbacks = {},
): RunningProgram {
  const command = ['kubectl', ...args, ...impersonationFlags(session)]
  shellHistoryStore(session.page)
    .getState()
    .add(formatCommandLine(asTyped(session, command)))
  return startProgram(session, { command, write: { args } }, callbacks)
}

/**
 * Removes `-n default` while that is kubectl's current namespace, because a user wouldn't type it.
 * The command that runs keeps the flag, because the page learns of a new namespace with a delay.
 */
function asTyped({ attachment, lab }: Session, command: readonly string[]): readonly string[] {
  const current = attachment?.defaultNamespace ?? lab.get()?.kubectlNamespace ?? 'default'
  const index = command.indexOf('-n')
  const isImplied = index >= 0 && command[index + 1] === 'default' && current === 'default'
  return isImplied ? command.toSpliced(index, 2) : command
}

/** A command to run on the user's simulated computer, with the files to write there first. */
export interface SimulatedProgram extends ProgramBody {
  readonly command: readonly string[]
}

interface ProgramInvocation extends SimulatedProgram {
  /** The same change for a real cluster, where there is no shell and no current namespace. */
  readonly write: ReviewedWrite
}

/** Starts a program on the user's computer, without adding it to the shell history. */
export function startProgram(
  session: Session,
  { command, files, staysPaused, write }: ProgramInvocation,
  callbacks: ProgramCallbacks,
): RunningProgram {
  if (session.attachment) return startReviewed(session, write, callbacks)
  callbacks.onStart?.()
  const body = staysPaused ? { body: { files, staysPaused } } : files && { body: { files } }
  return connectProgram(session, { command, ...body }, callbacks)
}

/** Passes a write to the review, which is loaded on first use. */
export function startReviewed(
  session: Session,
  write: ReviewedWrite,
  callbacks: ProgramCallbacks,
): RunningProgram {
  const stopped = new AbortController()
  const signal = anySignal([stopped.signal, session.ended])
  const ended = import('./review/review-writes').then(
    ({ reviewAndRun }) => reviewAndRun(session, write, { ...callbacks, signal }),
    () => ({
      code: 1,
      stderr: "Couldn't load the review, so nothing was changed. Reload the page.",
    }),
  )
  return { ended, stop: () => stopped.abort() }
}
