import { ScrollText, SquareTerminal } from 'lucide-react'
import { Suspense, useSyncExternalStore } from 'react'
import { Button } from '../base/button'
import { lazyComponent } from '../base/lazy-component'
import { Tip } from '../base/tip'
import { shellStore } from '../commands/shell/shell-state'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { Needs } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { viewStore } from '../session/view/view-settings'
import { BackButton } from './back-button'
import { DrainRows } from './drain-rows'
import { LatestNews } from './latest-news'
import { Strip, ZoomMenu } from './strip'

const FeedDrawer = lazyComponent(() => import('./feed-drawer'))

interface Props {
  /** Whether the strip and Back are left out, as on the first screen, where nothing has happened yet. */
  readonly hidesHistory: boolean
}

/** The page's footer: the latest news, the timeline and, when it is open, the transcript. */
export default function Timeline({ hidesHistory }: Props) {
  const session = useSession()
  const lines = useVisibleLines()
  const feedOpen = viewStore.use(({ feedOpen }) => feedOpen)
  const set = viewStore.use((state) => state.set)
  return (
    <footer className="shrink-0 border-t border-line bg-surface" data-testid="timeline">
      {feedOpen && (
        <Suspense fallback={<div className="h-40" />}>
          <FeedDrawer lines={lines} />
        </Suspense>
      )}
      <DrainRows />
      <div className="flex min-h-[var(--timeline-height,44px)] items-center justify-end gap-x-1.5 py-1 pr-2 pl-3.5 max-[719px]:flex-wrap">
        <LatestNews />
        <div className={hidesHistory ? 'hidden' : 'contents max-[719px]:hidden'}>
          <Needs capability="runs">
            <BackButton session={session} />
          </Needs>
          <Strip session={session} lines={lines} />
          <ZoomMenu session={session} />
        </div>
        <Tip text="Transcript and events" keys="e">
          <Button
            variant="quiet"
            icon={ScrollText}
            className="shrink-0 px-2"
            aria-expanded={feedOpen}
            onClick={() => set({ feedOpen: !feedOpen })}
            data-testid="feed-toggle"
          >
            <span className="min-[720px]:max-[1499px]:sr-only">Transcript</span>
          </Button>
        </Tip>
        <Needs capability="terminal">
          <TerminalButton />
        </Needs>
      </div>
    </footer>
  )
}

function TerminalButton() {
  const { isOpen, toggle } = shellStore.use()
  return (
    <Button
      variant="quiet"
      icon={SquareTerminal}
      className="shrink-0 px-2"
      aria-expanded={isOpen}
      onClick={toggle}
      title="Terminal (`)"
      data-testid="terminal-toggle"
    >
      Terminal
    </Button>
  )
}

/**
 * Returns all activity items, leaving out system namespaces unless the user has chosen to show
 * them.
 */
function useVisibleLines(): readonly ActivityItem[] {
  const log = activityOf(useSession())
  const lines = useSyncExternalStore(log.subscribe, log.all)
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  return showSystem ? lines : lines.filter((line) => !isSystemNamespace(line.namespace))
}
