// The clock's Next and its opposite. Both move through the story while Follow is open.
import { isNews } from '../../lab/caption'
import { useFastForward } from '../commands/clock'
import { runToNextCaption } from '../commands/next-caption'
import { stepStory } from '../commands/story'
import { raisePanel } from '../session/panel-order'
import { useVisit } from '../session/runs/visit'
import { type Session, timeOf } from '../session/session'
import { useUi } from '../session/ui-state'

/** Moves to another row of Follow, and shows its panel. Returns false if Follow isn't open. */
export function stepFollow(move: 'next' | 'back'): boolean {
  const isOpen = stepStory(move)
  if (isOpen) raisePanel('follow')
  return isOpen
}

export function stepForward(session: Session): void {
  if (!stepFollow('next') && !useFastForward.getState().active) void runToNextCaption(session)
}

export function stepBack(session: Session): void {
  if (!stepFollow('back')) void goBackToPreviousCaption(session)
}

/** A caption that is younger than this, in virtual microseconds, counts as the present one. */
const PRESENT_CAPTION_MICROS = 500_000

async function goBackToPreviousCaption(session: Session): Promise<void> {
  const { activityOf } = await import('../kinds/activity/activity-of')
  const before = timeOf(session) - PRESENT_CAPTION_MICROS
  const previous = activityOf(session)
    .captions()
    .findLast((caption) => caption.time < before && isNews(caption))
  if (previous) useVisit.getState().goBack?.(previous.time)
  else useUi.getState().notify('There is no earlier caption.')
}
