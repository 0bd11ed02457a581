import './captions.css'
import { ArrowRight, Check, Crown, type LucideIcon, TriangleAlert, X } from 'lucide-react'
import { type ReactNode, useMemo, useState, useSyncExternalStore } from 'react'
import { clockText } from '../base/time'
import { Unbroken } from '../base/unbroken'
import { showOnStage } from '../commands/go-to'
import { NoticeLine } from '../commands/notice-line'
import { activityOf } from '../kinds/activity/activity-of'
import { type CaptionTone, textAt } from '../kinds/activity/caption'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { Spotlight } from './spotlight'

/**
 * The number of captions rendered. This is more than fit; CSS hides those that would be cut off.
 */
const CAPTIONS_MAX = 6

const ICONS: { readonly [tone in CaptionTone]: LucideIcon } = {
  plain: ArrowRight,
  good: Check,
  warn: TriangleAlert,
  bad: X,
  leader: Crown,
}
const TONES: { readonly [tone in CaptionTone]: string } = {
  plain: 'tone-grey',
  good: 'tone-green',
  warn: 'tone-amber',
  bad: 'tone-red',
  leader: 'tone-amber',
}

/**
 * Presenter mode's captions: what happened and why, in large sentences below the stage, newest
 * last. `children` show operations in progress, and take space from the oldest captions.
 */
export default function Captions({ children }: { readonly children?: ReactNode }) {
  const session = useSession()
  const log = activityOf(session)
  const allCaptions = useSyncExternalStore(log.subscribe, log.captions)
  const showSystem = useView(({ showSystem }) => showSystem)
  const captions = useMemo(
    () =>
      allCaptions
        .filter(({ source, namespace }) => {
          return source === 'story' && (showSystem || !isSystemNamespace(namespace))
        })
        .slice(-CAPTIONS_MAX)
        .reverse(),
    [allCaptions, showSystem],
  )
  const now = useValue(session.lab)?.time ?? 0
  const [highlightedId, setHighlightedId] = useState<string>()
  const highlighted = captions.find(({ id }) => id === highlightedId)
  const toggleHighlight = ({ id, subjects: [first] }: ActivityItem) => {
    setHighlightedId(id === highlightedId ? undefined : id)
    if (first && id !== highlightedId) showOnStage(first)
  }
  return (
    <section className="captions" aria-label="What just happened" data-testid="captions">
      <div className="captions-now">
        <NoticeLine />
        {children}
      </div>
      <ol>
        {captions.length === 0 && <li>What happens in the cluster appears here.</li>}
        {captions.map((caption) => (
          <CaptionRow
            key={caption.id}
            item={caption}
            text={textAt(caption, now)}
            isHighlighted={caption === highlighted}
            onToggleHighlight={toggleHighlight}
          />
        ))}
      </ol>
      <Spotlight subjects={highlighted?.subjects ?? []} />
    </section>
  )
}

interface CaptionRowProps {
  readonly item: ActivityItem
  readonly text: string
  readonly isHighlighted: boolean
  onToggleHighlight(item: ActivityItem): void
}

/**
 * One caption. A click highlights its subjects on the stage, and a second click removes the
 * highlight.
 */
function CaptionRow({ item, text, isHighlighted, onToggleHighlight }: CaptionRowProps) {
  const { tone, time, subjects } = item
  const Icon = ICONS[tone]
  const content = (
    <>
      <span className={`caption-sign ${TONES[tone]}`}>
        <Icon aria-hidden />
      </span>
      <span className="caption-text">
        <Unbroken text={text} />
      </span>
      <time>{clockText(time, 0)}</time>
    </>
  )
  return (
    <li data-testid="caption" data-tone={tone}>
      {subjects.length > 0 ? (
        <button
          type="button"
          title="Show on the stage"
          aria-pressed={isHighlighted}
          onClick={() => onToggleHighlight(item)}
        >
          {content}
        </button>
      ) : (
        content
      )}
    </li>
  )
}
