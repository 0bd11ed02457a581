// This file doesn't import the parser, so the player can play a recorded story without that.
import type { Lesson, ParsedLesson } from './lesson'
import { firstVariant } from './variant-number'

/** Parses another variant of a lesson. Without `Vary`, all variants are the lesson itself. */
export function parseVariant(lesson: Lesson, variant: number = firstVariant): ParsedLesson {
  if (!lesson.variant || lesson.variant.number === variant) return { ok: true, lesson }
  return lesson.variant.parse(variant)
}
