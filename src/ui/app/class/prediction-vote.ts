// Makes a student's prediction in a lesson or an example their vote, and their vote the prediction.
import type { Poll } from '#teaching/live-class/state'
import type { StudentClient } from '#teaching/live-class/student-client'
import { answerQuestion } from '../../lessons/lesson-actions'
import { showsQuestion } from '../../lessons/presenter/slides'
import { questionOf } from '../../lessons/presenter/votes'
import { progressIn } from '../../lessons/progress'
import type { Page } from '../../session/owners/page'
import { exampleStore, frontLessonOf } from '../../session/teaching/open-example'
import { lessonStore, type OpenLesson } from '../../session/teaching/open-lesson'

/** Whether the lesson has the student's vote, so that the page needs no ballot. */
export function isAskedInLesson(poll: Poll, open: OpenLesson): boolean {
  if (poll.step !== questionOf(open)) return false
  const isFinal = poll.isClosed === true && !poll.isSecondRound && typeof open.answer === 'number'
  return showsQuestion(open) || isFinal
}

export function syncPredictions(page: Page, client: StudentClient): void {
  /** The example's page and step whose prediction has last counted as a vote. */
  let counted: string | undefined
  const sync = (before?: OpenLesson) => {
    const [open, { opening }] = [frontLessonOf(page), lessonStore(page).getState()]
    const { shown: example } = exampleStore(page).getState()
    const { board, membership, status } = client.store.getState()
    const [{ poll }, { vote }] = [board, membership]
    if (!open || opening || !poll || status === 'replaced') return
    const isHere = poll.step === questionOf(open)
    const voted = vote?.poll === poll.id ? vote.choice : undefined
    const isJustChosen =
      isHere && before && questionOf(before) === poll.step && before.answer !== open.answer
    const place = isHere && example ? `${example.page.id} ${poll.step}` : undefined
    if (place && voted !== undefined) counted = place
    const isRepeated = poll.isSecondRound || (place !== undefined && place === counted)
    if (isJustChosen && typeof open.answer === 'number') {
      // A closed vote can't change, so an example goes on marking the choice that was counted.
      if (poll.isClosed) example?.predict(voted)
      else if (open.answer !== voted) client.vote(open.answer)
    } else if (voted === undefined && !isRepeated) {
      const [lessonId = '', step] = poll.step.split(' ')
      const stored = progressIn(page, lessonId).steps[Number(step)]?.prediction
      const answer = isHere ? open.answer : lessonId === open.source.id && stored
      if (typeof answer === 'number') client.vote(answer)
    } else if (isHere && example) {
      // The example's choices are the ballot, so a repeated vote begins with none chosen.
      if (!poll.isClosed || open.answer === undefined) example.predict(voted)
    } else if (isHere && voted !== undefined) answerQuestion(page, voted)
  }
  lessonStore(page).subscribe((_, before) => sync(before.open))
  exampleStore(page).subscribe((_, before) => sync(before.shown?.step))
  client.store.subscribe(() => sync())
}
