// The latest news below the stage: a caption or a notice, with the buttons that belong to it.

import { useMemo, useSyncExternalStore } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useValue } from '../session/sources/hooks'
import { sameSubject } from '../session/subject'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { storyStore } from '../session/teaching/story-state'
import type { Notice } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { UndoButton, useShownNotice } from './notice-line'
import { undoHistoryStore } from './undo-history'

/** A notice that reports no action keeps its place for this long, even if a caption arrives. */
const READING_TIME_MS = 3000
/** An action's caption can arrive this long before its notice. */
const CAPTION_LEAD_MS = 1000

export interface News {
  /** The latest caption, and the one before it. Undefined while there are too few. */
  readonly latest: ActivityItem | undefined
  readonly previous: ActivityItem | undefined
  /** Whether a notice takes the latest caption's place. */
  readonly showsNotice: boolean
  /** The virtual time, for countdowns. */
  readonly now: number
}

export function useNews(): News {
  const session = useSession()
  const log = activityOf(session)
  const captions = useSyncExternalStore(log.subscribe, log.captions)
  const showSystem = viewStore.use((view) => view.showSystem)
  const [latest, previous] = useMemo(
    () =>
      captions
        .filter(
          ({ isMinor, namespace }) => !isMinor && (showSystem || !isSystemNamespace(namespace)),
        )
        .slice(-2)
        .reverse(),
    [captions, showSystem],
  )
  const now = useValue(session.lab)?.time ?? 0
  const { shown } = useShownNotice()
  const showsNotice = shown !== undefined && !isSuperseded(session, shown, latest, log.newsAtMs)
  return { latest, previous, showsNotice, now }
}

/** Whether a caption reports the same action as a notice, or later news. An error always stays. */
function isSuperseded(
  session: Session,
  notice: Notice,
  latest: ActivityItem | undefined,
  newsAtMs: number,
): boolean {
  if (!latest || notice.tone === 'bad') return false
  const isLater = newsAtMs > notice.atMs
  const { done } = undoHistoryStore(session).getState()
  if (done?.notice !== notice.id)
    return isLater && performance.now() - notice.atMs > READING_TIME_MS
  const isAboutAction =
    done.subject === undefined || latest.subjects.some((other) => sameSubject(done.subject, other))
  return isLater || (isAboutAction && newsAtMs > notice.atMs - CAPTION_LEAD_MS)
}

/** At most two buttons for the latest news: Undo while it is offered, and Why? and Follow. */
export function NewsButtons({ news: { latest, showsNotice } }: { readonly news: News }) {
  const { shown, undoable, past } = useShownNotice()
  const hasUndo = shown !== undefined && (undoable ?? past) !== undefined
  const isAction = latest?.source === 'you'
  // The first caption, that the cluster is ready, has no story worth two buttons on the first screen.
  const isClusterReady = latest?.reason === 'Ready' && latest.subjects.length === 0
  return (
    <div className="flex shrink-0 items-center gap-0.5">
      {latest && !showsNotice && !isClusterReady && (
        <StoryButtons item={latest} only={hasUndo ? (isAction ? 'follow' : 'why') : undefined} />
      )}
      <UndoButton />
    </div>
  )
}

interface StoryButtonsProps {
  readonly item: ActivityItem
  /** Undefined to show both buttons. */
  readonly only?: 'why' | 'follow' | undefined
}

/** The buttons that ask what led to a caption, and what it caused. An Event has none. */
export function StoryButtons({ item: { step, text }, only }: StoryButtonsProps) {
  const page = usePage()
  const isHidden = spoilersStore.use(hidesExplanations)
  if (step === undefined || isHidden) return null
  const anchor = { type: 'step', id: step } as const
  const className = 'btn btn-quiet h-[1.85em] px-1.5 text-[length:inherit] text-accent'
  return (
    <>
      {only !== 'follow' && (
        <button
          type="button"
          className={className}
          title="Show what led to this"
          aria-label={`Why? ${text}`}
          data-testid="caption-why"
          onClick={() => storyStore(page).getState().explain(anchor)}
        >
          Why?
        </button>
      )}
      {only !== 'why' && (
        <button
          type="button"
          className={className}
          title="Show what this caused"
          aria-label={`Follow: ${text}`}
          data-testid="caption-follow"
          onClick={() => storyStore(page).getState().explain(anchor)}
        >
          Follow
        </button>
      )}
    </>
  )
}
