import { Circle, CircleCheck, CircleDot, Zap } from 'lucide-react'
import type { CatalogLesson } from '#teaching/lessons/catalog'
import { percentOf } from '#teaching/lessons/exam/score'
import { Button } from '../../base/controls/button'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { type ListedCourse, openBuiltInLesson, openRandomChallenge } from '../courses'
import { closeDialog } from '../homework/homework-dialog'
import { progressStore } from '../progress'
import { countStepsDone, isFinished } from '../suggestions'

export function chooseLesson(page: Page, lesson: CatalogLesson): void {
  closeDialog(page)
  void openBuiltInLesson(page, lesson)
}

function breakSomething(page: Page): void {
  closeDialog(page)
  openRandomChallenge(page)
}

/** One course's lessons: beside the list of courses, or in a narrow window below their course. */
export function CourseLessons({ course }: { readonly course: ListedCourse }) {
  const page = usePage()
  return (
    <section aria-label={course.title} className="learn-lessons">
      <div className="mb-1 flex items-center justify-between px-2 min-[720px]:h-9">
        <h4 className="font-semibold max-[719px]:hidden">{course.title}</h4>
        {course.kind === 'challenge' && (
          <Button icon={Zap} title="Open a random challenge" onClick={() => breakSomething(page)}>
            Break something
          </Button>
        )}
      </div>
      <p className="learn-lessons-summary">{course.summary}</p>
      <ol>
        {course.lessons.map((lesson, index) => (
          <li key={lesson.id}>
            <LessonRow lesson={lesson} number={index + 1} />
          </li>
        ))}
      </ol>
    </section>
  )
}

function LessonRow({
  lesson,
  number,
}: {
  readonly lesson: CatalogLesson
  readonly number: number
}) {
  const page = usePage()
  const { id, title } = lesson
  const progress = progressStore.use()
  const done = countStepsDone(lesson, progress)
  const isDone = isFinished(lesson, progress)
  const score = progress.lessons[id]?.score
  const Icon = isDone ? CircleCheck : done > 0 ? CircleDot : Circle
  const tone = isDone ? 'text-green' : done > 0 ? 'text-accent' : 'text-line-strong'
  return (
    <button
      type="button"
      className="flex w-full gap-2 rounded-md px-2 py-[3px] text-left text-[13px] leading-[18px] -outline-offset-2 hover:bg-hover max-[719px]:py-2.5"
      data-testid="learn-lesson"
      data-id={id}
      data-done={isDone}
      onClick={() => chooseLesson(page, lesson)}
    >
      <Icon size={15} aria-hidden className={`h-[18px] shrink-0 ${tone}`} />
      <span className="w-4 shrink-0 text-right text-muted tabular-nums" aria-hidden>
        {number}
      </span>
      <span className="flex-1">{title.replace(/^(Fix it|Exam): /, '')}</span>
      {isDone && <span className="sr-only">Done</span>}
      {score && (
        <span className="shrink-0 text-muted tabular-nums">
          {percentOf(score)}%{score.isTimed ? '' : ', untimed'}
        </span>
      )}
      {done > 0 && !isDone && (
        <span className="shrink-0 text-muted tabular-nums">
          {done} of {lesson.stepCount} steps
        </span>
      )}
    </button>
  )
}
