import { createRoot } from 'react-dom/client'
import { PageContext, usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { lessonStore } from '../../session/teaching/open-lesson'
import { studentStore } from '../homework/homework-dialog'
import { openLesson } from '../opening'
import type { LessonIdentity } from '../switch-run'
import type { Lms } from './lms'

/** The outcome of the latest commit. `score` is empty until a commit has confirmed one. */
export const reportStore = pageStore(() => ({ isSaved: true, score: '' }))

const UNREPORTED =
  "Your progress isn't reported yet. Keep this page open, or open it again later in this browser."
const NEW_ATTEMPT = 'For a new score, start a new attempt from your course page.'

type Props = LessonIdentity & { readonly lms: Lms | undefined }

/** Adds a line above the page that shows what the LMS receives. */
export function renderLmsBar(page: Page, props: Props): void {
  const container = document.createElement('div')
  document.body.classList.add('flex', 'flex-col')
  document.body.prepend(container)
  createRoot(container).render(
    <PageContext value={page}>
      <LmsBar {...props} />
    </PageContext>,
  )
}

function LmsBar({ source, lesson, lms }: Props) {
  const page = usePage()
  const { isSaved, score } = reportStore.use()
  const { name } = studentStore.use()
  const isAway = lessonStore.use(({ open, opening }) => !opening && open?.source.id !== source.id)
  const isUngraded = lms?.get('cmi.core.credit') === 'no-credit'
  // Moodle opens a finished attempt for review, unless the student starts a new one.
  const isReview = lms?.get('cmi.core.lesson_mode') === 'review'
  const message = () => {
    if (!lms) return "No learning platform is connected, so your score isn't reported."
    if (!isSaved) return UNREPORTED
    if (isUngraded) return `${name} · This visit isn't graded. ${isReview ? NEW_ATTEMPT : ''}`
    if (isAway) return 'Only your assignment is reported to your learning platform.'
    if (score !== '') return `${name} · Reported score: ${Number(score)}%`
    return `${name} · ${lesson.exam ? 'Your best timed attempt' : 'Your score'} will be reported.`
  }
  const tone = lms && isSaved && !isUngraded ? 'bg-surface text-muted' : 'bg-amber-soft text-amber'
  return (
    <div role="status" className={`border-b border-line px-3 py-0.5 text-xs ${tone}`}>
      <span data-testid="lms-status">{message()}</span>{' '}
      {isAway && (
        <button type="button" className="link" onClick={() => openLesson(page, source)}>
          Open assignment
        </button>
      )}
    </div>
  )
}
