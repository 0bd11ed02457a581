import { sessionStore } from '../base/stores'
import { supports } from '../session/capabilities'
import type { Session } from '../session/session'
import { type Notice, type Subject, useUi } from '../session/ui-state'

/** A completed user action that can be undone. */
export interface UndoableAction {
  /** The id of the notice that reported the action. */
  readonly notice: number
  /** The description of the undo: `power worker-2 on`. */
  readonly undoes: string
  undo(): Promise<unknown>
}

/** A completed user action that can't be undone. */
interface IrreversibleAction {
  readonly notice: number
  readonly final: Irreversibility
}

interface Irreversibility {
  /** The sentence that explains why the action can't be undone. */
  readonly why: string
  /**
   * The virtual time to rewind to, in microseconds: just before the irreversible action, with no
   * other user input in between.
   */
  readonly before: number
}

type DoneAction = UndoableAction | IrreversibleAction

interface UndoState {
  /** The undo history: the user's completed actions, oldest first. */
  readonly actions: readonly DoneAction[]
  /**
   * Set if the latest action is irreversible: the notice with this id offers to go back to the time
   * `before`.
   */
  readonly past?: { readonly notice: number; readonly before: number }
  /** The notice of the latest action, and the action's subject if it has one. */
  readonly done?: { readonly notice: number; readonly subject: Subject | undefined }
}

const ACTIONS_MAX = 50

export const useUndoHistory = sessionStore<UndoState>(() => ({ actions: [] }))

interface DoneNotice {
  /** The sentence that reports the completed action. */
  readonly text: string
  readonly subject?: Subject
  readonly tone?: Notice['tone']
  readonly undo?: Pick<UndoableAction, 'undoes' | 'undo'>
  /** Set if the action can't be undone. */
  readonly final?: Irreversibility | undefined
}

/**
 * Reports a completed action in a notice, with an Undo or the reason why there is none. The notice
 * is neutral, because a command that succeeded, such as a power cut, needn't be good news.
 */
export function notifyDone(session: Session, done: DoneNotice): void {
  if (session.ended.aborted) return
  const { text, subject, tone = 'plain', undo, final } = done
  useUi.getState().notify(final ? `${text} ${final.why}` : text, tone)
  const notice = useUi.getState().notice?.id
  if (notice === undefined) return
  useUndoHistory.setState({ past: undefined, done: { notice, subject } })
  if (!supports(session, 'directWrites')) return
  if (final) {
    pushAction({ notice, final })
    offerGoBack(final)
  } else if (undo) pushAction({ notice, ...undo })
}

/** Makes the current notice offer to go back to before an irreversible action. */
function offerGoBack({ before }: Irreversibility): void {
  const notice = useUi.getState().notice?.id
  if (notice !== undefined) useUndoHistory.setState({ past: { notice, before } })
}

function pushAction(action: DoneAction): void {
  useUndoHistory.setState(({ actions }) => ({ actions: [...actions, action].slice(-ACTIONS_MAX) }))
}

function removeAction(action: DoneAction): void {
  useUndoHistory.setState(({ actions }) => ({
    actions: actions.filter((doneAction) => doneAction !== action),
  }))
}

const isUndoable = (action: DoneAction | undefined): action is UndoableAction =>
  action !== undefined && 'undo' in action

/** Undoes an action and removes it from the history, so that it can't be undone twice. */
export function undoAction(action: UndoableAction): void {
  if (!useUndoHistory.getState().actions.includes(action)) return
  removeAction(action)
  void action.undo()
}

/**
 * Undoes the latest action. If that is irreversible, this only shows the reason and offers to go
 * back to before it; a second call then undoes the action before it.
 */
export function undoLatest(): void {
  const latest = useUndoHistory.getState().actions.at(-1)
  if (isUndoable(latest)) {
    undoAction(latest)
    return
  }
  if (!latest) {
    useUi.getState().notify('Nothing to undo')
    return
  }
  removeAction(latest)
  const older = useUndoHistory.getState().actions.at(-1)
  const next = isUndoable(older) ? ` Undo again to ${older.undoes}.` : ''
  useUi.getState().notify(`${latest.final.why}${next}`)
  offerGoBack(latest.final)
}

/** A store selector for the undoable action that the given notice reported, if any. */
export function undoableOf(
  notice: number | undefined,
): (state: UndoState) => UndoableAction | undefined {
  return ({ actions }) => actions.filter(isUndoable).find((action) => action.notice === notice)
}

/**
 * The action that Undo would revert. Undefined if the latest action is irreversible, or there is
 * none.
 */
export function latestUndoable(): UndoableAction | undefined {
  const latest = useUndoHistory.getState().actions.at(-1)
  return isUndoable(latest) ? latest : undefined
}
