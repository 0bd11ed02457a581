import './captions.css'
import { ArrowRight, Check, Crown, type LucideIcon, TriangleAlert, X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { type CaptionTone, textAt } from '../../lab/explanations/caption'
import { Unbroken } from '../base/unbroken'
import { showOnStage } from '../commands/go-to'
import { NewsButtons, useNews } from '../commands/news'
import { NoticeText } from '../commands/notice-line'
import type { ActivityItem } from '../kinds/activity/item'
import { usePage } from '../session/owners/contexts'
import { Spotlight } from './spotlight'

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

/** A longer caption gets smaller type, so that the area keeps its height. */
const LARGE_TYPE_CHARACTERS = 110

/**
 * Presenter mode's captions: the latest one in bold, below the one before it. `children` show
 * operations in progress.
 */
export default function Captions({ children }: { readonly children?: ReactNode }) {
  const page = usePage()
  const news = useNews()
  const { latest, previous, showsNotice, now } = news
  const captions = (showsNotice ? [latest] : [previous, latest]).flatMap((item) => item ?? [])
  const [highlightedId, setHighlightedId] = useState<string>()
  const highlighted = captions.find(({ id }) => id === highlightedId)
  const toggleHighlight = ({ id, subjects: [first] }: ActivityItem) => {
    setHighlightedId(id === highlightedId ? undefined : id)
    if (first && id !== highlightedId) showOnStage(page, first)
  }
  return (
    <section className="captions" aria-label="What just happened" data-testid="captions">
      <div className="captions-now">{children}</div>
      <div className="captions-row">
        <div className="captions-lines">
          {captions.map((caption) => (
            <CaptionLine
              key={caption.id}
              item={caption}
              text={textAt(caption, now)}
              isLatest={caption === latest && !showsNotice}
              isHighlighted={caption === highlighted}
              onToggleHighlight={toggleHighlight}
            />
          ))}
          <NoticeText isHidden={!showsNotice} />
        </div>
        <NewsButtons news={news} />
      </div>
      <Spotlight subjects={highlighted?.subjects ?? []} />
    </section>
  )
}

interface CaptionLineProps {
  readonly item: ActivityItem
  readonly text: string
  readonly isLatest: boolean
  readonly isHighlighted: boolean
  onToggleHighlight(item: ActivityItem): void
}

/** One caption. A click highlights its subjects on the stage, and a second click clears them. */
function CaptionLine({ item, text, isLatest, isHighlighted, onToggleHighlight }: CaptionLineProps) {
  const { tone, subjects } = item
  const Icon = ICONS[tone]
  const content = (
    <>
      <span className={`caption-sign ${TONES[tone]}`}>
        <Icon aria-hidden />
      </span>
      <span className="caption-text">
        <Unbroken text={text} />
      </span>
    </>
  )
  const line = {
    className: 'caption',
    'data-testid': 'caption',
    'data-tone': tone,
    'data-latest': isLatest,
    'data-long': text.length > LARGE_TYPE_CHARACTERS,
  }
  if (subjects.length === 0) return <p {...line}>{content}</p>
  return (
    <button
      type="button"
      title="Show on the stage"
      aria-pressed={isHighlighted}
      onClick={() => onToggleHighlight(item)}
      {...line}
    >
      {content}
    </button>
  )
}
