import { ChevronDown } from 'lucide-react'
import { MenuButton } from '../base/controls/menu-button'
import type { OpenLesson } from '../session/teaching/open-lesson'
import { coursePositionOf } from './courses'
import { lessonMenu } from './menu-entries'
import { WayBackButton } from './way-back-button'

/** The lesson's position in its course, its title, and its menu, which lists the steps. */
export function LessonHeader({ open }: { readonly open: OpenLesson }) {
  const { source, lesson, status } = open
  const position = coursePositionOf(source.id)
  const stepCount = lesson.exam ? 1 : lesson.steps.length
  const menuText = stepCount > 1 ? `Step ${status.step + 1} of ${stepCount}` : 'Options'
  return (
    <div className="lesson-header shrink-0 px-4 pt-1.5 pb-1.5">
      <div className="-mr-2 flex items-center justify-between text-[13px] text-muted">
        {!lesson.exam && <WayBackButton className="-ml-2 shrink-0 px-1.5 font-normal text-muted" />}
        <p className="flex-1 truncate not-first:invisible">
          {position &&
            `${position.course.shortTitle} · ${position.index + 1} of ${position.course.lessons.length}`}
        </p>
        <MenuButton
          label={`${menuText}. Lesson menu`}
          groups={() => lessonMenu(open)}
          className="btn btn-quiet gap-0.5 px-1.5 font-normal text-muted"
          testId="lesson-menu"
        >
          {menuText} <ChevronDown size={14} aria-hidden />
        </MenuButton>
      </div>
      <h2 className="lesson-title" lang={lesson.language}>
        {lesson.title}
      </h2>
    </div>
  )
}
