import type { KubeObject } from '../../api/object'
import { pathOf } from '../session/object-path'
import type { Session } from '../session/session'
import type { Subject } from '../session/ui-state'
import { createAgain } from './create-again'
import { answerText, isGood } from './requests'
import { notifyDone } from './undo-history'

/** One object that the user created (no `before`), changed, or deleted (no `after`). */
export interface ApiChange {
  /** The object's name as kubectl prints it: `deployment.apps/web`. */
  readonly name: string
  readonly before?: KubeObject
  readonly after?: KubeObject
}

interface Written {
  /** The notice text, in kubectl's wording. */
  readonly text: string
  /** The description of the undo, shown after "Undo: ". */
  readonly undoes: string
  readonly subject?: Subject
  readonly changes: readonly ApiChange[]
  /** When the write started, in virtual microseconds. */
  readonly since?: number
}

/**
 * Shows a notice for the user's write to the API, with an Undo that reverts every changed object.
 */
export function notifyWritten(session: Session, written: Written): void {
  const { text, undoes, subject, changes, since } = written
  const undo = { undoes, undo: () => putBack(session, changes) }
  notifyDone(session, { text, subject, undo, since })
}

/** Reverts changes in reverse order, because a later object may depend on an earlier one. */
async function putBack(session: Session, changes: readonly ApiChange[]): Promise<void> {
  const done: string[] = []
  for (const change of [...changes].reverse()) {
    const failure = await putOneBack(session, change)
    if (failure === undefined) done.push(`${change.name} ${verbOf(change)}`)
    else {
      notifyDone(session, { text: `Couldn't restore ${change.name}. ${failure}`, tone: 'bad' })
      return
    }
  }
  notifyDone(session, { text: `Undone: ${done.join(', ')}` })
}

function verbOf({ before, after }: ApiChange): string {
  if (!before) return 'deleted'
  return after ? 'restored' : 'created again'
}

/** Reverts one change. Returns the error message, or undefined on success. */
async function putOneBack(session: Session, change: ApiChange): Promise<string | undefined> {
  const { before, after } = change
  const path = pathOf((after ?? before)!)
  const { transport } = session.engine
  if (!before) {
    const body = { propagationPolicy: 'Background' }
    const answer = await transport.send({ method: 'DELETE', path, body })
    return isGood(answer) || answer.status === 404 ? undefined : answerText(answer)
  }
  if (!after) return createAgain(session, path, before)
  const now = await transport.send<KubeObject>({ method: 'GET', path })
  if (now.status === 404) return createAgain(session, path, before)
  if (!isGood(now)) return answerText(now)
  const { resourceVersion, uid } = (now.body as KubeObject).metadata
  const body = { ...before, metadata: { ...before.metadata, resourceVersion, uid } }
  const answer = await transport.send({ method: 'PUT', path, body })
  return isGood(answer) ? undefined : answerText(answer)
}
