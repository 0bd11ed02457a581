import type { ActionId } from '#engine/sim/actions'
import { supports } from '../session/capabilities'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import type { Subject } from '../session/subject'
import { type Notice, noticeStore, notify } from '../session/view/ui-state'
import { applyFailureStore } from '../session/work/apply-failure'
import { latestAction } from '../session/work/latest-action'

/** A completed user action that can be undone. */
export interface UndoableAction {
  /** The id of the notice that reported the action. */
  readonly notice: number
  /** The description of the undo: `power worker-2 on`. */
  readonly undoes: string
  undo(): Promise<unknown>
  /** Calls `confirmUndo` with what `undo` would change. Undefined if that can't destroy data. */
  confirm?(): Promise<boolean>
}

/** A completed user action that can't be undone. */
interface IrreversibleAction {
  readonly notice: number
  readonly final: Irreversibility
}

export interface Irreversibility {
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
  /** Set if the latest action is irreversible, so that the page offers to go back to before it. */
  readonly past?: Irreversibility
  readonly done?: Done
  /** Whether the latest action was an Undo, so that the one before can be undone next. */
  readonly hasUndone?: boolean
  /** Whether the user has since tried something that left nothing to undo, such as a refused Apply. */
  readonly isOutdated?: boolean
  /** The number of commands that have started and not yet ended. */
  readonly pendingCount?: number
}

/** What the user did last. */
interface Done extends Pick<DoneNotice, 'subject' | 'isEdit'> {
  readonly notice: number
  /** The engine's action. For an edit, the latest one before it. */
  readonly action: ActionId
}

const ACTIONS_MAX = 50

export const DATA_IS_GONE = "Undo can't restore the data."

export const undoHistoryStore = sessionStore<UndoState>(() => ({ actions: [] }))

interface DoneNotice {
  /** The sentence that reports the completed action. */
  readonly text: string
  readonly subject?: Subject
  readonly tone?: Notice['tone']
  /** True if only the editor's files have changed, so that no result follows. */
  readonly isEdit?: true
  readonly undo?: Pick<UndoableAction, 'undoes' | 'undo' | 'confirm'>
  /** Set if the action can't be undone. */
  readonly final?: Irreversibility | undefined
}

/**
 * Reports a completed action in a notice, with an Undo or the reason why there is none. The notice
 * is neutral, because a command that succeeded, such as a power cut, needn't be good news.
 */
export function notifyDone(session: Session, done: DoneNotice): void {
  if (session.ended.aborted) return
  const { text, subject, tone = 'plain', undo, final, isEdit } = done
  notify(session.page, final ? `${text} ${final.why}` : text, tone)
  const posted = { ...noticeStore(session.page).getState().notice!, sessionId: session.id }
  noticeStore(session.page).setState({ notice: posted })
  const notice = posted.id
  const action = latestAction(session)
  undoHistoryStore(session).setState({
    past: undefined,
    isOutdated: false,
    done: { notice, action, subject, isEdit },
  })
  if (!supports(session, 'directWrites')) return
  if (final) {
    pushAction(session, { notice, final })
    undoHistoryStore(session).setState({ past: final })
  } else if (undo) pushAction(session, { notice, ...undo })
}

/** Hides Undo, because the message beside it is no longer about the action that it would reverse. */
export function outdateUndo(session: Session): void {
  undoHistoryStore(session).setState({ isOutdated: true })
}

/** Counts a command until it has ended. Meanwhile, Undo and the result are those of the action before. */
export async function whilePending<T>(session: Session, command: Promise<T>): Promise<T> {
  const count = (step: number) =>
    undoHistoryStore(session).setState(({ pendingCount = 0 }) => ({
      pendingCount: pendingCount + step,
    }))
  count(1)
  try {
    return await command
  } finally {
    count(-1)
  }
}

/** Removes the action with this `undo` from the history, because it has failed or is reported again. */
export function withdrawUndo(session: Session, undo: UndoableAction['undo']): void {
  undoHistoryStore(session).setState(({ actions }) => ({
    actions: actions.filter((action) => !isUndoable(action) || action.undo !== undo),
  }))
}

function pushAction(session: Session, action: DoneAction): void {
  undoHistoryStore(session).setState(({ actions }) => ({
    actions: [...actions, action].slice(-ACTIONS_MAX),
    hasUndone: false,
  }))
}

function removeAction(session: Session, action: DoneAction): void {
  undoHistoryStore(session).setState(({ actions }) => ({
    actions: actions.filter((doneAction) => doneAction !== action),
  }))
}

const isUndoable = (action: DoneAction | undefined): action is UndoableAction =>
  action !== undefined && 'undo' in action

/**
 * Undoes an action and removes it from the history, so that it can't be undone twice. If the user
 * declines a loss of data, the action stays there.
 */
export async function undoAction(session: Session, action: UndoableAction): Promise<void> {
  if (action.confirm && !(await action.confirm())) return
  if (!undoHistoryStore(session).getState().actions.includes(action)) return
  removeAction(session, action)
  undoHistoryStore(session).setState({ hasUndone: true })
  void action.undo()
}

/**
 * Undoes the latest action. If that is irreversible or has no Undo, this only says so, and a second
 * call undoes the action before it. Nothing is undone while a failed Apply is the latest action.
 */
export function undoLatest(session: Session): void {
  const { page, lab } = session
  const store = undoHistoryStore(session)
  const { actions, done, isOutdated, hasUndone, pendingCount } = store.getState()
  const latest = actions.at(-1)
  const hasLaterAction = done && (lab.get()?.report?.action ?? 0) > done.action
  if (isOutdated && applyFailureStore(session).getState().failure) {
    notify(page, "Apply failed, so there's nothing to undo.")
  } else if (pendingCount && !hasUndone) {
    notify(page, "Your last action hasn't ended yet.")
  } else if (!latest) {
    notify(page, 'Nothing to undo')
  } else if (!isUndoable(latest)) {
    passIrreversible(session, latest)
  } else if (isOutdated || hasLaterAction) {
    notify(page, `Your last action has no Undo. Undo again to ${latest.undoes}.`)
    store.setState({ isOutdated: false, done: undefined })
  } else {
    void undoAction(session, latest)
  }
}

/** Shows why an action can't be undone, offers to go back to before it, and removes it from the history. */
function passIrreversible(session: Session, action: IrreversibleAction): void {
  removeAction(session, action)
  const older = latestUndoable(session)
  notify(session.page, `${action.final.why}${older ? ` Undo again to ${older.undoes}.` : ''}`)
  undoHistoryStore(session).setState({ past: action.final, isOutdated: false, done: undefined })
}

/** Selects the action that the Undo button reverses. Undefined if it has none. */
export function offeredUndo(state: UndoState): UndoableAction | undefined {
  const { actions, done, hasUndone, pendingCount } = state
  const latest = actions.at(-1)
  const isLatest = !pendingCount && latest?.notice === done?.notice
  return isUndoable(latest) && (hasUndone || isLatest) ? latest : undefined
}

/**
 * The action that Undo would revert. Undefined if the latest action is irreversible, or there is
 * none.
 */
export function latestUndoable(session: Session): UndoableAction | undefined {
  const latest = undoHistoryStore(session).getState().actions.at(-1)
  return isUndoable(latest) ? latest : undefined
}
