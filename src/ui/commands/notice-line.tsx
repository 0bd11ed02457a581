import { CircleCheck, CircleX, History, Info, Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { Button } from '../base/controls/button'
import { withShortPodNames } from '../kinds/pod/names'
import { supports } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import { type Notice, noticeStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { useHasLaterAction } from '../session/work/latest-action'
import { isAccessDenied } from './access/forbidden-help'
import { goBackBefore } from './go-back'
import { offeredUndo, undoAction, undoHistoryStore } from './undo-history'

const SHOWN_MS = 8000
/** How long a notice stays visible if it has a button. */
const SHOWN_WITH_BUTTON_MS = 20_000
const ICONS = { plain: Info, good: CircleCheck, bad: CircleX }
const TONES = { plain: 'text-muted', good: 'text-green', bad: 'text-red' }

/**
 * Returns the latest notice until it expires, unless it reports an action in another moment. The time
 * counts from when the notice was posted, so a component that mounts later does not show it again.
 */
export function useShownNotice(): Notice | undefined {
  const page = usePage()
  const { id } = useSession()
  const notice = noticeStore.use((state) => state.notice)
  const durationMs =
    notice?.action || isAccessDenied(notice?.text ?? '') ? SHOWN_WITH_BUTTON_MS : SHOWN_MS
  const endMs = notice ? notice.atMs + durationMs : 0
  const isKept = viewStore.use((state) => state.keepsNotices)
  useEffect(() => {
    if (!notice || isKept) return
    const hide = () =>
      noticeStore(page).setState((now) => (now.notice === notice ? { notice: undefined } : now))
    const timer = setTimeout(hide, endMs - performance.now())
    return () => clearTimeout(timer)
  }, [notice, endMs, isKept])
  const isCurrent = isKept || endMs > performance.now()
  return isCurrent && (notice?.sessionId ?? id) === id ? notice : undefined
}

interface NoticeProps {
  readonly isHidden: boolean
  /** Set if the surroundings already show the notice's tone. */
  readonly isPlain?: boolean
}

/** The latest notice. Screen readers announce it when it appears, even if `isHidden`. */
export function NoticeText({ isHidden, isPlain }: NoticeProps) {
  const shown = useShownNotice()
  const Icon = shown && ICONS[shown.tone]
  return (
    <div
      role="status"
      className={isHidden ? 'sr-only' : 'min-w-0'}
      data-testid="notice"
      data-tone={shown?.tone}
    >
      {shown && Icon && (
        <p className="flex gap-1.5 font-semibold ">
          {!isPlain && (
            <Icon aria-hidden className={`-ml-[22px] h-[1lh] w-4 shrink-0 ${TONES[shown.tone]}`} />
          )}
          <span className={`min-w-0 wrap-anywhere ${shown.tone === 'bad' ? 'text-red' : ''}`}>
            {withShortPodNames(shown.text)}
          </span>
        </p>
      )}
    </div>
  )
}

/** Undoes the latest action, or goes back to before it. It stays until the user's next action. */
export function UndoButton() {
  const session = useSession()
  const { past, done, isOutdated } = undoHistoryStore.use()
  const undoable = undoHistoryStore.use(offeredUndo)
  // A typed command has no place in the history.
  const hasLaterAction = useHasLaterAction(done?.action)
  if (isOutdated || hasLaterAction) return null
  if (past && !session.page.isPlayer && supports(session, 'runs')) {
    return (
      <Button
        variant="quiet"
        icon={History}
        title="Go back to before your last action (Shift + B)"
        aria-label="Go back to before it"
        data-testid="go-back-before"
        onClick={() => goBackBefore(session, past.before)}
      >
        <span className="bar-label">Go back</span>
      </Button>
    )
  }
  if (!undoable) return null
  return (
    <Button
      variant="quiet"
      icon={Undo2}
      title={`Undo: ${undoable.undoes} (Ctrl/Cmd + Z)`}
      aria-label={`Undo: ${undoable.undoes}`}
      data-testid="undo"
      onClick={() => undoAction(session, undoable)}
    >
      <span className="bar-label">Undo</span>
    </Button>
  )
}
