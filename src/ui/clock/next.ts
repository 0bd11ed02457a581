// The clock's Next and its opposite. Both move through the story while Follow is open.
import { useFastForward } from '../commands/clock'
import { goBackStep } from '../commands/go-back'
import { runToNextCaption } from '../commands/next-caption'
import { stepStory } from '../commands/story'
import { raisePanel } from '../session/panel-order'
import type { Session } from '../session/session'

export function stepForward(session: Session): void {
  if (stepStory('next')) raisePanel('follow')
  else if (!useFastForward.getState().active) void runToNextCaption(session)
}

export function stepBack(session: Session): void {
  if (stepStory('back')) raisePanel('follow')
  else goBackStep(session)
}
