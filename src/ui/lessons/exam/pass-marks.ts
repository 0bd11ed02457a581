import { pageStore } from '../../session/owners/stores'

/**
 * The score that passes, in percent, by the exam's id. The built-in exams have the marks of the real
 * ones, from the Linux Foundation's FAQ. A learning platform's mastery score adds or replaces one.
 */
export const passMarksStore = pageStore<{ readonly [id: string]: number | undefined }>(() => ({
  'exam-ckad': 66,
  'exam-cka': 66,
  'exam-cks': 67,
}))
