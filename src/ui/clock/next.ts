// The clock's Next and its opposite. Both move through the story while Explain is open.
import { isNews } from '#engine/lab/explanations/caption'
import { fastForwardStore } from '../commands/clock'
import { runToNextCaption } from '../commands/next-caption'
import { stepStory } from '../commands/story'
import type { Page } from '../session/owners/page'
import { type Session, timeOf } from '../session/owners/session'
import { goBack } from '../session/runs/rewind'
import { hasJustReturned } from '../session/teaching/example-return'
import { raisePanel } from '../session/view/panel-order'
import { notify } from '../session/view/ui-state'

/** Moves to another row of Explain, and shows its panel. Returns false if Explain isn't open. */
export function stepExplanation(page: Page, move: 'next' | 'back'): boolean {
  const isOpen = stepStory(page, move)
  if (isOpen) raisePanel(page, 'follow')
  return isOpen
}

/** In presenter mode, it skips the wait that Auto has left to the teacher. */
export function stepForward(session: Session): void {
  if (stepExplanation(session.page, 'next') || fastForwardStore(session).getState().active) return
  if (session.lab.get()?.auto?.wait?.awaitsTeacher) session.engine.lab.pace({ type: 'skip' })
  else void runToNextCaption(session)
}

/** A press too many at the end of an example must not run the user's paused cluster. */
export function stepForwardByKey(session: Session): void {
  if (session.lab.get()?.speed !== 0 || !hasJustReturned(session)) stepForward(session)
  else if (!stepExplanation(session.page, 'next'))
    notify(session.page, 'This is your own cluster again. It is paused until you run it.')
}

export function stepBack(session: Session): void {
  if (!stepExplanation(session.page, 'back')) void goBackToPreviousCaption(session)
}

/** A caption that is younger than this, in virtual microseconds, counts as the present one. */
const PRESENT_CAPTION_MICROS = 500_000

async function goBackToPreviousCaption(session: Session): Promise<void> {
  const { activityOf } = await import('../kinds/activity/activity-of')
  const before = timeOf(session) - PRESENT_CAPTION_MICROS
  const previous = activityOf(session)
    .captions()
    .findLast((caption) => caption.time < before && isNews(caption))
  if (previous) void goBack(session.page.run, previous.time)
  else notify(session.page, 'There is no earlier caption.')
}
