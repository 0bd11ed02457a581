import { builtInLessons, type CatalogLesson } from '#teaching/lessons/catalog'

export interface LoadedLesson extends CatalogLesson {
  readonly text: string
}

/** All built-in lessons with their Markdown, in the catalog's order. */
export const loadedLessons: readonly LoadedLesson[] = await Promise.all(
  builtInLessons.map(async (lesson) => ({ ...lesson, text: await lesson.loadText() })),
)
