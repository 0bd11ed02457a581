import { ArrowRight, Circle, CircleCheck, CircleDot, Zap } from 'lucide-react'
import { DialogFrame } from '../base/dialog-frame'
import { useUi } from '../session/ui-state'
import { LearnFileButtons } from './class/class-controls'
import { type Course, courses, type ListedLesson, openRandomChallenge } from './courses'
import { useLesson } from './open-lesson'
import { openLesson } from './opening'
import { useProgress } from './progress'
import { countStepsDone, isFinished, suggestLesson } from './suggestions'

const close = () => useUi.getState().openDialog(undefined)

function choose({ source }: ListedLesson): void {
  close()
  void openLesson(source)
}

/** The courses and challenges, with the user's progress. Every lesson can be opened. */
export default function LearnDialog() {
  const lessonCourses = courses.filter(({ hasChallenges }) => !hasChallenges)
  const columns = [
    lessonCourses.slice(0, 1),
    lessonCourses.slice(1),
    courses.filter(({ hasChallenges }) => hasChallenges),
  ].filter((column) => column.length > 0)
  return (
    <DialogFrame title="Learn" wide="full" onClose={close}>
      <div
        className="-mt-1 grid gap-x-8 gap-y-4 min-[900px]:grid-cols-3"
        data-testid="learn-dialog"
      >
        {columns.map((column, index) => (
          <div key={column[0]?.id} className="flex min-w-0 flex-col gap-2.5">
            {index === 0 && (
              <Suggestion lessons={lessonCourses.flatMap(({ lessons }) => lessons)} />
            )}
            {column.map((course) => (
              <CourseList key={course.id} course={course} />
            ))}
            {index === 0 && <LearnFileButtons />}
          </div>
        ))}
      </div>
    </DialogFrame>
  )
}

function Suggestion({ lessons }: { readonly lessons: readonly ListedLesson[] }) {
  const progress = useProgress()
  const openId = useLesson((state) => state.open?.source.id)
  const lesson = suggestLesson(lessons, progress, openId)
  const isBegun = lesson && Object.hasOwn(progress.lessons, lesson.source.id)
  return (
    <div className="mb-2 grid gap-3">
      <p className="text-muted">
        Predict what the cluster will do, try it, and read why. Each lesson starts its own cluster.
        Yours stays in Runs. For an overview, read{' '}
        <a
          className="text-accent underline"
          href="how-kubernetes-works.html"
          target="_blank"
          rel="noopener"
        >
          How Kubernetes works
        </a>
        .
      </p>
      {lesson && (
        <button
          type="button"
          className="btn btn-primary h-9 max-w-full justify-self-start px-3"
          data-testid="learn-suggestion"
          // biome-ignore lint/a11y/noAutofocus: a dialog moves the focus to its main action
          autoFocus
          onClick={() => choose(lesson)}
        >
          <span className="truncate">
            {isBegun ? 'Continue' : 'Start'}: {lesson.title}
          </span>
          <ArrowRight size={14} aria-hidden className="shrink-0" />
        </button>
      )}
    </div>
  )
}

function CourseList({ course }: { readonly course: Course }) {
  const progress = useProgress()
  const finished = course.lessons.filter((lesson) => isFinished(lesson, progress))
  const breakSomething = () => {
    close()
    openRandomChallenge()
  }
  return (
    <section aria-label={course.title}>
      <div className="flex items-center gap-2">
        <h3 className="font-semibold">{course.title}</h3>
        <span className="text-[13px] text-muted tabular-nums">
          {finished.length} of {course.lessons.length} done
        </span>
        {course.hasChallenges && (
          <button
            type="button"
            className="btn ml-auto"
            title="Open a random challenge"
            onClick={breakSomething}
          >
            <Zap size={14} aria-hidden /> Break something
          </button>
        )}
      </div>
      <ol className="-mx-2 mt-0.5">
        {course.lessons.map((lesson, index) => (
          <li key={lesson.source.id}>
            <LessonRow lesson={lesson} number={index + 1} />
          </li>
        ))}
      </ol>
    </section>
  )
}

function LessonRow({ lesson, number }: { readonly lesson: ListedLesson; readonly number: number }) {
  const { source, title } = lesson
  const progress = useProgress()
  const done = countStepsDone(lesson, progress)
  const isDone = isFinished(lesson, progress)
  const Icon = isDone ? CircleCheck : done > 0 ? CircleDot : Circle
  const tone = isDone ? 'text-green' : done > 0 ? 'text-accent' : 'text-line-strong'
  return (
    <button
      type="button"
      className="flex w-full gap-2 rounded-md px-2 py-[3px] text-left text-[13px] leading-[18px] -outline-offset-2 hover:bg-hover max-[899px]:py-2"
      data-testid="learn-lesson"
      data-id={source.id}
      data-done={isDone}
      onClick={() => choose(lesson)}
    >
      <Icon size={15} aria-hidden className={`h-[18px] shrink-0 ${tone}`} />
      <span className="w-4 shrink-0 text-right text-muted tabular-nums" aria-hidden>
        {number}
      </span>
      <span className="flex-1">{title.replace(/^Fix it: /, '')}</span>
      {isDone && <span className="sr-only">Done</span>}
      {done > 0 && !isDone && (
        <span className="shrink-0 text-muted tabular-nums">
          {done} of {lesson.stepCount} steps
        </span>
      )}
    </button>
  )
}
