// Sends one question at a time to the class: that of presenter mode, or the teacher's own.

import { jsonEqual } from '#engine/std/json-equal'
import type { Prediction } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { plainText } from '#teaching/lessons/format/plain-text'
import { choiceLetter } from '#teaching/lessons/predictions/solution'
import { randomCode } from '#teaching/live-class/code'
import { CHOICES_MAX, SENTENCE_LENGTH_MAX } from '#teaching/live-class/limits'
import { countVotes, onlineIn } from '#teaching/live-class/room'
import { clip, type Poll } from '#teaching/live-class/state'
import { showsQuestion } from '../../lessons/presenter/slides'
import { NO_VOTES, questionOf, totalOf, votesStore } from '../../lessons/presenter/votes'
import { comparisonsStore, verdictOf } from '../../lessons/verdict'
import type { Page } from '../../session/owners/page'
import { perHome } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { exampleStore, frontLessonOf } from '../../session/teaching/open-example'
import { lessonStore, type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { presenterStore } from '../../session/view/presenter-mode'
import { teacherOf } from './teacher'
import { type Asked, teachingStore, type VotedAction } from './teaching'

export const startAsking = perHome((page) => {
  const { asked } = teachingStore(page).getState()
  if (asked) votesStore(page).setState({ [asked.question]: asked.votes })
  const sync = () => {
    publish(page, nextAsked(page))
    clearEarlierVotes(page)
  }
  for (const store of [exampleStore, lessonStore, presenterStore, votesStore, comparisonsStore]) {
    store(page).subscribe(sync)
  }
  teacherOf(page).store.subscribe(({ room }, before) => room !== before.room && sync())
  teachingStore(page).subscribe(() => {
    const { own, asked } = teachingStore(page).getState()
    teacherOf(page).setBoard({ poll: (own ?? asked)?.poll })
  })
  sync()
})

/** Whether the vote has ended because its step ran. Unlike one that the teacher closed, it never reopens. */
const isFinished = ({ poll, votes }: Asked): boolean => poll?.isClosed === true && !votes.isClosed

/**
 * A question opens when presenter mode shows it to a class, and closes when its step runs. If the step
 * is played again, it gets a new vote.
 */
function nextAsked(page: Page): Asked | undefined {
  const { asked } = teachingStore(page).getState()
  const { shown: example } = exampleStore(page).getState()
  const open = example?.step?.slide === 'intro' ? undefined : frontLessonOf(page)
  const { room, info } = teacherOf(page).store.getState()
  const isReloading = !info || (!open && !example && lessonTabStore(page).getState().isOpen)
  if (isReloading) return asked
  const prediction = open && stepOf(open).prediction
  const withdrawn = asked && !isFinished(asked) ? { ...asked, poll: undefined } : undefined
  if (!open || !prediction) return withdrawn
  const question = questionOf(open)
  const online = onlineIn(room).length
  const hasRun = !showsQuestion(open)
  const isNew = asked?.question !== question || (isFinished(asked) && !hasRun)
  if (isNew && !(!hasRun && presenterStore(page).getState().on && online > 0)) return withdrawn
  const id = isNew ? randomCode(12) : asked.id
  const before = isNew ? NO_VOTES : (votesStore(page).getState()[question] ?? NO_VOTES)
  const isSecondRound = before.earlier !== undefined
  const poll = {
    id: `${id} ${isSecondRound ? 2 : 1}`,
    step: question,
    isSecondRound,
    isClosed: hasRun || before.isClosed,
    outcome: outcomeOf(page, open),
    ...textOf(prediction),
  }
  const counts = poll.isClosed ? before.counts.map((count) => count ?? 0) : countVotes(room, poll)
  const voters = Math.max(online, totalOf(counts))
  const votes = { ...before, counts, voters, isClosed: !hasRun && before.isClosed }
  const shown = votes.isShown || poll.outcome ? counts : undefined
  return { id, question, votes, poll: { ...poll, counts: shown } }
}

/** Undefined until the projector shows the step's result. */
function outcomeOf(page: Page, open: OpenLesson): string | undefined {
  const hasSlides = hasTrait(open.lesson, 'ownPage') || presenterStore(page).getState().on
  const verdict = hasSlides && open.slide !== 'answer' ? undefined : verdictOf(open)
  if (verdict?.type !== 'judged') return undefined
  return `What happened: ${verdict.right.map(choiceLetter).join(', ') || 'none of these'}.`
}

function textOf({ question, choices }: Prediction): Pick<Poll, 'question' | 'choices'> {
  const paragraphs = question.flatMap((block) =>
    block.type === 'paragraph' ? plainText(block.children) : [],
  )
  return {
    question: clip(paragraphs.join(' '), SENTENCE_LENGTH_MAX),
    choices: choices
      .slice(0, CHOICES_MAX)
      .map(({ sentence }) => clip(plainText(sentence), SENTENCE_LENGTH_MAX)),
  }
}

/** Does nothing if `asked` is already published, as when its own writes lead back here. */
function publish(page: Page, asked: Asked | undefined): void {
  if (jsonEqual(asked, teachingStore(page).getState().asked)) return
  const isOpen = asked?.poll && !asked.poll.isClosed
  const { own } = teachingStore(page).getState()
  teachingStore(page).setState({ asked, own: isOpen ? undefined : own })
  if (asked) votesStore(page).setState({ [asked.question]: asked.votes })
}

/** Removes the counts of an earlier live vote from a question that is shown but hasn't been asked again. */
function clearEarlierVotes(page: Page): void {
  const open = frontLessonOf(page)
  if (!open || !showsQuestion(open)) return
  const question = questionOf(open)
  const isAsked = teachingStore(page).getState().asked?.question === question
  const isLive = votesStore(page).getState()[question]?.voters !== undefined
  if (isLive && !isAsked) votesStore(page).setState({ [question]: NO_VOTES })
}

/** Asks a question that no lesson has. A student has one vote, so this closes the lesson's. */
export function askOwn(
  page: Page,
  text: Pick<Poll, 'question' | 'choices'>,
  actions?: readonly VotedAction[],
): void {
  const { asked } = teachingStore(page).getState()
  if (asked) votesStore(page).setState({ [asked.question]: { ...asked.votes, isClosed: true } })
  const poll = { id: randomCode(12), step: '', isSecondRound: false, ...text }
  teachingStore(page).setState({ own: { poll, actions } })
}

/** Does nothing if another question has replaced `poll`. */
export function updateOwn(page: Page, poll: Poll): void {
  const { own } = teachingStore(page).getState()
  if (own?.poll.id === poll.id) teachingStore(page).setState({ own: { ...own, poll } })
}
