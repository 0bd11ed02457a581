// Where the class is, its most common mistake, and the results that can be collected.
import { ClipboardCheck } from 'lucide-react'
import { useState } from 'react'
import {
  commonMistakeIn,
  finishedIn,
  type Group,
  lessonsIn,
  type Room,
  stepsOf,
} from '../../../class/room'
import type { LessonName } from '../../../class/state'
import { Button } from '../../base/button'
import { formatCount } from '../../base/words'
import { lessonStore } from '../../session/teaching/open-lesson'

const LESSONS_SHOWN_MAX = 2

export function RoomSummary({
  room,
  onCollect,
}: {
  readonly room: Room
  onCollect(lesson: LessonName): void
}) {
  const lessons = lessonsIn(room)
  const mistake = commonMistakeIn(room)
  const finished = finishedIn(room)
  return (
    <div className="grid gap-1.5 wrap-anywhere empty:hidden" data-testid="class-summary">
      {lessons.slice(0, LESSONS_SHOWN_MAX).map(({ key, items }) => (
        <p key={key} className="flex flex-wrap gap-x-4">
          <bdi className="font-semibold">{items[0]?.lesson.title}</bdi>
          {stepsOf(items).map(({ step, count }) => (
            <span key={step}>
              {items[0]?.stepCount === 1
                ? formatCount(count, 'student')
                : `Step ${step + 1}: ${count}`}
            </span>
          ))}
        </p>
      ))}
      {mistake && (
        <p className="line-clamp-2">
          <b>Most common mistake ({mistake.items.length}):</b>{' '}
          <bdi>{mistake.items[0].mistake?.text}</bdi>
        </p>
      )}
      {finished.length > 0 && <Collect lessons={finished} onCollect={onCollect} />}
    </div>
  )
}

interface CollectProps {
  readonly lessons: readonly Group<LessonName>[]
  onCollect(lesson: LessonName): void
}

function Collect({ lessons, onCollect }: CollectProps) {
  const openId = lessonStore.use(({ open }) => open?.source.id)
  const [chosenId, setChosenId] = useState(openId)
  const { key, items } = lessons.find((one) => one.key === chosenId) ?? lessons[0]!
  const textOf = ({ items }: Group<LessonName>) => `${items.length} finished ${items[0].title}`
  return (
    <p className="flex flex-wrap items-center gap-x-3 gap-y-1">
      {lessons.length === 1 ? (
        <bdi>{textOf({ key, items })}</bdi>
      ) : (
        <select
          aria-label="Lesson to collect"
          className="btn max-w-[min(100%,24rem)] truncate"
          value={key}
          onChange={({ target }) => setChosenId(target.value)}
        >
          {lessons.map((one) => (
            <option key={one.key} value={one.key}>
              {textOf(one)}
            </option>
          ))}
        </select>
      )}
      <Button icon={ClipboardCheck} onClick={() => onCollect(items[0])}>
        Collect results
      </Button>
      <span className="text-[13px] text-muted">They show names.</span>
    </p>
  )
}
