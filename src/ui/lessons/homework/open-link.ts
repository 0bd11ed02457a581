import { type CatalogLesson, findLesson } from '#teaching/lessons/catalog'
import type { Page } from '../../session/owners/page'
import { openLesson } from '../opening'
import { OpeningTask } from '../switch-run'
import { closeDialog, showError } from './homework-dialog'
import { decodeLessonHash } from './lesson-link'
import { resolveLessonLink } from './resolve-link'

/** Opens the lesson and the step that a URL fragment names, or shows why it can't. */
export async function openLessonLink(page: Page, hash: string): Promise<void> {
  const builtIn = await findLinkedLesson(hash)
  const task = builtIn && new OpeningTask(page, builtIn.title)
  if (task) closeDialog(page)
  const resolved = resolveLessonLink(hash)
  const link = await (task?.waitForDownload(resolved) ?? resolved)
  if (link === undefined) return
  if (typeof link === 'string') {
    task?.finish()
    return showError(page, "This link doesn't work", link)
  }
  closeDialog(page)
  await openLesson(page, link.source, link.step)
}

/** Undefined unless the link names a built-in lesson. No other link needs a download. */
async function findLinkedLesson(hash: string): Promise<CatalogLesson | undefined> {
  const decoded = await decodeLessonHash(hash)
  return decoded.ok && 'id' in decoded.link.lesson ? findLesson(decoded.link.lesson.id) : undefined
}
