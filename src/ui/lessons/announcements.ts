import { plainText } from '#teaching/lessons/format/plain-text'
import { type OpenLesson, phaseOf, stepOf } from '../session/teaching/open-lesson'
import { announce } from '../session/view/announce'

/** Announces the goals, mistakes and completion that changed within a step to screen readers. */
export function announceChanges(open: OpenLesson, before: OpenLesson): void {
  const { page } = open.session
  const { goals, mistakes } = stepOf(open)
  if (phaseOf(open) === 'question' || open.lesson.exam) return
  goals.forEach(({ sentence }, index) => {
    const holds = open.status.goals[index]?.holds
    if (holds === before.status.goals[index]?.holds) return
    announce(page, `${holds ? 'Goal met' : 'Goal no longer met'}: ${plainText(sentence)}`)
  })
  mistakes.forEach(({ message }, index) => {
    const isNew = open.status.mistakes[index]?.holds && !before.status.mistakes[index]?.holds
    if (isNew) announce(page, plainText(message.sentence))
  })
  if (phaseOf(open) === 'done' && phaseOf(before) !== 'done') announce(page, 'The step is done.')
}
