import { CircleCheck, CircleX, History, Info, Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'
import { goBackBefore } from './go-back'
import { undoAction, undoableOf, useUndoHistory } from './undo-history'

const SHOWN_MS = 8000
/** How long a notice stays visible if it offers Undo or Go back. */
const SHOWN_WITH_UNDO_MS = 20_000
const ICONS = { plain: Info, good: CircleCheck, bad: CircleX }
const TONES = { plain: 'tone-blue', good: 'tone-green', bad: 'tone-red' }

/**
 * Returns the latest notice until it expires, with its undo. The time counts from when the notice
 * was posted, so a component that mounts later does not show it again.
 */
export function useShownNotice() {
  const notice = useUi((state) => state.notice)
  const undoable = useUndoHistory(undoableOf(notice?.id))
  const past = useUndoHistory(({ past }) => (past?.notice === notice?.id ? past : undefined))
  const durationMs = undoable || past ? SHOWN_WITH_UNDO_MS : SHOWN_MS
  const remainingMs = notice ? notice.atMs + durationMs - performance.now() : 0
  useEffect(() => {
    if (!notice) return
    const hide = () => {
      if (useUi.getState().notice === notice) useUi.setState({ notice: undefined })
    }
    const timer = setTimeout(hide, notice.atMs + durationMs - performance.now())
    return () => clearTimeout(timer)
  }, [notice, durationMs])
  return { shown: remainingMs > 0 ? notice : undefined, undoable, past }
}

/** Shows the latest notice with its Undo button. Screen readers announce it when it appears. */
export function NoticeLine() {
  const session = useSession()
  const { shown, undoable, past } = useShownNotice()
  const Icon = shown && ICONS[shown.tone]
  return (
    <div className="flex max-w-[70%] items-center gap-1.5 not-has-[p]:-mr-4 has-[p]:min-w-40">
      <div
        role="status"
        className="min-w-0 empty:hidden"
        data-testid="notice"
        data-tone={shown?.tone}
      >
        {shown && Icon && (
          <p className={`chip max-w-full py-0.5 ${TONES[shown.tone]}`} title={shown.text}>
            <Icon size={14} aria-hidden className="shrink-0" />
            <span className="truncate">{shown.text}</span>
          </p>
        )}
      </div>
      {shown && undoable && (
        <button
          type="button"
          className="btn h-6 px-2 text-xs"
          title={`Undo: ${undoable.undoes} (Ctrl/Cmd + Z)`}
          aria-label={`Undo: ${undoable.undoes}`}
          data-testid="undo"
          onClick={() => undoAction(undoable)}
        >
          <Undo2 size={13} aria-hidden />
          Undo
        </button>
      )}
      {shown && past && (
        <button
          type="button"
          className="btn h-6 shrink-0 px-2 text-xs"
          title="Go back to before it (Shift + B)"
          data-testid="go-back-before"
          onClick={() => goBackBefore(session, past.before)}
        >
          <History size={13} aria-hidden />
          Go back to before it
        </button>
      )}
    </div>
  )
}
