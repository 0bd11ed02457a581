import { sessionStore } from '../base/stores'
import type { Session } from '../session/session'
import { type Notice, type Subject, useUi } from '../session/ui-state'

/** Something that the person did and that can be taken back. */
export interface UndoableAction {
  /** The notice that told of it. */
  readonly notice: number
  /** What Undo does: `power worker-2 on`. */
  readonly undoes: string
  undo(): Promise<unknown>
}

/** Something that the person did for good. */
interface FinalAction {
  readonly notice: number
  readonly final: Final
}

interface Final {
  /** Why there is no way back, in a sentence. */
  readonly why: string
  /** Virtual microseconds: it began after this moment, and nothing else did before it. */
  readonly before: number
}

type DoneAction = UndoableAction | FinalAction

interface UndoState {
  /** The latest last. */
  readonly actions: readonly DoneAction[]
  /** The latest action was for good; the cluster before it can be seen. This notice offers it. */
  readonly past?: { readonly notice: number; readonly before: number }
}

const ACTIONS_MAX = 50

export const useUndoHistory = sessionStore<UndoState>(() => ({ actions: [] }))

interface DoneNotice {
  /** What was done, in a sentence. */
  readonly text: string
  readonly subject?: Subject
  readonly tone?: Notice['tone']
  readonly undo?: Pick<UndoableAction, 'undoes' | 'undo'>
  readonly final?: Final | undefined
  /** When it began, in virtual microseconds: what came of it stands after it. */
  readonly since?: number
}

/** Tells the person what was done, offers to undo it or says why not, and puts it on the timeline. */
export function notifyDone(session: Session, done: DoneNotice): void {
  if (session.ended.aborted) return
  const { text, subject, tone = 'good', undo, final, since } = done
  useUi.getState().notify(final ? `${text} ${final.why}` : text, tone)
  const note = { text, subject, since: since ?? session.lab.get()?.time }
  // Not needed for the first paint, which this is part of.
  import('../kinds/activity/activity-of').then(({ activityOf }) =>
    activityOf(session).recordAction(note),
  )
  const notice = useUi.getState().notice?.id
  if (notice === undefined) return
  useUndoHistory.setState({ past: undefined })
  if (final) {
    remember({ notice, final })
    offerPast(final)
  } else if (undo) remember({ notice, ...undo })
}

/** By the notice that stands now. */
function offerPast({ before }: Final): void {
  const notice = useUi.getState().notice?.id
  if (notice !== undefined) useUndoHistory.setState({ past: { notice, before } })
}

function remember(action: DoneAction): void {
  useUndoHistory.setState(({ actions }) => ({ actions: [...actions, action].slice(-ACTIONS_MAX) }))
}

function forget(action: DoneAction): void {
  useUndoHistory.setState(({ actions }) => ({ actions: actions.filter((one) => one !== action) }))
}

const isUndoable = (action: DoneAction | undefined): action is UndoableAction =>
  action !== undefined && 'undo' in action

/** Undoes one action; it cannot be undone twice. */
export function undoAction(action: UndoableAction): void {
  if (!useUndoHistory.getState().actions.includes(action)) return
  forget(action)
  void action.undo()
}

/**
 * Undoes the latest action. Where that was for good, it says so, offers to go back to before it and
 * changes nothing: an older action is undone only by asking once more.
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
  forget(latest)
  const older = useUndoHistory.getState().actions.at(-1)
  const next = isUndoable(older) ? ` Undo again to ${older.undoes}.` : ''
  useUi.getState().notify(`${latest.final.why}${next}`)
  offerPast(latest.final)
}

/** The action that told of itself by this notice, if it can be undone. */
export function undoableOf(
  notice: number | undefined,
): (state: UndoState) => UndoableAction | undefined {
  return ({ actions }) => actions.filter(isUndoable).find((one) => one.notice === notice)
}

/** What Undo does now: undefined when the latest action was for good, or there is none. */
export function latestUndoable(): UndoableAction | undefined {
  const latest = useUndoHistory.getState().actions.at(-1)
  return isUndoable(latest) ? latest : undefined
}
