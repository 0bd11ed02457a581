// Where the class is, and its most common mistake.
import { commonMistakeIn, lessonsIn, type Room, stepsOf } from '#teaching/live-class/room'
import { formatCount } from '../../base/words'

const LESSONS_SHOWN_MAX = 2

export function RoomSummary({ room }: { readonly room: Room }) {
  const lessons = lessonsIn(room)
  const mistake = commonMistakeIn(room)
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
    </div>
  )
}
