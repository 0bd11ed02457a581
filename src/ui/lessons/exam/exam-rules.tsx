import { durationText, formatCount } from '#engine/lab/explanations/words'
import { pointsOf } from '#teaching/lessons/exam/score'
import { Button } from '../../base/controls/button'
import { MenuButton } from '../../base/controls/menu-button'
import { NoticeText } from '../../commands/notice-line'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { homeworkEntries } from '../homework/homework-controls'
import { LessonText } from '../lesson-text'
import { exitLesson } from '../menu-entries'
import { Revealed } from '../revealed'
import { startSitting, useAttempts } from './sitting'

const teacherEntries = (page: Page) =>
  homeworkEntries(page).filter(({ id }) => id !== 'save-result')

/** The page before an exam. The cluster is set up and paused behind it. */
export function ExamRules({ open }: { readonly open: OpenLesson }) {
  const page = usePage()
  const { title, intro, steps, exam } = open.lesson
  const { canStart, allowsOneAttempt, summary } = useAttempts(open)
  const points = steps.reduce((sum, task) => sum + pointsOf(task), 0)
  return (
    <Revealed label="Exam rules" className="gap-3 p-4">
      <h1 className="text-xl font-semibold" lang={open.lesson.language}>
        {title}
      </h1>
      <p className="-mt-2 text-muted">
        {formatCount(steps.length, 'task')} · {formatCount(points, 'point')} ·{' '}
        {durationText(exam!.duration)}
      </p>
      <LessonText text={intro} />
      <ul className="grid list-disc gap-1 pl-5">
        <li>Do the tasks in any order. All tasks use the same cluster.</li>
        <li>You work in a terminal. The picture of the cluster and all hints are hidden.</li>
        <li>You can reload the page. The timer keeps running while the page is closed.</li>
        <li>Your work is checked only once, at the end. Commands that still run are stopped.</li>
        <li>A partly solved task can earn some of its points.</li>
        <li>
          Some tasks name things that must not change. If you change one of them, you get no points
          for that task.
        </li>
        <li>
          Your result shows the number of this attempt. Untimed practice counts as an attempt.
        </li>
      </ul>
      <p className="font-medium">{summary}</p>
      <div className="mt-1 flex flex-wrap gap-2">
        <Button variant="primary" disabled={!canStart} onClick={() => startSitting(open, true)}>
          Start exam
        </Button>
        <Button
          className="mr-auto"
          disabled={allowsOneAttempt}
          onClick={() => startSitting(open, false)}
        >
          Practice untimed
        </Button>
        <MenuButton
          label="For teachers"
          groups={() => [teacherEntries(page)]}
          className="btn btn-quiet"
          testId="lesson-menu"
        >
          For teachers
        </MenuButton>
        <Button variant="quiet" onClick={() => exitLesson(page)}>
          Exit
        </Button>
      </div>
      <NoticeText isHidden={false} />
    </Revealed>
  )
}
