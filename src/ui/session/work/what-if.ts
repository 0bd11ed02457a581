// What the rest of the page knows about What if?, whose own code loads at its first use.
import { isEmbedded } from '../../base/modes/embedded'
import { supports } from '../capabilities'
import type { Session } from '../owners/session'
import { runStore } from '../owners/stores'
import { rewindStore } from '../runs/rewind'
import { lessonTabStore } from '../teaching/lesson-tab'
import { spoilersOf } from '../teaching/spoilers'

interface WhatIfState {
  /** The experiment whose run is on the stage. Undefined at other times. */
  readonly watchedId?: string | undefined
  /** Whether experiments are running, which need every core. */
  readonly isRunning?: boolean
  /** The workloads with a weak spot, as `Deployment default/web`. */
  readonly weakSpots: readonly string[]
}

export const whatIfStore = runStore<WhatIfState>(
  () => ({ weakSpots: [] }),
  (store, run) => run.subscribe(() => run.isRewind || store.setState({ watchedId: undefined })),
)

/** A report would give away a challenge, an exam, an exercise or the answer to a question. */
export function offersWhatIf(session: Session): boolean {
  const { isQuestionOpen, isExercise } = spoilersOf(session.page)
  const { isChallenge, examView } = lessonTabStore(session.page).getState()
  const isTest = isChallenge || examView !== undefined || isExercise || isQuestionOpen
  const { isForeign } = rewindStore(session.page.run).getState()
  return supports(session, 'runs') && !isEmbedded && !isTest && !isForeign
}
