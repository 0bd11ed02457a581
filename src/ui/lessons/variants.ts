// Chooses the variant in which a lesson opens.
import { variantOfAttempt } from '#teaching/lessons/exam/attempt'
import { parseVariant } from '#teaching/lessons/format/parse-variant'
import { firstVariant, variantFor } from '#teaching/lessons/format/variant-number'
import { randomUuid } from '../base/random-uuid'
import type { Page } from '../session/owners/page'
import { lessonStore, type OpenLesson } from '../session/teaching/open-lesson'
import { presenterStore } from '../session/view/presenter-mode'
import { progressIn, progressStore, updateProgress } from './progress'
import { hasBegun } from './progress-format'

type Subject = Pick<OpenLesson, 'source' | 'lesson'>

function learnerVariant(page: Page): number {
  updateProgress(page, (all) => ({ ...all, variant: all.variant ?? variantFor(randomUuid()) }))
  return progressStore(page).getState().variant ?? firstVariant
}

/** The user's variant of a lesson. One that was begun before it had `Vary` keeps its first values. */
export function ownVariant(page: Page, id: string): number {
  const progress = progressIn(page, id)
  return hasBegun(progress) ? (progress.variant ?? firstVariant) : learnerVariant(page)
}

/** Each attempt at an exam has another variant, also in presenter mode. */
export function withNextExamVariant(page: Page, subject: Subject): Subject {
  const attempt = (progressIn(page, subject.source.id).attempts?.count ?? 0) + 1
  return withVariant(subject, variantOfAttempt(learnerVariant(page), attempt))
}

/** A class that watches the presenter sees the first values, as in the player. */
export function variantForNewAttempt(page: Page, id: string): number {
  return presenterStore(page).getState().on ? firstVariant : ownVariant(page, id)
}

/** Another step of the open lesson has the same variant. */
export function variantToOpen(page: Page, id: string): number {
  const { open } = lessonStore(page).getState()
  const current = open?.source.id === id ? open.lesson.variant?.number : undefined
  return current ?? variantForNewAttempt(page, id)
}

/** Undefined is the first variant. If the variant has errors, the subject stays as it is. */
export function withVariant({ source, lesson }: Subject, variant: number | undefined): Subject {
  const parsed = parseVariant(lesson, variant)
  return { source, lesson: parsed.ok ? parsed.lesson : lesson }
}

export function conflictsWithPresenter(page: Page, variant: number = firstVariant): boolean {
  return presenterStore(page).getState().on && variant !== firstVariant
}
