import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { actionDialogStore, type DeletionQuestion } from '../dialog-state'
import { type ButtonOperation, dataLossOf } from './data-loss'

/** `harmless` means that the operation destroys no data. */
export type Consent = 'harmless' | 'confirmed' | 'declined'

export const APPLY_QUESTION = { title: 'Apply, and delete data?', submitLabel: 'Apply and delete' }

/**
 * Asks the user if an operation destroys data, or if the question has `targets` to show. A real
 * cluster gets no question here, because the user reviews each of its writes.
 */
export async function confirmDataLoss(
  session: Session,
  operation: ButtonOperation,
  question: Omit<DeletionQuestion, 'losses'>,
): Promise<Consent> {
  if (!supports(session, 'directWrites')) return 'harmless'
  // A claim may have been bound since the tables were last published.
  await session.cluster.flush()
  const losses = dataLossOf(session.cluster, operation)
  const isAsked = losses.length > 0 || question.targets !== undefined
  if (isAsked && !(await ask(session, { ...question, losses }))) return 'declined'
  return losses.length > 0 ? 'confirmed' : 'harmless'
}

/** Returns false if an Undo would destroy data, and the user declines. */
export async function confirmUndo(session: Session, operation: ButtonOperation): Promise<boolean> {
  const question = { title: 'Undo, and delete data?', submitLabel: 'Undo and delete' }
  return (await confirmDataLoss(session, operation, question)) !== 'declined'
}

/** Returns false if the dialog closes, or another one replaces it, without a confirmation. */
function ask(session: Session, question: DeletionQuestion): Promise<boolean> {
  const store = actionDialogStore(session)
  return new Promise((resolve) => {
    store.setState({ dialog: { kind: 'deletion', ...question, run: () => resolve(true) } })
    const unsubscribe = store.subscribe(() => {
      unsubscribe()
      // A dialog closes just before it calls `run`.
      queueMicrotask(() => resolve(false))
    })
  })
}
