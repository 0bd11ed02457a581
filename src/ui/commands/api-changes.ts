import type { PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { ActionMark } from '#engine/sim/actions'
import { fieldOf } from '#engine/std/plain-object'
import { pathOf } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { recreateObject } from './objects/recreate-object'
import { describeApiError, isSuccess, sendAsUser } from './requests'
import { notifyDone } from './undo-history'

/** One object that the user created (no `before`), changed, or deleted (no `after`). */
export interface ApiChange {
  /** The object's name as kubectl prints it: `deployment.apps/web`. */
  readonly name: string
  readonly before?: KubeObject
  readonly after?: KubeObject
}

interface ApiWrite {
  /** The text of the notice that reports the API write, in kubectl's wording. */
  readonly text: string
  /** The description of the undo, shown after "Undo: ". */
  readonly undoes: string
  readonly subject?: Subject
  readonly changes: readonly ApiChange[]
  /** The virtual time before the write, in microseconds. */
  readonly startedAt: number
  /** The sentence that says why the write can't be undone. Undefined if the caller knows no reason. */
  readonly whyFinal?: string | undefined
}

/**
 * Shows a notice for the user's write to the API, with an Undo that reverts every changed object, or
 * with the reason why there is none.
 */
export function notifyApiWrite(session: Session, write: ApiWrite): void {
  const { text, undoes, subject, changes, startedAt } = write
  const why = write.whyFinal ?? changes.map(irreversibleReason).find(Boolean)
  if (why) {
    notifyDone(session, { text: `${text}.`, subject, final: { why, before: startedAt } })
    return
  }
  const operation = {
    deleted: changes.flatMap(({ before, after }) => (before ? [] : (after ?? []))),
    written: changes.flatMap(({ before }) => before ?? []),
  }
  const confirm = async () =>
    (await import('./objects/confirm-data-loss')).confirmUndo(session, operation)
  const undo = { undoes, confirm, undo: () => revertChanges(session, changes) }
  notifyDone(session, { text, subject, undo })
}

/** Undefined unless the API server would refuse to change the object back. */
function irreversibleReason({ before, after }: ApiChange): string | undefined {
  if (!before || !after) return undefined
  if (fieldOf(after, 'immutable') === true && fieldOf(before, 'immutable') !== true)
    return `An immutable ${after.kind} can't be changed back.`
  if (after.kind !== 'PersistentVolumeClaim') return undefined
  const sizeOf = (claim: KubeObject) =>
    (claim as PersistentVolumeClaim).spec.resources?.requests?.storage
  return sizeOf(after) === sizeOf(before) ? undefined : "A disk can't shrink."
}

/** Reverts changes in reverse order, because a later object may depend on an earlier one. */
async function revertChanges(session: Session, changes: readonly ApiChange[]): Promise<void> {
  const done: string[] = []
  for (const change of [...changes].reverse()) {
    const failure = await revertChange(session, change, done.length === 0 ? 'new' : 'same')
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
async function revertChange(
  session: Session,
  change: ApiChange,
  action: ActionMark,
): Promise<string | undefined> {
  const { before, after } = change
  const path = pathOf((after ?? before)!)
  if (!before) {
    const body = { propagationPolicy: 'Background' }
    const response = await sendAsUser(session, { method: 'DELETE', path, body, action })
    return isSuccess(response) || response.status === 404 ? undefined : describeApiError(response)
  }
  if (!after) return recreateObject(session, path, before)
  const current = await sendAsUser<KubeObject>(session, { method: 'GET', path })
  if (current.status === 404) return recreateObject(session, path, before)
  if (!isSuccess(current)) return describeApiError(current)
  const { resourceVersion, uid } = (current.body as KubeObject).metadata
  const body = { ...before, metadata: { ...before.metadata, resourceVersion, uid } }
  const response = await sendAsUser(session, { method: 'PUT', path, body, action })
  return isSuccess(response) ? undefined : describeApiError(response)
}
