import type { ReactNode } from 'react'
import { type Caption, textAt } from '#engine/lab/explanations/caption'
import { useNews } from '../commands/news'
import { NoticeText } from '../commands/notice-line'
import { ActivityAnnouncer } from '../narrator/activity-announcer'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'

/** The text below the stage. Its height is fixed, so that the stage keeps its size. */
export function TextBox({ children }: { readonly children: ReactNode }) {
  return (
    <section
      className="player-text scrolling"
      aria-label="Text"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: long text must be scrollable by keyboard
      tabIndex={0}
      data-page-keys
      data-testid="player-text"
    >
      {children}
    </section>
  )
}

/** The latest notice or caption. `caption` is one that the user has stepped back to. */
export function LatestNews({ caption }: { readonly caption?: Caption | undefined }) {
  const { latest, notice } = useNews()
  const now = useValue(useSession().lab)?.time ?? 0
  const shown = caption ?? (notice ? undefined : latest)
  return (
    <div className="player-sentence" aria-live="off">
      {shown && <p data-testid="caption">{textAt(shown, now)}</p>}
      <NoticeText isHidden={shown !== undefined} />
      <ActivityAnnouncer />
    </div>
  )
}
