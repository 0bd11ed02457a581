import { Check } from 'lucide-react'
import { useLayoutEffect, useRef } from 'react'
import type { StoryRow } from '#engine/lab/explanations/story'
import { Button } from '../base/controls/button'
import { Unbroken } from '../base/controls/unbroken'
import { useIsSlow } from '../base/loading/use-is-slow'
import { clockText, durationText } from '../base/time'
import { stepStory } from '../commands/story'
import { usePage, useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { storyStore } from '../session/teaching/story-state'
import { hasLastRow, playbackStore } from './playback-state'
import { RowDetails } from './row-details'
import { coarseGapText, endText, gapText } from './story-text'

/** The story's numbered rows, and after them an entry for the present. */
export function StoryList() {
  const page = usePage()
  const { request, story, earlierRows, position, listedCount, isMoving } = playbackStore.use()
  const all = story?.rows ?? []
  const rows = all.slice(0, listedCount).map((row, index) => earlierRows?.[index] ?? row)
  const list = useRef<HTMLOListElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: these change which entry must be visible
  useLayoutEffect(() => {
    // Explain opens in the present, but is read from its first cause.
    if (request?.question === 'explain' && !storyStore(page).getState().ownsMoment) return
    const current = list.current?.querySelector('[data-current="true"]')
    current?.nextElementSibling?.scrollIntoView({ block: 'nearest' })
    current?.scrollIntoView({ block: 'nearest' })
  }, [position, listedCount, isMoving])
  return (
    <ol ref={list} className="follow-rows">
      {rows.map((row, index) => (
        <Row key={row.key} row={row} index={index} previous={rows[index - 1]} position={position} />
      ))}
      <End index={rows.length} isPresent={rows.length === all.length} />
    </ol>
  )
}

interface RowProps {
  readonly row: StoryRow
  readonly index: number
  /** Undefined for the first row. */
  readonly previous: StoryRow | undefined
  readonly position: number
}

function Row({ row, index, previous, position }: RowProps) {
  const page = usePage()
  const isCurrent = index === position
  const isInferred = playbackStore.use(({ story }) => story?.origin === 'inferred')
  const isAnchor = playbackStore.use(({ story }) => story?.anchorIndex === index)
  const isObject = playbackStore.use(({ request }) => request?.anchor.type === 'objectState')
  const formatGap = isInferred ? coarseGapText : gapText
  return (
    <li
      ref={isAnchor ? scrollIntoView : undefined}
      className="option follow-row"
      data-anchor={isAnchor}
      data-current={isCurrent}
      data-ahead={index > position}
      data-refused={row.isRefused}
    >
      <button
        type="button"
        className="follow-sentence"
        data-testid="follow-row"
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => stepStory(page, index)}
      >
        <span className="step-number">{index + 1}</span>
        <span className="min-w-0">
          <span className="follow-gap" title={`At ${clockText(row.time, 3)}`}>
            {previous ? formatGap(row.time - previous.time) : clockText(row.time, 0)}
          </span>{' '}
          {isAnchor && (
            <span className="follow-anchor">
              {isObject ? 'Its latest change ' : 'You asked about this '}
            </span>
          )}
          <b>{row.actor}</b> <Unbroken text={row.text} />
        </span>
      </button>
      {isCurrent && <Wait />}
      {isCurrent && <RowDetails step={row.step} isRefused={row.isRefused} />}
    </li>
  )
}

interface EndProps {
  readonly index: number
  /** Whether the entry stands for the present, rather than for a row that is known but not listed yet. */
  readonly isPresent: boolean
}

function End({ index, isPresent }: EndProps) {
  const page = usePage()
  const { position, end, waitingSince } = playbackStore.use()
  const isCurrent = position >= index
  const isOver = isPresent && hasLastRow(end)
  const isPending = !isOver && waitingSince !== undefined
  return (
    <li className="option follow-row" data-current={isCurrent} data-ahead={!isCurrent || !isOver}>
      <button
        type="button"
        className="follow-sentence"
        data-testid="follow-end"
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => stepStory(page, index)}
      >
        <span className="step-number">{isOver ? <Check size={12} aria-hidden /> : index + 1}</span>
        <span>{endText(isPresent && !isPending ? end : undefined)}</span>
      </button>
      {isCurrent && <Wait />}
    </li>
  )
}

/** The progress of a long wait for the current entry, with a button that cancels it. */
function Wait() {
  const { waitingSince, stop } = playbackStore.use()
  const time = useValue(useSession().lab)?.time ?? 0
  const isSlow = useIsSlow(waitingSince !== undefined)
  if (!isSlow || waitingSince === undefined) return null
  return (
    <p ref={scrollIntoView} className="follow-wait">
      <span role="timer">The clock has run for {durationText(time - waitingSince)}.</span>
      <Button onClick={stop}>Cancel</Button>
    </p>
  )
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' })
}
