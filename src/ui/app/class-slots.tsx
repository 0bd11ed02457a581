// The places in the page that a live class fills. Outside a class, they load nothing.
import { Suspense } from 'react'
import { classMetaName } from '#teaching/live-class/teacher-link'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { lazyComponent } from '../base/loading/lazy-component'
import { studentScope } from '../base/modes/class-mode'
import { teacherSecret } from '../base/modes/class-secret'
import { small } from '../base/window-width'

const TeacherButton = lazyComponent(() => import('./class/teacher-button'))
const TeacherLayer = lazyComponent(() => import('./class/teacher-layer'))
const StudentClusterBar = lazyComponent(() => import('./class/student-cluster-bar'))
const HelpButton = lazyComponent(() => import('./class/help-button'))
const StudentLayer = lazyComponent(() => import('./class/student-layer'))

/** The class's button in the top bar. A small window has it in the class's own bar instead. */
export function ClassButton() {
  if (small.use()) return null
  return <Suspense>{studentScope ? <HelpButton /> : teacherSecret() && <TeacherButton />}</Suspense>
}

/** The controls of a student's cluster, while the teacher looks at one. */
export function ClassCopy() {
  return <Suspense>{teacherSecret() && <StudentClusterBar />}</Suspense>
}

/** The class's bars above the page, and its dialog. */
export function ClassLayer() {
  if (
    !studentScope &&
    !teacherSecret() &&
    document.querySelector(`meta[name="${classMetaName}"]`)
  ) {
    return (
      <aside aria-label="Class" className="tone-blue flex-none px-3 py-1">
        This playground is outside the class.{' '}
        <a className="underline" href="join">
          Join the class
        </a>
      </aside>
    )
  }
  return (
    <ErrorBoundary what="The class">
      <Suspense>{studentScope ? <StudentLayer /> : teacherSecret() && <TeacherLayer />}</Suspense>
    </ErrorBoundary>
  )
}
