import { CircleCheck, CircleX, History, Info, ShieldX, Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { supports } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import { noticeStore } from '../session/view/ui-state'
import { isAccessDenied } from './access/forbidden-help'
import { setDialog } from './dialog-state'
import { goBackBefore } from './go-back'
import { undoAction, undoableOf, undoHistoryStore } from './undo-history'

const SHOWN_MS = 8000
/** How long a notice stays visible if it has a button. */
const SHOWN_WITH_UNDO_MS = 20_000
const ICONS = { plain: Info, good: CircleCheck, bad: CircleX }
const TONES = { plain: 'text-muted', good: 'text-green', bad: 'text-red' }

/**
 * Returns the latest notice until it expires, with its undo. The time counts from when the notice
 * was posted, so a component that mounts later does not show it again.
 */
export function useShownNotice() {
  const page = usePage()
  const notice = noticeStore.use((state) => state.notice)
  const undoable = undoHistoryStore.use(undoableOf(notice?.id))
  const past = undoHistoryStore.use(({ past }) => (past?.notice === notice?.id ? past : undefined))
  const hasButton = undoable || past || isAccessDenied(notice?.text ?? '')
  const durationMs = hasButton ? SHOWN_WITH_UNDO_MS : SHOWN_MS
  const remainingMs = notice ? notice.atMs + durationMs - performance.now() : 0
  useEffect(() => {
    if (!notice) return
    const hide = () => {
      if (noticeStore(page).getState().notice === notice)
        noticeStore(page).setState({ notice: undefined })
    }
    const timer = setTimeout(hide, notice.atMs + durationMs - performance.now())
    return () => clearTimeout(timer)
  }, [notice, durationMs])
  return { shown: remainingMs > 0 ? notice : undefined, undoable, past }
}

/** Shows the latest notice with its Undo button. */
export function NoticeLine() {
  return (
    <div className="flex max-w-[70%] items-center gap-1.5 text-[13px]">
      <NoticeText isHidden={false} />
      <UndoButton />
    </div>
  )
}

/** The latest notice. Screen readers announce it when it appears, even if `isHidden`. */
export function NoticeText({ isHidden }: { readonly isHidden: boolean }) {
  const { shown } = useShownNotice()
  const Icon = shown && ICONS[shown.tone]
  return (
    <div
      role="status"
      className={isHidden ? 'sr-only' : 'min-w-0'}
      data-testid="notice"
      data-tone={shown?.tone}
    >
      {shown && Icon && (
        <p className="flex gap-1.5 font-semibold presenter:gap-2.5">
          <Icon aria-hidden className={`h-[1lh] w-[1em] shrink-0 ${TONES[shown.tone]}`} />
          <span className={`min-w-0 wrap-anywhere ${shown.tone === 'bad' ? 'text-red' : ''}`}>
            {shown.text}
          </span>
        </p>
      )}
    </div>
  )
}

/** The button that undoes the latest notice's action, goes back to before it, or explains a 403. */
export function UndoButton() {
  const page = usePage()
  const session = useSession()
  const { shown, undoable, past } = useShownNotice()
  const className = 'btn h-[1.85em] shrink-0 px-2 text-[length:inherit]'
  if (shown && undoable) {
    return (
      <button
        type="button"
        className={className}
        title={`Undo: ${undoable.undoes} (Ctrl/Cmd + Z)`}
        aria-label={`Undo: ${undoable.undoes}`}
        data-testid="undo"
        onClick={() => undoAction(session, undoable)}
      >
        <Undo2 size="1em" aria-hidden />
        Undo
      </button>
    )
  }
  if (shown && isAccessDenied(shown.text)) {
    return (
      <button
        type="button"
        className={className}
        data-testid="why-forbidden"
        onClick={() => setDialog(page, { kind: 'forbidden', message: shown.text })}
      >
        <ShieldX size="1em" aria-hidden />
        Show missing rule
      </button>
    )
  }
  if (!shown || !past || session.page.isPlayer || !supports(session, 'runs')) return null
  return (
    <button
      type="button"
      className={className}
      title={`${shown.text} Go back to before it (Shift + B)`}
      data-testid="go-back-before"
      onClick={() => goBackBefore(session, past.before)}
    >
      <History size="1em" aria-hidden />
      Go back to before it
    </button>
  )
}
