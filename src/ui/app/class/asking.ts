// Sends the question of presenter mode to the class, and puts the votes into the slide.
import { randomCode } from '../../../class/code'
import { CHOICES_MAX, SENTENCE_LENGTH_MAX } from '../../../class/limits'
import { countVotes, onlineIn } from '../../../class/room'
import { clip, type Poll } from '../../../class/state'
import type { Prediction } from '../../../lessons/format/lesson'
import { plainText } from '../../../lessons/format/plain-text'
import { jsonEqual } from '../../../std/json-equal'
import { NO_VOTES, questionOf, totalOf, votesStore } from '../../lessons/presenter/votes'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { lessonStore, phaseOf, stepOf } from '../../session/teaching/open-lesson'
import { presenterStore } from '../../session/view/presenter-mode'
import { teacherOf } from './teacher'
import { type Teaching, teachingStore } from './teaching'

type Asked = NonNullable<Teaching['asked']>

export const startAsking = perPage((page) => {
  const { asked } = teachingStore(page).getState()
  if (asked) votesStore(page).setState({ [asked.question]: asked.votes })
  const sync = () => publish(page, nextAsked(page))
  for (const store of [lessonStore, presenterStore, votesStore]) {
    store(page).subscribe(sync)
  }
  teacherOf(page).store.subscribe(sync)
  sync()
})

/** A question opens when presenter mode shows it to a class, and closes when its step runs. */
function nextAsked(page: Page): Asked | undefined {
  const { asked } = teachingStore(page).getState()
  const { open } = lessonStore(page).getState()
  const { room, info } = teacherOf(page).store.getState()
  const isReloading = !info || (!open && lessonTabStore(page).getState().isOpen)
  if (isReloading) return asked
  const prediction = open && phaseOf(open) === 'question' ? stepOf(open).prediction : undefined
  const closed = asked && { ...asked, poll: undefined }
  if (!open || !prediction) return closed
  const question = questionOf(open)
  const online = onlineIn(room).length
  const isNew = asked?.question !== question
  if (isNew && !(presenterStore(page).getState().on && online > 0)) return closed
  const id = isNew ? randomCode(12) : asked.id
  const before = isNew ? NO_VOTES : (votesStore(page).getState()[question] ?? NO_VOTES)
  const isSecondRound = before.earlier !== undefined
  const poll = {
    id: `${id} ${isSecondRound ? 2 : 1}`,
    step: question,
    isSecondRound,
    ...textOf(prediction),
  }
  const counts = countVotes(room, poll)
  const votes = { ...before, counts, voters: Math.max(online, totalOf(counts)) }
  return { id, question, votes, poll }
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
  if (!asked || jsonEqual(asked, teachingStore(page).getState().asked)) return
  teachingStore(page).setState({ asked })
  votesStore(page).setState({ [asked.question]: asked.votes })
  teacherOf(page).setBoard({ poll: asked.poll })
}
