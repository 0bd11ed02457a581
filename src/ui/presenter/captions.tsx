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

const SIGNS: { readonly [tone in CaptionTone]: LucideIcon } = {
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
  const stories = useSyncExternalStore(log.subscribe, log.captions)
  const showSystem = useView(({ showSystem }) => showSystem)
  const captions = useMemo(
    () =>
      stories
        .filter(({ source, namespace }) => {
          return source === 'story' && (showSystem || !isSystemNamespace(namespace))
        })
        .slice(-CAPTIONS_MAX)
        .reverse(),
    [stories, showSystem],
  )
  const now = useValue(session.lab)?.time ?? 0
  const [markedId, setMarked] = useState<string>()
  const marked = captions.find(({ id }) => id === markedId)
  const mark = ({ id, subjects: [first] }: ActivityItem) => {
    setMarked(id === markedId ? undefined : id)
    if (first && id !== markedId) showOnStage(first)
  }
  return (
    <section className="captions" aria-label="What just happened" data-testid="captions">
      <div className="captions-now">
        <NoticeLine />
        {children}
      </div>
      <ol>
        {captions.length === 0 && <li>What happens in the cluster appears here.</li>}
        {captions.map((one) => (
          <Caption
            key={one.id}
            one={one}
            text={textAt(one, now)}
            isMarked={one === marked}
            onMark={mark}
          />
        ))}
      </ol>
      <Spotlight subjects={marked?.subjects ?? []} />
    </section>
  )
}

interface CaptionProps {
  readonly one: ActivityItem
  readonly text: string
  readonly isMarked: boolean
  onMark(one: ActivityItem): void
}

/**
 * One caption. A click highlights its subjects on the stage, and a second click removes the
 * highlight.
 */
function Caption({ one, text, isMarked, onMark }: CaptionProps) {
  const { tone, time, subjects } = one
  const Sign = SIGNS[tone]
  const content = (
    <>
      <span className={`caption-sign ${TONES[tone]}`}>
        <Sign aria-hidden />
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
          aria-pressed={isMarked}
          onClick={() => onMark(one)}
        >
          {content}
        </button>
      ) : (
        content
      )}
    </li>
  )
}
