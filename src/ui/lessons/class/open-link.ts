import { openLesson } from '../opening'
import { closeDialog, showError } from './class-dialog'
import { resolveLessonLink } from './resolve-link'

/** Opens the lesson and the step that a URL fragment names, or shows why it can't. */
export async function openLessonLink(hash: string): Promise<void> {
  const link = await resolveLessonLink(hash)
  if (typeof link === 'string') return showError("This link doesn't work", link)
  closeDialog()
  await openLesson(link.source, link.step)
}
