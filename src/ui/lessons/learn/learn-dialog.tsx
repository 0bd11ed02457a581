import './learn-dialog.css'
import { ArrowRight, Check, ChevronRight, Play, Timer, Wrench } from 'lucide-react'
import { useState } from 'react'
import { flushSync } from 'react-dom'
import { type CatalogLesson, findLesson, stories } from '#teaching/lessons/catalog'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { small } from '../../base/window-width'
import { usePage } from '../../session/owners/contexts'
import { lessonStore } from '../../session/teaching/open-lesson'
import { ADD_LESSON_ID } from '../../session/work/add-menu'
import { coursePositionOf, courses, type ListedCourse, lessonsOf } from '../courses'
import { LearnFileButtons } from '../homework/homework-controls'
import { closeDialog } from '../homework/homework-dialog'
import { progressStore } from '../progress'
import { isFinished, suggestLesson } from '../suggestions'
import { CourseLessons, chooseLesson } from './course-lessons'
import { LearnAnswers } from './learn-answers'

const groups = {
  Courses: courses.filter(({ kind }) => kind === 'lesson'),
  Practice: courses.filter(({ kind }) => kind !== 'lesson'),
}

/** The path through the courses, with the user's progress. Every lesson can be opened. */
export default function LearnDialog() {
  const page = usePage()
  const progress = progressStore.use()
  const openId = lessonStore.use((state) => state.open?.source.id)
  const suggested =
    suggestLesson(lessonsOf('lesson'), progress, openId) ??
    suggestLesson(lessonsOf('challenge'), progress, openId)
  const current = coursePositionOf(openId ?? suggested?.id ?? '')?.course ?? courses[0]
  const [query, setQuery] = useState('')
  const [chosen, setChosen] = useState<ListedCourse>()
  // In one column, a course that is expanded at first would push the others off the screen.
  const expanded = small.use() ? chosen : (chosen ?? current)
  const toggle = (course: ListedCourse) =>
    setChosen(small.matches() && course === chosen ? undefined : course)
  return (
    <DialogFrame title="Learn" wide onClose={() => closeDialog(page)}>
      <div className="learn-content -mt-2 -mb-1" data-testid="learn-dialog">
        <form onSubmit={(event) => event.preventDefault()}>
          <input
            className="field mb-2 w-full"
            aria-label="Search lessons and examples"
            placeholder="Ask a question, such as “What is a Service?”"
            value={query}
            onChange={(event) => setQuery(event.target.value)}
            data-testid="learn-search"
          />
          {query.trim() !== '' && <LearnAnswers query={query} />}
        </form>
        <div className="learn-path" hidden={query.trim() !== ''}>
          <div className="learn-courses">
            <div className="flex flex-wrap gap-1.5">
              <StoriesLink />
              {suggested && <Suggestion lesson={suggested} />}
              {suggested?.id !== ADD_LESSON_ID && <AddLessonButton />}
            </div>
            {Object.entries(groups).map(([title, group]) => (
              <div key={title}>
                <h3 className="mt-2 mb-0.5 text-xs font-semibold text-muted">{title}</h3>
                <ol className="-ml-2 max-[719px]:-mr-2">
                  {group.map((course) => (
                    <CourseRow
                      key={course.id}
                      course={course}
                      isExpanded={course === expanded}
                      onToggle={() => toggle(course)}
                    />
                  ))}
                </ol>
              </div>
            ))}
          </div>
        </div>
        <div className="mt-2 flex flex-wrap items-center justify-between gap-2 border-t border-line pt-2">
          <p className="text-xs text-muted">
            Each lesson starts its own cluster. Yours stays in Runs.
          </p>
          <LearnFileButtons />
        </div>
      </div>
    </DialogFrame>
  )
}

/** The stories need no typing, so a beginner watches them first. */
function StoriesLink() {
  return (
    <a
      className="btn"
      href="how-kubernetes-works.html"
      target="_blank"
      rel="noopener"
      title="How Kubernetes works, in a new tab"
    >
      <Play size={14} aria-hidden /> Watch {stories.length} stories
    </a>
  )
}

function Suggestion({ lesson }: { readonly lesson: CatalogLesson }) {
  const page = usePage()
  const isBegun = progressStore.use(({ lessons }) => Object.hasOwn(lessons, lesson.id))
  return (
    <Button
      variant="primary"
      className="max-w-full"
      data-testid="learn-suggestion"
      // A dialog moves the focus to its main action.
      autoFocus
      onClick={() => chooseLesson(page, lesson)}
    >
      <span className="truncate">
        {isBegun ? 'Continue' : 'Start'}: {lesson.title}
      </span>
      <ArrowRight size={14} aria-hidden className="shrink-0" />
    </Button>
  )
}

/** A second way to begin, until the user has tried it. */
function AddLessonButton() {
  const page = usePage()
  const isBegun = progressStore.use(({ lessons }) => Object.hasOwn(lessons, ADD_LESSON_ID))
  const lesson = findLesson(ADD_LESSON_ID)
  if (!lesson || isBegun) return null
  return (
    <Button
      title="Write your first manifest, from an empty tab."
      data-testid="learn-add-lesson"
      onClick={() => chooseLesson(page, lesson)}
    >
      {lesson.title}
    </Button>
  )
}

interface CourseRowProps {
  readonly course: ListedCourse
  readonly isExpanded: boolean
  onToggle(): void
}

function CourseRow({ course, isExpanded, onToggle }: CourseRowProps) {
  const progress = progressStore.use()
  const done = course.lessons.filter((lesson) => isFinished(lesson, progress)).length
  const isDone = done === course.lessons.length
  const Icon = isDone ? Check : { lesson: undefined, challenge: Wrench, exam: Timer }[course.kind]
  return (
    <li className="scroll-my-3">
      <button
        type="button"
        className="option learn-course"
        aria-expanded={isExpanded}
        data-testid="learn-course"
        onClick={({ currentTarget }) => {
          flushSync(onToggle)
          currentTarget.parentElement?.scrollIntoView({ block: 'nearest' })
        }}
      >
        <span className={`step-number size-6 ${isDone ? 'tone-green' : ''}`} aria-hidden>
          {Icon ? <Icon size={13} /> : courses.indexOf(course) + 1}
        </span>
        <span className="grid flex-1 grid-cols-[1fr_auto] items-baseline gap-x-2 text-xs text-muted">
          <span className="text-sm leading-[18px] font-medium text-ink">{course.title}</span>
          <span className="tabular-nums">
            {done} of {course.lessons.length} done
          </span>
          <span className="learn-summary col-span-2">{course.summary}</span>
        </span>
        <ChevronRight size={14} aria-hidden className="learn-chevron" />
      </button>
      {isExpanded && <CourseLessons course={course} />}
    </li>
  )
}
