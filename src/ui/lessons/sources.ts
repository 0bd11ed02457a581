import { findLesson } from '#teaching/lessons/catalog'
import type { LessonSource } from '../session/teaching/open-lesson'

/** Undefined if no built-in lesson has that id. */
export async function loadBuiltInLesson(id: string): Promise<LessonSource | undefined> {
  const lesson = findLesson(id)
  return lesson && { id, text: await lesson.loadText() }
}

/** A teacher's own lesson. Its id is an FNV-1a hash, so a changed text starts with no progress. */
export function ownLesson(text: string): LessonSource {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193)
  }
  return { id: `own:${(hash >>> 0).toString(16)}`, text }
}
