import { ArrowDownToLine, Copy } from 'lucide-react'
import {
  memo,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { EVENTS } from '#engine/api/resources'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { clockText } from '../base/time'
import { formatCount, pluralize } from '../base/words'
import { StoryButton } from '../commands/story-button'
import type { ActivityItem } from '../kinds/activity/item'
import { useBlindSpot } from '../kinds/cluster/visibility'
import { useCapability } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import { showDetails } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { MARK_STYLES, markKinds } from './mark-styles'
import { matchesFeedFilter, timelineStore, useVisibleLines } from './timeline-state'
import { copyTranscript } from './transcript'

const TONES: { readonly [tone in ActivityItem['tone']]: string } = {
  plain: 'text-muted',
  good: 'text-green',
  warn: 'text-amber',
  bad: 'text-red',
  leader: 'text-amber',
}
const ROW_PX = 24
const HEIGHT_PX = 168
/** The number of rows rendered above and below the visible rows. */
const OVERSCAN_ROWS = 8

/** The searchable list of all activity. It follows the newest item until the user scrolls up. */
export default function FeedDrawer() {
  const lines = useVisibleLines()
  const page = usePage()
  const text = timelineStore.use((state) => state.text)
  const kind = timelineStore.use((state) => state.kind)
  const deferred = useDeferredValue(text)
  const matchingLines = useMemo(
    () => lines.filter((line) => matchesFeedFilter(line, { text: deferred, kind })),
    [lines, deferred, kind],
  )
  const [follows, setFollows] = useState(true)
  return (
    <div className="flex min-h-0 flex-col border-b border-line" data-testid="feed">
      <FeedBar
        count={matchingLines.length}
        follows={follows}
        onFollow={() => setFollows(true)}
        onCopy={() => copyTranscript(page, lines)}
      />
      <Rows lines={matchingLines} follows={follows} onFollow={setFollows} />
    </div>
  )
}

interface FeedBarProps {
  readonly count: number
  readonly follows: boolean
  onFollow(): void
  onCopy(): void
}

function FeedBar({ count, follows, onFollow, onCopy }: FeedBarProps) {
  const { text, kind, filter } = timelineStore.use()
  const set = viewStore.use((state) => state.set)
  // Without a recorded run, no write is known to be the user's.
  const hasInputs = useCapability('runs')
  const blindSpot = useBlindSpot(EVENTS)
  const kinds = markKinds.filter((mark) => hasInputs || mark !== 'you')
  return (
    <div className="flex min-h-9 shrink-0 flex-wrap items-center gap-2 px-3 py-1 text-[13px]">
      <input
        type="search"
        className="h-7 w-56 field"
        placeholder="Find in events"
        aria-label="Find in events"
        value={text}
        onChange={(event) => filter({ text: event.target.value })}
      />
      <select
        className="h-7 field px-2"
        aria-label="Kind of event"
        value={kind ?? ''}
        onChange={(event) => filter({ kind: (event.target.value || undefined) as typeof kind })}
      >
        <option value="caption">Captions</option>
        <option value="">Captions and Events</option>
        <option value="warning">Warnings</option>
        {kinds.map((kind) => (
          <option key={kind} value={kind}>
            {pluralize(2, MARK_STYLES[kind].label)}
          </option>
        ))}
      </select>
      <span className="text-muted tabular-nums" role="status">
        {formatCount(count, 'line')}
        {blindSpot && (kind === undefined || kind === 'warning') && `. ${blindSpot}`}
      </span>
      <Button icon={Copy} className="ml-auto h-7" onClick={onCopy}>
        Copy transcript
      </Button>
      <Button
        icon={ArrowDownToLine}
        className="h-7"
        aria-pressed={follows}
        title="Stay at the latest event"
        onClick={onFollow}
      >
        Latest
      </Button>
      <CloseButton label="Hide events" keys="e" onClick={() => set({ feedOpen: false })} />
    </div>
  )
}

interface RowsProps {
  readonly lines: readonly ActivityItem[]
  readonly follows: boolean
  onFollow(follows: boolean): void
}

function Rows({ lines, follows, onFollow }: RowsProps) {
  const box = useRef<HTMLDivElement>(null)
  const [top, setTop] = useState(0)
  const highlight = timelineStore.use((state) => state.highlight)
  const count = lines.length
  // biome-ignore lint/correctness/useExhaustiveDependencies: must run again after each new line
  useLayoutEffect(() => {
    const element = box.current
    if (element && follows) element.scrollTop = element.scrollHeight
  }, [lines, follows])
  const latestLines = useRef(lines)
  latestLines.current = lines
  useEffect(() => {
    // Scrolls to the latest of the highlighted lines, whose subject the inspector shows.
    const index = latestLines.current.findIndex(({ id }) => id === highlight.at(-1))
    if (index < 0 || !box.current) return
    onFollow(false)
    box.current.scrollTop = Math.max(0, index * ROW_PX - HEIGHT_PX / 2)
  }, [highlight, onFollow])
  const first = Math.max(0, Math.floor(top / ROW_PX) - OVERSCAN_ROWS)
  const last = Math.min(count, Math.ceil((top + HEIGHT_PX) / ROW_PX) + OVERSCAN_ROWS)
  const highlightedIds = useMemo(() => new Set(highlight), [highlight])
  return (
    <div
      ref={box}
      className="overflow-auto px-3 pb-1"
      style={{ height: HEIGHT_PX }}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be focusable
      tabIndex={0}
      role="log"
      aria-live="off"
      aria-label="Events"
      onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
        setTop(scrollTop)
        const atEnd = scrollHeight - scrollTop - clientHeight < ROW_PX
        if (atEnd !== follows) onFollow(atEnd)
      }}
    >
      {count === 0 && <EmptyState />}
      <div className="relative text-[13px]" style={{ height: count * ROW_PX }}>
        {lines.slice(first, last).map((line, index) => (
          <Row
            key={line.id}
            line={line}
            at={(first + index) * ROW_PX}
            isHighlighted={highlightedIds.has(line.id)}
          />
        ))}
      </div>
    </div>
  )
}

function EmptyState() {
  const isUnfiltered = timelineStore.use(({ text, kind }) => text === '' && kind === 'caption')
  const hasPast = useCapability('runs')
  return (
    <p className="py-2 text-[13px] text-muted">
      {isUnfiltered && !hasPast
        ? 'No captions yet. They report what changes from now on.'
        : 'No matching events'}
    </p>
  )
}

interface RowProps {
  readonly line: ActivityItem
  readonly at: number
  readonly isHighlighted: boolean
}

const Row = memo(function Row({ line, at, isHighlighted }: RowProps) {
  const page = usePage()
  const Icon = line.mark && MARK_STYLES[line.mark].icon
  const [subject] = line.subjects
  return (
    <div
      className={`absolute inset-x-0 flex items-center gap-x-3 rounded px-1 whitespace-nowrap ${isHighlighted ? 'bg-accent-soft' : ''}`}
      style={{ top: at, height: ROW_PX, lineHeight: `${ROW_PX}px` }}
      data-testid="feed-line"
      data-pointed={isHighlighted}
      data-reason={line.reason}
      translate={line.source === 'api' ? 'no' : undefined}
    >
      <span className="shrink-0 font-mono text-xs text-muted tabular-nums">
        {clockText(line.time, 1)}
      </span>
      <span
        className={`flex w-36 shrink-0 items-center gap-1.5 font-medium max-[719px]:hidden ${TONES[line.tone]}`}
      >
        {Icon && <Icon size={12} aria-hidden className="shrink-0" />}
        <span className="truncate">{line.reason}</span>
      </span>
      {line.source === 'api' && subject && (
        <button
          type="button"
          className="w-52 shrink-0 truncate rounded text-left underline-offset-2 hover:underline"
          title={line.about}
          tabIndex={-1}
          onClick={() => showDetails(page, subject)}
        >
          {line.about}
        </button>
      )}
      <span
        className={`min-w-0 flex-1 truncate ${line.source === 'api' ? 'text-muted' : ''}`}
        title={line.text}
      >
        {line.text}
        {line.count > 1 && <b className="ml-1.5 font-semibold text-ink">×{line.count}</b>}
      </span>
      <StoryButton step={line.step} text={line.text} />
    </div>
  )
})
