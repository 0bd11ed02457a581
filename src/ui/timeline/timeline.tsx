import { ChevronDown, ChevronUp, SquareTerminal } from 'lucide-react'
import { Suspense, useSyncExternalStore } from 'react'
import { lazyWithRetry } from '../base/lazy-with-retry'
import { NoticeLine } from '../commands/notice-line'
import { useShell } from '../commands/shell-state'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { BackButton } from './back-button'
import { DrainRows } from './drain-rows'
import { LatestLines } from './latest-lines'
import { NextTimer } from './next-timer'
import { Strip } from './strip'

const FeedDrawer = lazyWithRetry(() => import('./feed-drawer'))

/**
 * The page's footer: the timeline with its marks, the latest captions, and the feed when it is
 * open.
 */
export default function Timeline() {
  const session = useSession()
  const lines = useVisibleLines()
  const feedOpen = useView(({ feedOpen }) => feedOpen)
  const set = useView((state) => state.set)
  return (
    <footer className="shrink-0 border-t border-line bg-surface" data-testid="timeline">
      {feedOpen && (
        <Suspense fallback={<div className="h-40" />}>
          <FeedDrawer lines={lines} />
        </Suspense>
      )}
      <DrainRows />
      <div className="flex items-center gap-3 px-3 pt-1.5">
        <BackButton session={session} />
        <Strip session={session} lines={lines} />
        <TerminalButton />
        <button
          type="button"
          className="btn h-7"
          aria-expanded={feedOpen}
          onClick={() => set({ feedOpen: !feedOpen })}
          title="All events (E)"
          data-testid="feed-toggle"
        >
          {feedOpen ? <ChevronDown size={14} aria-hidden /> : <ChevronUp size={14} aria-hidden />}
          Events
          <span className="text-muted tabular-nums">{lines.length}</span>
        </button>
      </div>
      <div className="flex h-7 items-center gap-4 px-3.5 text-[13px]">
        <NoticeLine />
        <LatestLines session={session} />
        <NextTimer session={session} />
      </div>
    </footer>
  )
}

function TerminalButton() {
  const { isOpen, toggle } = useShell()
  return (
    <button
      type="button"
      className="btn h-7"
      aria-expanded={isOpen}
      onClick={toggle}
      title="Terminal (`)"
      data-testid="terminal-toggle"
    >
      <SquareTerminal size={14} aria-hidden />
      Terminal
    </button>
  )
}

/**
 * Returns all activity items, leaving out system namespaces unless the user has chosen to show
 * them.
 */
function useVisibleLines(): readonly ActivityItem[] {
  const log = activityOf(useSession())
  const lines = useSyncExternalStore(log.subscribe, log.all)
  const showSystem = useView(({ showSystem }) => showSystem)
  return showSystem ? lines : lines.filter((line) => !isSystemNamespace(line.namespace))
}
